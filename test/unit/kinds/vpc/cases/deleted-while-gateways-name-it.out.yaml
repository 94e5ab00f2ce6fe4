rows:
  Vpc/a Logical_Router:
    name: vpc/a
  Vpc/a Load_Balancer_Group:
    name: laws/Vpc/a
  Vpc/a Logical_Switch:
    name: link/a
  Vpc/a Logical_Switch_Port 1:
    in: <Vpc/a Logical_Switch>
    name: link/a/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/a Logical_Switch_Port 2:
    in: <Vpc/a Logical_Switch>
    name: link/a/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/a/router
  Vpc/a Logical_Router_Port:
    in: <Vpc/a Logical_Router>
    name: link/a/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
  Vpc/b Logical_Router:
    name: vpc/b
  Vpc/b Load_Balancer_Group:
    name: laws/Vpc/b
  Vpc/b Logical_Switch:
    name: link/b
  Vpc/b Logical_Switch_Port 1:
    in: <Vpc/b Logical_Switch>
    name: link/b/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/b Logical_Switch_Port 2:
    in: <Vpc/b Logical_Switch>
    name: link/b/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/b/router
  Vpc/b Logical_Router_Port:
    in: <Vpc/b Logical_Router>
    name: link/b/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
reports:
  Vpc/a:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False InUse: Being deleted: waits for 1 Gateway: gw-a. See kubectl get vgw --field-selector spec.vpc=a"
    Stalled: "True InUse: Being deleted: waits for 1 Gateway: gw-a. See kubectl get vgw --field-selector spec.vpc=a"
    status:
      router: vpc/a
      subnets: 0
      gateways: 1
      attachedNodes: 0
      link: 274
  Vpc/b:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False InUse: Being deleted: waits for 1 Subnet: web. Also for 2 Gateways: gw-b1, gw-b2. See kubectl get vsub --field-selector spec.vpc=b"
    Stalled: "True InUse: Being deleted: waits for 1 Subnet: web. Also for 2 Gateways: gw-b1, gw-b2. See kubectl get vsub --field-selector spec.vpc=b"
    status:
      router: vpc/b
      subnets: 1
      gateways: 2
      attachedNodes: 0
      link: 2070
