rows:
  PlatformLink/red Logical_Switch:
    name: platform-link/red
  PlatformLink/red Logical_Router_Port 1:
    in: <Vpc/red Logical_Router>
    name: platform-link/red/router
    mac: 0a:58:a9:fe:83:01
    networks:
      - 169.254.131.1/32
      - fdc7:9b1e:5ad2:10::1/128
  PlatformLink/red Logical_Switch_Port 1:
    in: <PlatformLink/red Logical_Switch>
    name: platform-link/red/switch
    type: router
    addresses:
      - router
    options:
      router-port: platform-link/red/router
  PlatformLink/red Logical_Router_Static_Route 1:
    in: <Vpc/red Logical_Router>
    ip_prefix: 10.1.0.0/24
    nexthop: 169.254.131.1
    policy: dst-ip
  PlatformLink/red Logical_Router_Static_Route 2:
    in: <Vpc/red Logical_Router>
    ip_prefix: fd01::/64
    nexthop: fdc7:9b1e:5ad2:10::1
    policy: dst-ip
  PlatformLink/red Logical_Router_Policy 1:
    in: <Vpc/red Logical_Router>
    priority: 32767
    match: (ip4.src == {10.2.0.0/24, 169.254.131.1} && (ip4.dst == $<pods {} of {} Port_Group>_ip4)) || (ip6.src == {fd02::/64, fdc7:9b1e:5ad2:10::1} && (ip6.dst == $<pods {} of {} Port_Group>_ip6))
    action: jump
    jump_chain: platform-nodes
  PlatformLink/red Logical_Router_Policy 2:
    in: <Vpc/red Logical_Router>
    chain: platform-nodes
    priority: 2
    match: ip
    action: drop
  PlatformLink/red Logical_Router_Port 2:
    in: <PlatformRouters/default Logical_Router>
    name: platform-link/red/node/n1/router
    mac: 0e:67:6b:8b:b8:4c
  PlatformLink/red Logical_Switch_Port 2:
    in: <PlatformLink/red Logical_Switch>
    name: platform-link/red/node/n1/switch
    type: router
    addresses:
      - router
    options:
      router-port: platform-link/red/node/n1/router
  PlatformLink/red Logical_Router_Policy 3:
    in: <PlatformRouters/default Logical_Router>
    priority: 4
    match: inport == "platform/n1/router" && ((ip4.dst == {10.2.0.0/24} && ((ip4.src == $<pods {} of {} Port_Group>_ip4 && (tcp.dst == 8080)))) || (ip6.dst == {fd02::/64} && ((ip6.src == $<pods {} of {} Port_Group>_ip6 && (tcp.dst == 8080)))))
    action: reroute
    output_port: <PlatformLink/red Logical_Router_Port 2>
    nexthops:
      - fe80::858:a9ff:fefe:8301
  PlatformLink/red Logical_Router_Policy 4:
    in: <Vpc/red Logical_Router>
    chain: platform-nodes
    priority: 3
    match: (ip4.dst == $<PlatformRouters/default Port_Group>_ip4) || (ip6.dst == $<PlatformRouters/default Port_Group>_ip6)
    action: reroute
    output_port: <PlatformLink/red Logical_Router_Port 1>
    nexthops:
      - fe80::c67:6bff:fe8b:b84c
reports:
  PlatformLink/red: nothing to say
