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
  Vpc/d Logical_Router:
    name: vpc/d
  Vpc/d Load_Balancer_Group:
    name: laws/Vpc/d
  Vpc/d Logical_Router_Static_Route:
    in: <Vpc/d Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.66.0.1
    policy: dst-ip
  Vpc/d Logical_Router_Policy 1:
    in: <Vpc/d Logical_Router>
    priority: 17000
    match: ip4.dst == {100.66.0.0/16}
    action: allow
  Vpc/d Logical_Router_Policy 2:
    in: <Vpc/d Logical_Router>
    priority: 17500
    match: ip4.dst == {10.96.0.0/16}
    action: drop
  Vpc/d Logical_Router_Policy 3:
    in: <Vpc/d Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/d Logical_Router_Policy 4:
    in: <Vpc/d Logical_Router>
    priority: 10500
    match: ip4.src == 100.66.0.0/16
    action: drop
  Vpc/d Port_Group:
    name: <Vpc/d Port_Group>
    external_ids:
      vpc: d
  Vpc/d Logical_Switch:
    name: join/d
    load_balancer_group:
      - <Vpc/d Load_Balancer_Group>
  Vpc/d Logical_Router_Port:
    in: <Vpc/d Logical_Router>
    name: join/d/router
    mac: 0a:58:64:42:00:01
    networks:
      - 100.66.0.1/16
  Vpc/d Logical_Switch_Port:
    in: <Vpc/d Logical_Switch>
    name: join/d/switch
    type: router
    addresses:
      - router
    options:
      router-port: join/d/router
  Vpc/d ACL:
    in: <Vpc/d Logical_Switch>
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
      subnets: 0
      gateways: 0
      attachedNodes: 0
      joinCidrs:
        - 100.64.0.0/16
        - fd00:100:64::/112
      routesRepliesToNodes: true
      link: 274
  Vpc/b:
    Accepted: "False Overlap: 100.64.0.0/16 overlaps 100.64.0.0/16 of the join network of vpcs.subnetes.io a, which was accepted first. Set spec.nodeAttachment.cidrs of this Vpc to a free range, for example 100.65.0.0/16."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Overlap: 100.64.0.0/16 overlaps 100.64.0.0/16 of the join network of vpcs.subnetes.io a, which was accepted first. Set spec.nodeAttachment.cidrs of this Vpc to a free range, for example 100.65.0.0/16."
    Stalled: "True Overlap: 100.64.0.0/16 overlaps 100.64.0.0/16 of the join network of vpcs.subnetes.io a, which was accepted first. Set spec.nodeAttachment.cidrs of this Vpc to a free range, for example 100.65.0.0/16."
    status:
      router: vpc/b
      subnets: 0
      gateways: 0
      attachedNodes: 0
      link: 2070
  Vpc/c:
    Accepted: "False InterfaceTaken: Interface ovn0 on the nodes is in use by vpcs.subnetes.io a. Set spec.nodeAttachment.interface to another name, for example ovn1."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False InterfaceTaken: Interface ovn0 on the nodes is in use by vpcs.subnetes.io a. Set spec.nodeAttachment.interface to another name, for example ovn1."
    Stalled: "True InterfaceTaken: Interface ovn0 on the nodes is in use by vpcs.subnetes.io a. Set spec.nodeAttachment.interface to another name, for example ovn1."
    status:
      router: vpc/c
      subnets: 0
      gateways: 0
      attachedNodes: 0
      link: 3075
  Vpc/d:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/d
      subnets: 0
      gateways: 0
      attachedNodes: 0
      joinCidrs:
        - 100.66.0.0/16
      routesRepliesToNodes: true
      link: 3699
  Vpc/e:
    Accepted: "False Overlap: 10.96.128.0/24 overlaps 10.96.0.0/16 of the Services (NetworkConfig default, spec.serviceCidrs), which was accepted first. Set spec.nodeAttachment.cidrs of this Vpc to a free range, for example 100.65.0.0/16."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Overlap: 10.96.128.0/24 overlaps 10.96.0.0/16 of the Services (NetworkConfig default, spec.serviceCidrs), which was accepted first. Set spec.nodeAttachment.cidrs of this Vpc to a free range, for example 100.65.0.0/16."
    Stalled: "True Overlap: 10.96.128.0/24 overlaps 10.96.0.0/16 of the Services (NetworkConfig default, spec.serviceCidrs), which was accepted first. Set spec.nodeAttachment.cidrs of this Vpc to a free range, for example 100.65.0.0/16."
    status:
      router: vpc/e
      subnets: 0
      gateways: 0
      attachedNodes: 0
      link: 2939
