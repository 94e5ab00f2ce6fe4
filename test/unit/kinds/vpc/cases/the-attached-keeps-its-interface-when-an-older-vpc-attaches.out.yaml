rows:
  Vpc/young Logical_Router:
    name: vpc/young
  Vpc/young Load_Balancer_Group:
    name: laws/Vpc/young
  Vpc/young Logical_Router_Static_Route 1:
    in: <Vpc/young Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.64.0.1
    policy: dst-ip
  Vpc/young Logical_Router_Static_Route 2:
    in: <Vpc/young Logical_Router>
    ip_prefix: ::/0
    nexthop: fd00:100:64::1
    policy: dst-ip
  Vpc/young Logical_Router_Policy 1:
    in: <Vpc/young Logical_Router>
    priority: 17000
    match: ip4.dst == {100.64.0.0/16}
    action: allow
  Vpc/young Logical_Router_Policy 2:
    in: <Vpc/young Logical_Router>
    priority: 17000
    match: ip6.dst == {fd00:100:64::/112}
    action: allow
  Vpc/young Logical_Router_Policy 3:
    in: <Vpc/young Logical_Router>
    priority: 17500
    match: ip4.dst == {10.96.0.0/16}
    action: drop
  Vpc/young Logical_Router_Policy 4:
    in: <Vpc/young Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/young Logical_Router_Policy 5:
    in: <Vpc/young Logical_Router>
    priority: 1
    match: ip6
    action: drop
  Vpc/young Logical_Router_Policy 6:
    in: <Vpc/young Logical_Router>
    priority: 10500
    match: ip4.src == 100.64.0.0/16
    action: drop
  Vpc/young Logical_Router_Policy 7:
    in: <Vpc/young Logical_Router>
    priority: 10500
    match: ip6.src == fd00:100:64::/112
    action: drop
  Vpc/young Port_Group:
    name: <Vpc/young Port_Group>
    external_ids:
      vpc: young
  Vpc/young Logical_Switch:
    name: join/young
    load_balancer_group:
      - <Vpc/young Load_Balancer_Group>
  Vpc/young Logical_Router_Port:
    in: <Vpc/young Logical_Router>
    name: join/young/router
    mac: 0a:58:64:40:00:01
    networks:
      - 100.64.0.1/16
      - fd00:100:64::1/112
  Vpc/young Logical_Switch_Port:
    in: <Vpc/young Logical_Switch>
    name: join/young/switch
    type: router
    addresses:
      - router
    options:
      router-port: join/young/router
  Vpc/young ACL:
    in: <Vpc/young Logical_Switch>
    tier: 0
    priority: 31250
    direction: from-lport
    action: drop
    options:
      apply-after-lb: "true"
    match: ip4.dst == 10.96.0.0/16
reports:
  Vpc/old:
    Accepted: "False InterfaceTaken: Interface ovn0 on the nodes is in use by vpcs.subnetes.io young. Set spec.nodeAttachment.interface to another name, for example ovn1."
    ResolvedRefs: True ResolvedRefs
    Programmed: "True Held: The configuration of an earlier generation stays in force."
    Ready: "False InterfaceTaken: Interface ovn0 on the nodes is in use by vpcs.subnetes.io young. Set spec.nodeAttachment.interface to another name, for example ovn1."
    Stalled: "True InterfaceTaken: Interface ovn0 on the nodes is in use by vpcs.subnetes.io young. Set spec.nodeAttachment.interface to another name, for example ovn1."
    status:
      router: vpc/old
      subnets: 0
      gateways: 0
      attachedNodes: 0
      link: 2903
  Vpc/young:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/young
      subnets: 0
      gateways: 0
      attachedNodes: 0
      joinCidrs:
        - 100.64.0.0/16
        - fd00:100:64::/112
      routesRepliesToNodes: true
      link: 540
