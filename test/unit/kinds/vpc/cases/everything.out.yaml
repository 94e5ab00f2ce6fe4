rows:
  Vpc/a Logical_Router:
    name: vpc/a
  Vpc/a Load_Balancer_Group:
    name: laws/Vpc/a
  Vpc/a Logical_Router_Static_Route 1:
    in: <Vpc/a Logical_Router>
    ip_prefix: 192.168.0.0/16
    nexthop: 10.1.0.7
    policy: dst-ip
  Vpc/a Logical_Router_Static_Route 2:
    in: <Vpc/a Logical_Router>
    ip_prefix: 192.168.0.0/16
    nexthop: 10.1.0.8
    policy: dst-ip
  Vpc/a Logical_Router_Static_Route 3:
    in: <Vpc/a Logical_Router>
    ip_prefix: fd99::/48
    nexthop: fd01::7
    policy: dst-ip
  Vpc/a Logical_Router_Static_Route 4:
    in: <Vpc/a Logical_Router>
    ip_prefix: 10.1.0.128/25
    nexthop: discard
    policy: src-ip
  Vpc/a Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 18220
    match: (tcp.dst == 25)
    action: drop
  Vpc/a Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 17987
    match: ip4 && ip4.src == {10.1.0.0/25} && ip4.dst == {203.0.113.0/24}
    action: reroute
    nexthops:
      - 10.1.0.9
  Vpc/a Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 17986
    match: ip4 && ip4.src == {10.1.0.0/25} && ip4.dst == {203.0.113.0/24}
    action: drop
  Vpc/a Logical_Router_Policy 4:
    in: <Vpc/a Logical_Router>
    priority: 17985
    match: ip4 && ip4.src == {10.1.0.0/24} && (udp.dst == 53 || (tcp.dst >= 53 && tcp.dst <= 54)) && ip4.dst == {10.96.0.0/16}
    action: drop
  Vpc/a Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 17984
    match: ip4 && ip4.src == {10.1.0.0/24} && (udp.dst == 53 || (tcp.dst >= 53 && tcp.dst <= 54)) && ip4 && pkt.mark == 42 && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - 100.64.0.2
  Vpc/a Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 17983
    match: ip4 && ip4.src == {10.1.0.0/24} && (udp.dst == 53 || (tcp.dst >= 53 && tcp.dst <= 54)) && ip4.dst == {100.64.0.0/16, 192.168.0.0/16}
    action: allow
  Vpc/a Logical_Router_Policy 7:
    in: <Vpc/a Logical_Router>
    priority: 17983
    match: ip4 && ip4.src == {10.1.0.0/24} && (udp.dst == 53 || (tcp.dst >= 53 && tcp.dst <= 54)) && ip4.src == {10.1.0.128/25}
    action: allow
  Vpc/a Logical_Router_Policy 8:
    in: <Vpc/a Logical_Router>
    priority: 17983
    match: ip4 && ip4.src == {10.1.0.0/24} && (udp.dst == 53 || (tcp.dst >= 53 && tcp.dst <= 54)) && ip4.dst == 10.1.0.0/24
    action: allow
  Vpc/a Logical_Router_Policy 9:
    in: <Vpc/a Logical_Router>
    priority: 17983
    match: ip4 && ip4.src == {10.1.0.0/24} && (udp.dst == 53 || (tcp.dst >= 53 && tcp.dst <= 54)) && ip4.dst == 192.0.2.11
    action: allow
  Vpc/a Logical_Router_Policy 10:
    in: <Vpc/a Logical_Router>
    priority: 17982
    match: ip4 && ip4.src == {10.1.0.0/24} && (udp.dst == 53 || (tcp.dst >= 53 && tcp.dst <= 54)) && ip4.dst == {169.254.0.0/18, 169.254.116.108/32} && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - 100.64.0.2
  Vpc/a Logical_Router_Policy 11:
    in: <Vpc/a Logical_Router>
    priority: 17981
    match: ip4 && ip4.src == {10.1.0.0/24} && (udp.dst == 53 || (tcp.dst >= 53 && tcp.dst <= 54)) && ip4.src == 100.64.0.0/16
    action: drop
  Vpc/a Logical_Router_Policy 12:
    in: <Vpc/a Logical_Router>
    priority: 17980
    match: ip4 && ip4.src == {10.1.0.0/24} && (udp.dst == 53 || (tcp.dst >= 53 && tcp.dst <= 54)) && ip4 && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - 100.64.0.2
  Vpc/a Logical_Router_Policy 13:
    in: <Vpc/a Logical_Router>
    priority: 17979
    match: ip4 && ip4.src == {10.1.0.0/24} && (udp.dst == 53 || (tcp.dst >= 53 && tcp.dst <= 54)) && ip4
    action: drop
  Vpc/a Logical_Router_Policy 14:
    in: <Vpc/a Logical_Router>
    priority: 17752
    match: ip4 && ip4.src == {10.1.0.0/24} && (udp.dst == 53 || (tcp.dst >= 53 && tcp.dst <= 54)) && ip4
    action: allow
  Vpc/a Logical_Router_Static_Route 5:
    in: <Vpc/a Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.64.0.1
    policy: dst-ip
  Vpc/a Logical_Router_Static_Route 6:
    in: <Vpc/a Logical_Router>
    ip_prefix: ::/0
    nexthop: fd00:100:64::1
    policy: dst-ip
  Vpc/a Logical_Router_Policy 15:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip4.dst == {100.64.0.0/16, 192.168.0.0/16}
    action: allow
  Vpc/a Logical_Router_Policy 16:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip6.dst == {fd00:100:64::/112, fd99::/48}
    action: allow
  Vpc/a Logical_Router_Policy 17:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip4.src == {10.1.0.128/25}
    action: allow
  Vpc/a Logical_Router_Policy 18:
    in: <Vpc/a Logical_Router>
    priority: 17500
    match: ip4.dst == {10.96.0.0/16}
    action: drop
  Vpc/a Logical_Router_Policy 19:
    in: <Vpc/a Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/a Logical_Router_Policy 20:
    in: <Vpc/a Logical_Router>
    priority: 1
    match: ip6
    action: drop
  Vpc/a Logical_Router_Policy 21:
    in: <Vpc/a Logical_Router>
    priority: 10500
    match: ip4.src == 100.64.0.0/16
    action: drop
  Vpc/a Logical_Router_Policy 22:
    in: <Vpc/a Logical_Router>
    priority: 10500
    match: ip6.src == fd00:100:64::/112
    action: drop
  Vpc/a Port_Group:
    name: <Vpc/a Port_Group>
    external_ids:
      vpc: a
    ports:
      - <Subnet/web Logical_Switch_Port>
  Vpc/a Logical_Switch:
    name: join/a
    load_balancer_group:
      - <Vpc/a Load_Balancer_Group>
  Vpc/a Logical_Router_Port:
    in: <Vpc/a Logical_Router>
    name: join/a/router
    mac: 0a:58:64:40:00:01
    networks:
      - 100.64.0.1/16
      - fd00:100:64::1/112
  Vpc/a Logical_Switch_Port:
    in: <Vpc/a Logical_Switch>
    name: join/a/switch
    type: router
    addresses:
      - router
    options:
      router-port: join/a/router
  Vpc/a ACL:
    in: <Vpc/a Logical_Switch>
    tier: 0
    priority: 31250
    direction: from-lport
    action: drop
    options:
      apply-after-lb: "true"
    match: ip4.dst == 10.96.0.0/16
reports:
  Vpc/a:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/a
      subnets: 1
      gateways: 0
      attachedNodes: 1
      joinCidrs:
        - 100.64.0.0/16
        - fd00:100:64::/112
      routesRepliesToNodes: true
      link: 274
