rows:
  Vpc/media Logical_Router:
    name: vpc/media
    options:
      mcast_relay: "true"
  Vpc/media Load_Balancer_Group:
    name: laws/Vpc/media
  Vpc/media Logical_Router_Static_Route:
    in: <Vpc/media Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.65.0.1
    policy: dst-ip
  Vpc/media Logical_Router_Policy 1:
    in: <Vpc/media Logical_Router>
    priority: 17000
    match: ip4.dst == {100.65.0.0/24}
    action: allow
  Vpc/media Logical_Router_Policy 2:
    in: <Vpc/media Logical_Router>
    priority: 17000
    match: ip4.dst == {224.0.0.0/4}
    action: allow
  Vpc/media Logical_Router_Policy 3:
    in: <Vpc/media Logical_Router>
    priority: 17000
    match: ip6.dst == {ff00::/8}
    action: allow
  Vpc/media Logical_Router_Policy 4:
    in: <Vpc/media Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/media Logical_Router_Policy 5:
    in: <Vpc/media Logical_Router>
    priority: 10500
    match: ip4.src == 100.65.0.0/24
    action: drop
  Vpc/media Port_Group:
    name: <Vpc/media Port_Group>
    external_ids:
      vpc: media
  Vpc/media Logical_Switch:
    name: join/media
    load_balancer_group:
      - <Vpc/media Load_Balancer_Group>
  Vpc/media Logical_Router_Port:
    in: <Vpc/media Logical_Router>
    name: join/media/router
    mac: 0a:58:64:41:00:01
    networks:
      - 100.65.0.1/24
  Vpc/media Logical_Switch_Port:
    in: <Vpc/media Logical_Switch>
    name: join/media/switch
    type: router
    addresses:
      - router
    options:
      router-port: join/media/router
reports:
  Vpc/media:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/media
      subnets: 0
      gateways: 0
      attachedNodes: 0
      joinCidrs:
        - 100.65.0.0/24
      routesRepliesToNodes: true
      link: 1317
