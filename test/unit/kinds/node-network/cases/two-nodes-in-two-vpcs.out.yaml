rows:
  NodeNetwork/n1 Logical_Switch_Port 1:
    in: <Vpc/a Logical_Switch>
    name: join/a/node/n1
    addresses:
      - 0a:58:64:40:00:02 100.64.0.2 fd00:100:64::2
    options:
      requested-chassis: 5f3a-n1
  NodeNetwork/n1 Logical_Router_Static_Route 1:
    in: <Vpc/a Logical_Router>
    ip_prefix: 192.0.2.11/32
    nexthop: 100.64.0.2
    policy: dst-ip
  NodeNetwork/n1 Logical_Router_Static_Route 2:
    in: <Vpc/a Logical_Router>
    ip_prefix: 2001:db8::11/128
    nexthop: fd00:100:64::2
    policy: dst-ip
  NodeNetwork/n1 Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip4.dst == 192.0.2.11
    action: allow
  NodeNetwork/n1 Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip6.dst == 2001:db8::11
    action: allow
  NodeNetwork/n1 Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 10000
    match: ip4 && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - 100.64.0.2
  NodeNetwork/n1 Logical_Router_Policy 4:
    in: <Vpc/a Logical_Router>
    priority: 10000
    match: ip6 && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - fd00:100:64::2
  NodeNetwork/n1 Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 17300
    match: ip4 && pkt.mark == 42 && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - 100.64.0.2
  NodeNetwork/n1 Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 17300
    match: ip6 && pkt.mark == 42 && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - fd00:100:64::2
  NodeNetwork/n1 Logical_Router_Policy 7:
    in: <Vpc/a Logical_Router>
    priority: 16950
    match: ip4.dst == {169.254.0.0/18, 169.254.116.108/32} && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - 100.64.0.2
  NodeNetwork/n1 Logical_Router_Policy 8:
    in: <Vpc/a Logical_Router>
    priority: 16950
    match: ip6.dst == {fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128} && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - fd00:100:64::2
  NodeNetwork/n1 Logical_Switch_Port 2:
    in: <Vpc/b Logical_Switch>
    name: join/b/node/n1
    addresses:
      - 0a:58:64:41:00:02 100.65.0.2
    options:
      requested-chassis: 5f3a-n1
  NodeNetwork/n1 Logical_Router_Static_Route 3:
    in: <Vpc/b Logical_Router>
    ip_prefix: 192.0.2.11/32
    nexthop: 100.65.0.2
    policy: dst-ip
  NodeNetwork/n1 Logical_Router_Policy 9:
    in: <Vpc/b Logical_Router>
    priority: 17000
    match: ip4.dst == 192.0.2.11
    action: allow
  NodeNetwork/n1 Logical_Router_Policy 10:
    in: <Vpc/b Logical_Router>
    priority: 10000
    match: ip4 && is_chassis_resident("join/b/node/n1")
    action: reroute
    nexthops:
      - 100.65.0.2
  NodeNetwork/n1 Logical_Router_Policy 11:
    in: <Vpc/b Logical_Router>
    priority: 17300
    match: ip4 && pkt.mark == 42 && is_chassis_resident("join/b/node/n1")
    action: reroute
    nexthops:
      - 100.65.0.2
  NodeNetwork/n1 Logical_Router_Policy 12:
    in: <Vpc/b Logical_Router>
    priority: 16950
    match: ip4.dst == {169.254.0.0/18, 169.254.116.108/32} && is_chassis_resident("join/b/node/n1")
    action: reroute
    nexthops:
      - 100.65.0.2
  NodeNetwork/n1 Chassis_Template_Var:
    chassis: 5f3a-n1
  NodeNetwork/n2 Logical_Switch_Port:
    in: <Vpc/a Logical_Switch>
    name: join/a/node/n2
    addresses:
      - 0a:58:64:40:00:03 100.64.0.3 fd00:100:64::3
    options:
      requested-chassis: n2
  NodeNetwork/n2 Logical_Router_Static_Route:
    in: <Vpc/a Logical_Router>
    ip_prefix: 192.0.2.12/32
    nexthop: 100.64.0.3
    policy: dst-ip
  NodeNetwork/n2 Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip4.dst == 192.0.2.12
    action: allow
  NodeNetwork/n2 Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 10000
    match: ip4 && is_chassis_resident("join/a/node/n2")
    action: reroute
    nexthops:
      - 100.64.0.3
  NodeNetwork/n2 Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 10000
    match: ip6 && is_chassis_resident("join/a/node/n2")
    action: reroute
    nexthops:
      - fd00:100:64::3
  NodeNetwork/n2 Logical_Router_Policy 4:
    in: <Vpc/a Logical_Router>
    priority: 17300
    match: ip4 && pkt.mark == 42 && is_chassis_resident("join/a/node/n2")
    action: reroute
    nexthops:
      - 100.64.0.3
  NodeNetwork/n2 Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 17300
    match: ip6 && pkt.mark == 42 && is_chassis_resident("join/a/node/n2")
    action: reroute
    nexthops:
      - fd00:100:64::3
  NodeNetwork/n2 Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16950
    match: ip4.dst == {169.254.0.0/18, 169.254.116.108/32} && is_chassis_resident("join/a/node/n2")
    action: reroute
    nexthops:
      - 100.64.0.3
  NodeNetwork/n2 Logical_Router_Policy 7:
    in: <Vpc/a Logical_Router>
    priority: 16950
    match: ip6.dst == {fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128} && is_chassis_resident("join/a/node/n2")
    action: reroute
    nexthops:
      - fd00:100:64::3
  NodeNetwork/n2 Chassis_Template_Var:
    chassis: n2
reports:
  NodeNetwork/n1: nothing to say
  NodeNetwork/n2: nothing to say
