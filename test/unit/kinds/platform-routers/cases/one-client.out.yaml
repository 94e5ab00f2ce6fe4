rows:
  PlatformRouters/default Address_Set 1:
    name: <PlatformRouters/default Address_Set 1>
    addresses:
      - 10.2.0.0/255.255.255.0
  PlatformRouters/default Address_Set 2:
    name: <PlatformRouters/default Address_Set 2>
    addresses:
      - "fd02::/ffff:ffff:ffff:ffff::"
  PlatformRouters/default Logical_Router_Policy 1:
    in: <Vpc/default Logical_Router>
    priority: 32767
    match: (ip4.dst == $<PlatformRouters/default Address_Set 1>) || (ip6.dst == $<PlatformRouters/default Address_Set 2>)
    action: jump
    jump_chain: platform-policy-routes
  PlatformRouters/default Logical_Router_Policy 2:
    in: <Vpc/default Logical_Router>
    chain: platform-policy-routes
    priority: 2
    match: ip
    action: jump
    jump_chain: platform-nodes
  PlatformRouters/default Logical_Router_Policy 3:
    in: <Vpc/default Logical_Router>
    chain: platform-nodes
    priority: 2
    match: ip
    action: drop
  PlatformRouters/default Logical_Router:
    name: platform/n1
    options:
      chassis: n1
  PlatformRouters/default Logical_Router_Port:
    in: <PlatformRouters/default Logical_Router>
    name: platform/n1/router
    mac: 0e:67:6b:8b:b8:4c
  PlatformRouters/default Logical_Switch_Port:
    in: <Vpc/default Logical_Switch>
    name: platform/n1/switch
    type: router
    addresses:
      - router
    options:
      router-port: platform/n1/router
  PlatformRouters/default Logical_Router_Static_Route 1:
    in: <PlatformRouters/default Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: fe80::858:64ff:fe40:1
    output_port: platform/n1/router
    policy: dst-ip
  PlatformRouters/default Logical_Router_Static_Route 2:
    in: <PlatformRouters/default Logical_Router>
    ip_prefix: ::/0
    nexthop: fe80::858:64ff:fe40:1
    output_port: platform/n1/router
    policy: dst-ip
  PlatformRouters/default Logical_Router_Policy 4:
    in: <PlatformRouters/default Logical_Router>
    priority: 3
    match: (ip4.src == {$<PlatformRouters/default Address_Set 1>, 169.254.131.1} && ip4.dst == $<PlatformRouters/default Port_Group>_ip4) || (ip6.src == {$<PlatformRouters/default Address_Set 2>, fdc7:9b1e:5ad2:10::1} && ip6.dst == $<PlatformRouters/default Port_Group>_ip6)
    action: allow
  PlatformRouters/default Logical_Router_Policy 5:
    in: <PlatformRouters/default Logical_Router>
    priority: 2
    match: ip
    action: drop
  PlatformRouters/default Port_Group:
    name: <PlatformRouters/default Port_Group>
    external_ids:
      node: n1
    ports:
      - <IP/t/a-x Logical_Switch_Port>
  PlatformRouters/default ACL:
    in: <PlatformRouters/default Port_Group>
    tier: 0
    priority: 32100
    direction: to-lport
    match: outport == @<PlatformRouters/default Port_Group> && ((ip4.src == {$<PlatformRouters/default Address_Set 1>, 169.254.131.1}) || (ip6.src == {$<PlatformRouters/default Address_Set 2>, fdc7:9b1e:5ad2:10::1}))
    action: drop
  PlatformRouters/default Logical_Router_Policy 6:
    in: <Vpc/default Logical_Router>
    chain: platform-nodes
    priority: 4
    match: (ip4.src == $<PlatformRouters/default Port_Group>_ip4) || (ip6.src == $<PlatformRouters/default Port_Group>_ip6)
    action: reroute
    output_port: <Vpc/default Logical_Router_Port>
    nexthops:
      - fe80::c67:6bff:fe8b:b84c
reports:
  PlatformRouters/default: nothing to say
