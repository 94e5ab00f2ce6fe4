rows:
  Vpc/a Logical_Router:
    name: vpc/a
  Vpc/a Load_Balancer_Group:
    name: laws/Vpc/a
  Vpc/a Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 17985
    match: ip4 && ip4.dst == {198.51.100.0/24} && ip4.src == $<Gateway/edge Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.199.46
  Vpc/a Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 17985
    match: ip4 && ip4.dst == {198.51.100.0/24} && ip4.src == $<Gateway/old Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.238.130
  Vpc/a Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 17984
    match: ip4 && ip4.dst == {198.51.100.0/24} && ip4.src == $<Egress/bank Port_Group>_ip4 && ip4.dst == {198.51.100.128/25}
    action: reroute
    nexthops:
      - 169.254.199.46
  Vpc/a Logical_Router_Policy 4:
    in: <Vpc/a Logical_Router>
    priority: 17983
    match: ip4 && ip4.dst == {198.51.100.0/24} && ip4.src == $<Egress/known Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.238.130
  Vpc/a Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 17982
    match: ip4 && ip4.dst == {198.51.100.0/24} && ip4.src == $<Egress/bank Port_Group>_ip4 && ip4.dst == {198.51.100.128/25}
    action: drop
  Vpc/a Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 17982
    match: ip4 && ip4.dst == {198.51.100.0/24} && ip4.src == $<Egress/known Port_Group>_ip4
    action: drop
  Vpc/a Logical_Router_Policy 7:
    in: <Vpc/a Logical_Router>
    priority: 17981
    match: ip4 && ip4.dst == {198.51.100.0/24} && ip4.src == 10.1.0.0/24
    action: drop
  Vpc/a Logical_Router_Policy 8:
    in: <Vpc/a Logical_Router>
    priority: 17980
    match: ip4 && ip4.dst == {198.51.100.0/24} && ip4
    action: drop
  Vpc/a Logical_Router_Policy 9:
    in: <Vpc/a Logical_Router>
    priority: 17752
    match: ip4 && ip4.dst == {198.51.100.0/24} && ip4
    action: allow
  Vpc/a Logical_Router_Static_Route 1:
    in: <Vpc/a Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 169.254.199.46
    policy: dst-ip
  Vpc/a Logical_Router_Static_Route 2:
    in: <Vpc/a Logical_Router>
    ip_prefix: ::/0
    nexthop: fdc7:9b1e:5ad2::72d
    policy: dst-ip
  Vpc/a Logical_Router_Policy 10:
    in: <Vpc/a Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/a Logical_Router_Policy 11:
    in: <Vpc/a Logical_Router>
    priority: 1
    match: ip6
    action: drop
  Vpc/a Logical_Router_Policy 12:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip4.dst == {169.254.128.0/30}
    action: allow
  Vpc/a Logical_Router_Policy 13:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip6.dst == {fdc7:9b1e:5ad2:1::/126}
    action: allow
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
      subnets: 1
      gateways: 2
      attachedNodes: 0
      link: 274
