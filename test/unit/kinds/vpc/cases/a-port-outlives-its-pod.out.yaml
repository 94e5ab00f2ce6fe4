rows:
  Vpc/one Logical_Router:
    name: vpc/one
  Vpc/one Load_Balancer_Group:
    name: laws/Vpc/one
  Vpc/one Logical_Switch:
    name: link/one
  Vpc/one Logical_Switch_Port 1:
    in: <Vpc/one Logical_Switch>
    name: link/one/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/one Logical_Switch_Port 2:
    in: <Vpc/one Logical_Switch>
    name: link/one/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/one/router
  Vpc/one Logical_Router_Port:
    in: <Vpc/one Logical_Router>
    name: link/one/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
reports:
  Vpc/one:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/one
      subnets: 1
      gateways: 0
      attachedNodes: 0
      link: 941
