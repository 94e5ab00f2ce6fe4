rows:
  Vpc/red Logical_Router:
    name: vpc/red
  Vpc/red Load_Balancer_Group:
    name: laws/Vpc/red
    load_balancer:
      - <IP/t/leads Load_Balancer>
  Vpc/red Logical_Router_Static_Route:
    in: <Vpc/red Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 169.254.199.46
    policy: dst-ip
  Vpc/red Logical_Router_Policy 1:
    in: <Vpc/red Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/red Logical_Router_Policy 2:
    in: <Vpc/red Logical_Router>
    priority: 17000
    match: ip4.dst == {169.254.128.0/30}
    action: allow
  Vpc/red Logical_Router_Policy 3:
    in: <Vpc/red Logical_Router>
    priority: 17000
    match: ip6.dst == {fdc7:9b1e:5ad2:1::/126}
    action: allow
  Vpc/red Logical_Switch:
    name: link/red
  Vpc/red Logical_Switch_Port 1:
    in: <Vpc/red Logical_Switch>
    name: link/red/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/red Logical_Switch_Port 2:
    in: <Vpc/red Logical_Switch>
    name: link/red/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/red/router
  Vpc/red Logical_Router_Port:
    in: <Vpc/red Logical_Router>
    name: link/red/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
  Vpc/green Logical_Router:
    name: vpc/green
  Vpc/green Load_Balancer_Group:
    name: laws/Vpc/green
    load_balancer:
      - <IP/t/leads Load_Balancer>
  Vpc/green Logical_Switch:
    name: link/green
  Vpc/green Logical_Switch_Port 1:
    in: <Vpc/green Logical_Switch>
    name: link/green/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/green Logical_Switch_Port 2:
    in: <Vpc/green Logical_Switch>
    name: link/green/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/green/router
  Vpc/green Logical_Router_Port:
    in: <Vpc/green Logical_Router>
    name: link/green/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
  Vpc/blue Logical_Router:
    name: vpc/blue
  Vpc/blue Load_Balancer_Group:
    name: laws/Vpc/blue
  Vpc/blue Logical_Switch:
    name: link/blue
  Vpc/blue Logical_Switch_Port 1:
    in: <Vpc/blue Logical_Switch>
    name: link/blue/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/blue Logical_Switch_Port 2:
    in: <Vpc/blue Logical_Switch>
    name: link/blue/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/blue/router
  Vpc/blue Logical_Router_Port:
    in: <Vpc/blue Logical_Router>
    name: link/blue/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
reports:
  Vpc/red:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/red
      subnets: 1
      gateways: 1
      attachedNodes: 0
      link: 2641
  Vpc/green:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/green
      subnets: 0
      gateways: 0
      attachedNodes: 0
      link: 2226
  Vpc/blue:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/blue
      subnets: 0
      gateways: 0
      attachedNodes: 0
      link: 1672
