rows:
  Vpc/own-default Logical_Router:
    name: vpc/own-default
  Vpc/own-default Load_Balancer_Group:
    name: laws/Vpc/own-default
  Vpc/own-default Logical_Router_Static_Route 1:
    in: <Vpc/own-default Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.65.0.9
    policy: dst-ip
  Vpc/own-default Logical_Router_Static_Route 2:
    in: <Vpc/own-default Logical_Router>
    ip_prefix: 2001:db8::/32
    nexthop: discard
    policy: dst-ip
  Vpc/own-default Logical_Router_Static_Route 3:
    in: <Vpc/own-default Logical_Router>
    ip_prefix: fd00:7::/64
    nexthop: fd00:100:65::9
    policy: src-ip
  Vpc/own-default Logical_Router_Static_Route 4:
    in: <Vpc/own-default Logical_Router>
    ip_prefix: ::/0
    nexthop: fd00:100:65::1
    policy: dst-ip
  Vpc/own-default Logical_Router_Policy 1:
    in: <Vpc/own-default Logical_Router>
    priority: 17000
    match: ip4
    action: allow
  Vpc/own-default Logical_Router_Policy 2:
    in: <Vpc/own-default Logical_Router>
    priority: 17000
    match: ip6.dst == {fd00:100:65::/112, 2001:db8::/32}
    action: allow
  Vpc/own-default Logical_Router_Policy 3:
    in: <Vpc/own-default Logical_Router>
    priority: 17000
    match: ip6.src == {fd00:7::/64}
    action: allow
  Vpc/own-default Logical_Router_Policy 4:
    in: <Vpc/own-default Logical_Router>
    priority: 1
    match: ip6
    action: drop
  Vpc/own-default Logical_Router_Policy 5:
    in: <Vpc/own-default Logical_Router>
    priority: 10500
    match: ip4.src == 100.65.0.0/24
    action: drop
  Vpc/own-default Logical_Router_Policy 6:
    in: <Vpc/own-default Logical_Router>
    priority: 10500
    match: ip6.src == fd00:100:65::/112
    action: drop
  Vpc/own-default Port_Group:
    name: <Vpc/own-default Port_Group>
    external_ids:
      vpc: own-default
  Vpc/own-default Logical_Switch:
    name: join/own-default
    load_balancer_group:
      - <Vpc/own-default Load_Balancer_Group>
  Vpc/own-default Logical_Router_Port:
    in: <Vpc/own-default Logical_Router>
    name: join/own-default/router
    mac: 0a:58:64:41:00:01
    networks:
      - 100.65.0.1/24
      - fd00:100:65::1/112
  Vpc/own-default Logical_Switch_Port:
    in: <Vpc/own-default Logical_Switch>
    name: join/own-default/switch
    type: router
    addresses:
      - router
    options:
      router-port: join/own-default/router
  Vpc/by-source Logical_Router:
    name: vpc/by-source
  Vpc/by-source Load_Balancer_Group:
    name: laws/Vpc/by-source
  Vpc/by-source Logical_Router_Static_Route:
    in: <Vpc/by-source Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.66.0.9
    policy: src-ip
  Vpc/by-source Logical_Router_Policy 1:
    in: <Vpc/by-source Logical_Router>
    priority: 17000
    match: ip4.dst == {100.66.0.0/24}
    action: allow
  Vpc/by-source Logical_Router_Policy 2:
    in: <Vpc/by-source Logical_Router>
    priority: 17000
    match: ip4
    action: allow
  Vpc/by-source Logical_Router_Policy 3:
    in: <Vpc/by-source Logical_Router>
    priority: 10500
    match: ip4.src == 100.66.0.0/24
    action: drop
  Vpc/by-source Port_Group:
    name: <Vpc/by-source Port_Group>
    external_ids:
      vpc: by-source
  Vpc/by-source Logical_Switch:
    name: join/by-source
    load_balancer_group:
      - <Vpc/by-source Load_Balancer_Group>
  Vpc/by-source Logical_Router_Port:
    in: <Vpc/by-source Logical_Router>
    name: join/by-source/router
    mac: 0a:58:64:42:00:01
    networks:
      - 100.66.0.1/24
  Vpc/by-source Logical_Switch_Port:
    in: <Vpc/by-source Logical_Switch>
    name: join/by-source/switch
    type: router
    addresses:
      - router
    options:
      router-port: join/by-source/router
  Vpc/rerouted Logical_Router:
    name: vpc/rerouted
  Vpc/rerouted Load_Balancer_Group:
    name: laws/Vpc/rerouted
  Vpc/rerouted Logical_Router_Policy 1:
    in: <Vpc/rerouted Logical_Router>
    priority: 32678
    match: ip4 && ip4.dst == {198.51.100.0/24}
    action: reroute
    nexthops:
      - 100.67.0.9
  Vpc/rerouted Logical_Router_Policy 2:
    in: <Vpc/rerouted Logical_Router>
    priority: 32677
    match: ip4 && ip4.dst == {198.51.100.0/24}
    action: drop
  Vpc/rerouted Logical_Router_Static_Route:
    in: <Vpc/rerouted Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.67.0.1
    policy: dst-ip
  Vpc/rerouted Logical_Router_Policy 3:
    in: <Vpc/rerouted Logical_Router>
    priority: 17000
    match: ip4.dst == {100.67.0.0/24}
    action: allow
  Vpc/rerouted Logical_Router_Policy 4:
    in: <Vpc/rerouted Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/rerouted Logical_Router_Policy 5:
    in: <Vpc/rerouted Logical_Router>
    priority: 10500
    match: ip4.src == 100.67.0.0/24
    action: drop
  Vpc/rerouted Port_Group:
    name: <Vpc/rerouted Port_Group>
    external_ids:
      vpc: rerouted
  Vpc/rerouted Logical_Switch:
    name: join/rerouted
    load_balancer_group:
      - <Vpc/rerouted Load_Balancer_Group>
  Vpc/rerouted Logical_Router_Port:
    in: <Vpc/rerouted Logical_Router>
    name: join/rerouted/router
    mac: 0a:58:64:43:00:01
    networks:
      - 100.67.0.1/24
  Vpc/rerouted Logical_Switch_Port:
    in: <Vpc/rerouted Logical_Switch>
    name: join/rerouted/switch
    type: router
    addresses:
      - router
    options:
      router-port: join/rerouted/router
  Vpc/by-gateway Logical_Router:
    name: vpc/by-gateway
  Vpc/by-gateway Load_Balancer_Group:
    name: laws/Vpc/by-gateway
  Vpc/by-gateway Logical_Router_Static_Route:
    in: <Vpc/by-gateway Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 169.254.220.90
    policy: dst-ip
  Vpc/by-gateway Logical_Router_Policy 1:
    in: <Vpc/by-gateway Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/by-gateway Logical_Router_Policy 2:
    in: <Vpc/by-gateway Logical_Router>
    priority: 17000
    match: ip4.dst == {169.254.128.0/30}
    action: allow
  Vpc/by-gateway Logical_Router_Policy 3:
    in: <Vpc/by-gateway Logical_Router>
    priority: 17000
    match: ip6.dst == {fdc7:9b1e:5ad2:1::/126}
    action: allow
  Vpc/by-gateway Logical_Switch:
    name: link/by-gateway
  Vpc/by-gateway Logical_Switch_Port 1:
    in: <Vpc/by-gateway Logical_Switch>
    name: link/by-gateway/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/by-gateway Logical_Switch_Port 2:
    in: <Vpc/by-gateway Logical_Switch>
    name: link/by-gateway/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/by-gateway/router
  Vpc/by-gateway Logical_Router_Port:
    in: <Vpc/by-gateway Logical_Router>
    name: link/by-gateway/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
  Vpc/alone Logical_Router:
    name: vpc/alone
  Vpc/alone Load_Balancer_Group:
    name: laws/Vpc/alone
  Vpc/alone Logical_Switch:
    name: link/alone
  Vpc/alone Logical_Switch_Port 1:
    in: <Vpc/alone Logical_Switch>
    name: link/alone/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/alone Logical_Switch_Port 2:
    in: <Vpc/alone Logical_Switch>
    name: link/alone/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/alone/router
  Vpc/alone Logical_Router_Port:
    in: <Vpc/alone Logical_Router>
    name: link/alone/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
reports:
  Vpc/own-default:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/own-default
      subnets: 0
      gateways: 0
      attachedNodes: 0
      joinCidrs:
        - 100.65.0.0/24
        - fd00:100:65::/112
      routesRepliesToNodes: true
      link: 1925
  Vpc/by-source:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/by-source
      subnets: 0
      gateways: 0
      attachedNodes: 0
      joinCidrs:
        - 100.66.0.0/24
      routesRepliesToNodes: true
      link: 3882
  Vpc/rerouted:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/rerouted
      subnets: 0
      gateways: 0
      attachedNodes: 0
      joinCidrs:
        - 100.67.0.0/24
      routesRepliesToNodes: true
      link: 1644
  Vpc/by-gateway:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/by-gateway
      subnets: 0
      gateways: 1
      attachedNodes: 0
      link: 1839
  Vpc/alone:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/alone
      subnets: 0
      gateways: 1
      attachedNodes: 0
      link: 2900
