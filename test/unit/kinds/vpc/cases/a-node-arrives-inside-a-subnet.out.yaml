rows:
  Vpc/a Logical_Router:
    name: vpc/a
  Vpc/a Load_Balancer_Group:
    name: laws/Vpc/a
  Vpc/a Logical_Router_Static_Route 1:
    in: <Vpc/a Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.64.0.1
    policy: dst-ip
  Vpc/a Logical_Router_Static_Route 2:
    in: <Vpc/a Logical_Router>
    ip_prefix: ::/0
    nexthop: fd00:100:64::1
    policy: dst-ip
  Vpc/a Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip4.dst == {100.64.0.0/16}
    action: allow
  Vpc/a Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip6.dst == {fd00:100:64::/112}
    action: allow
  Vpc/a Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 17500
    match: ip4.dst == {10.96.0.0/16}
    action: drop
  Vpc/a Logical_Router_Policy 4:
    in: <Vpc/a Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/a Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 1
    match: ip6
    action: drop
  Vpc/a Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 10500
    match: ip4.src == 100.64.0.0/16
    action: drop
  Vpc/a Logical_Router_Policy 7:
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
      attachedNodes: 0
      joinCidrs:
        - 100.64.0.0/16
        - fd00:100:64::/112
      routesRepliesToNodes: true
      link: 274
