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
reports:
  Vpc/a:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/a
      subnets: 0
      gateways: 0
      attachedNodes: 0
      link: 274
