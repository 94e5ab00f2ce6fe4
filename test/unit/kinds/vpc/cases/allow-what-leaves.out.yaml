rows:
  Vpc/a Logical_Router:
    name: vpc/a
  Vpc/a Load_Balancer_Group:
    name: laws/Vpc/a
  Vpc/a Logical_Router_Static_Route 1:
    in: <Vpc/a Logical_Router>
    ip_prefix: 10.9.0.0/16
    nexthop: 100.65.0.7
    policy: dst-ip
  Vpc/a Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 18687
    match: ip4 && ip4.src == {10.1.0.0/16} && ip4.dst == {198.51.100.0/24} && ip4 && pkt.mark == 42 && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - 100.65.0.2
  Vpc/a Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 18686
    match: ip4 && ip4.src == {10.1.0.0/16} && ip4.dst == {198.51.100.0/24} && ip4.src == 100.65.0.0/24
    action: drop
  Vpc/a Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 18686
    match: ip4 && ip4.src == {10.1.0.0/16} && ip4.dst == {198.51.100.0/24} && ip4.src == 10.1.2.0/24
    action: drop
  Vpc/a Logical_Router_Policy 4:
    in: <Vpc/a Logical_Router>
    priority: 18685
    match: ip4 && ip4.src == {10.1.0.0/16} && ip4.dst == {198.51.100.0/24} && ip4 && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - 100.65.0.2
  Vpc/a Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 18684
    match: ip4 && ip4.src == {10.1.0.0/16} && ip4.dst == {198.51.100.0/24} && ip4
    action: drop
  Vpc/a Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 18454
    match: ip4 && ip4.src == {10.1.0.0/16} && ip4.dst == {198.51.100.0/24} && ip4
    action: allow
  Vpc/a Logical_Router_Policy 7:
    in: <Vpc/a Logical_Router>
    priority: 18453
    match: ip4 && ip4.dst == {10.1.1.0/24, 10.9.1.0/24} && ip4.dst == {100.65.0.0/24, 10.9.0.0/16}
    action: allow
  Vpc/a Logical_Router_Policy 8:
    in: <Vpc/a Logical_Router>
    priority: 18453
    match: ip4 && ip4.dst == {10.1.1.0/24, 10.9.1.0/24} && ip4.dst == 10.1.1.0/24
    action: allow
  Vpc/a Logical_Router_Policy 9:
    in: <Vpc/a Logical_Router>
    priority: 18220
    match: ip4 && ip4.dst == {10.1.1.0/24, 10.9.1.0/24} && ip4
    action: allow
  Vpc/a Logical_Router_Policy 10:
    in: <Vpc/a Logical_Router>
    priority: 18219
    match: ip4 && (udp.dst == 53) && ip4 && pkt.mark == 42 && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - 100.65.0.2
  Vpc/a Logical_Router_Policy 11:
    in: <Vpc/a Logical_Router>
    priority: 18218
    match: ip4 && (udp.dst == 53) && ip4.dst == {100.65.0.0/24, 10.9.0.0/16}
    action: allow
  Vpc/a Logical_Router_Policy 12:
    in: <Vpc/a Logical_Router>
    priority: 18218
    match: ip4 && (udp.dst == 53) && ip4.dst == 10.1.1.0/24
    action: allow
  Vpc/a Logical_Router_Policy 13:
    in: <Vpc/a Logical_Router>
    priority: 18218
    match: ip4 && (udp.dst == 53) && ip4.dst == 10.1.2.0/24
    action: allow
  Vpc/a Logical_Router_Policy 14:
    in: <Vpc/a Logical_Router>
    priority: 18218
    match: ip4 && (udp.dst == 53) && ip4.dst == 192.0.2.11
    action: allow
  Vpc/a Logical_Router_Policy 15:
    in: <Vpc/a Logical_Router>
    priority: 18217
    match: ip4 && (udp.dst == 53) && ip4.dst == {169.254.0.0/18, 169.254.116.108/32} && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - 100.65.0.2
  Vpc/a Logical_Router_Policy 16:
    in: <Vpc/a Logical_Router>
    priority: 18216
    match: ip4 && (udp.dst == 53) && ip4.src == 100.65.0.0/24
    action: drop
  Vpc/a Logical_Router_Policy 17:
    in: <Vpc/a Logical_Router>
    priority: 18216
    match: ip4 && (udp.dst == 53) && ip4.src == 10.1.2.0/24
    action: drop
  Vpc/a Logical_Router_Policy 18:
    in: <Vpc/a Logical_Router>
    priority: 18215
    match: ip4 && (udp.dst == 53) && ip4 && is_chassis_resident("join/a/node/n1")
    action: reroute
    nexthops:
      - 100.65.0.2
  Vpc/a Logical_Router_Policy 19:
    in: <Vpc/a Logical_Router>
    priority: 18214
    match: ip4 && (udp.dst == 53) && ip4
    action: drop
  Vpc/a Logical_Router_Policy 20:
    in: <Vpc/a Logical_Router>
    priority: 17986
    match: ip4 && (udp.dst == 53) && ip4
    action: allow
  Vpc/a Logical_Router_Policy 21:
    in: <Vpc/a Logical_Router>
    priority: 17986
    match: ip6 && (udp.dst == 53) && ip6
    action: allow
  Vpc/a Logical_Router_Policy 22:
    in: <Vpc/a Logical_Router>
    priority: 17752
    match: ip4 && ip4.src == {10.1.0.0/16}
    action: drop
  Vpc/a Logical_Router_Static_Route 2:
    in: <Vpc/a Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.65.0.1
    policy: dst-ip
  Vpc/a Logical_Router_Policy 23:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip4.dst == {100.65.0.0/24, 10.9.0.0/16}
    action: allow
  Vpc/a Logical_Router_Policy 24:
    in: <Vpc/a Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/a Logical_Router_Policy 25:
    in: <Vpc/a Logical_Router>
    priority: 10500
    match: ip4.src == 100.65.0.0/24
    action: drop
  Vpc/a Port_Group:
    name: <Vpc/a Port_Group>
    external_ids:
      vpc: a
    ports:
      - <Subnet/nodes Logical_Switch_Port>
      - <Subnet/none Logical_Switch_Port>
  Vpc/a Logical_Switch:
    name: join/a
    load_balancer_group:
      - <Vpc/a Load_Balancer_Group>
  Vpc/a Logical_Router_Port:
    in: <Vpc/a Logical_Router>
    name: join/a/router
    mac: 0a:58:64:41:00:01
    networks:
      - 100.65.0.1/24
  Vpc/a Logical_Switch_Port:
    in: <Vpc/a Logical_Switch>
    name: join/a/switch
    type: router
    addresses:
      - router
    options:
      router-port: join/a/router
reports:
  Vpc/a:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/a
      subnets: 2
      gateways: 0
      attachedNodes: 1
      joinCidrs:
        - 100.65.0.0/24
      routesRepliesToNodes: true
      link: 274
