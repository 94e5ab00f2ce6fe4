rows:
  Vpc/red Logical_Router:
    name: vpc/red
  Vpc/red Load_Balancer_Group:
    name: laws/Vpc/red
    load_balancer:
      - <Service/t/hook Load_Balancer>
  Vpc/red Logical_Switch 1:
    name: link/red
  Vpc/red Logical_Switch_Port 1:
    in: <Vpc/red Logical_Switch 1>
    name: link/red/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/red Logical_Switch_Port 2:
    in: <Vpc/red Logical_Switch 1>
    name: link/red/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/red/router
  Vpc/red Logical_Router_Port 1:
    in: <Vpc/red Logical_Router>
    name: link/red/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
  Vpc/red Logical_Switch 2:
    name: services/red
    load_balancer_group:
      - <Vpc/red Load_Balancer_Group>
  Vpc/red Logical_Router_Port 2:
    in: <Vpc/red Logical_Router>
    name: services/red/router
    mac: 0a:58:a9:fe:20:01
    networks:
      - 169.254.32.1/19
      - fdc7:9b1e:5ad2:4::1/64
  Vpc/red Logical_Switch_Port 3:
    in: <Vpc/red Logical_Switch 2>
    name: services/red/switch
    type: router
    addresses:
      - router
    options:
      router-port: services/red/router
  Vpc/red Logical_Switch_Port 4:
    in: <Vpc/red Logical_Switch 2>
    name: services/red/node/n1
    addresses:
      - 0a:58:a9:fe:20:07 169.254.32.7 fdc7:9b1e:5ad2:4::7
    options:
      requested-chassis: n1
  Vpc/red ACL:
    in: <Vpc/red Logical_Switch 2>
    tier: 0
    priority: 31250
    direction: from-lport
    action: drop
    options:
      apply-after-lb: "true"
    match: ip4.dst == 10.96.0.0/16
  Vpc/blue Logical_Router:
    name: vpc/blue
  Vpc/blue Load_Balancer_Group:
    name: laws/Vpc/blue
  Vpc/blue Logical_Switch 1:
    name: link/blue
  Vpc/blue Logical_Switch_Port 1:
    in: <Vpc/blue Logical_Switch 1>
    name: link/blue/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/blue Logical_Switch_Port 2:
    in: <Vpc/blue Logical_Switch 1>
    name: link/blue/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/blue/router
  Vpc/blue Logical_Router_Port 1:
    in: <Vpc/blue Logical_Router>
    name: link/blue/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
  Vpc/blue Logical_Switch 2:
    name: services/blue
    load_balancer_group:
      - <Vpc/blue Load_Balancer_Group>
  Vpc/blue Logical_Router_Port 2:
    in: <Vpc/blue Logical_Router>
    name: services/blue/router
    mac: 0a:58:a9:fe:20:01
    networks:
      - 169.254.32.1/19
      - fdc7:9b1e:5ad2:4::1/64
  Vpc/blue Logical_Switch_Port 3:
    in: <Vpc/blue Logical_Switch 2>
    name: services/blue/switch
    type: router
    addresses:
      - router
    options:
      router-port: services/blue/router
  Vpc/blue Logical_Switch_Port 4:
    in: <Vpc/blue Logical_Switch 2>
    name: services/blue/node/n1
    addresses:
      - 0a:58:a9:fe:20:07 169.254.32.7 fdc7:9b1e:5ad2:4::7
    options:
      requested-chassis: n1
  Vpc/blue ACL:
    in: <Vpc/blue Logical_Switch 2>
    tier: 0
    priority: 31250
    direction: from-lport
    action: drop
    options:
      apply-after-lb: "true"
    match: ip4.dst == 10.96.0.0/16
reports:
  Vpc/red:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/red
      subnets: 1
      gateways: 0
      attachedNodes: 0
      link: 2641
      servicesForNodes:
        - t/hook
      serviceLink: 1377
  Vpc/blue:
    Accepted: True Accepted
    ResolvedRefs: "False ServiceOutOfReach: Service t/hook (servicesForNodes) belongs to Vpc red. Run all its pods in Vpc blue, or remove the entry."
    Programmed: True Programmed
    Ready: "False ServiceOutOfReach: Service t/hook (servicesForNodes) belongs to Vpc red. Run all its pods in Vpc blue, or remove the entry."
    Stalled: "True ServiceOutOfReach: Service t/hook (servicesForNodes) belongs to Vpc red. Run all its pods in Vpc blue, or remove the entry."
    status:
      router: vpc/blue
      subnets: 1
      gateways: 0
      attachedNodes: 0
      link: 1672
      serviceLink: 887
