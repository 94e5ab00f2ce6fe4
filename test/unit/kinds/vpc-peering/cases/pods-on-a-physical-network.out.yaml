rows:
  VpcPeering/red-green Logical_Router_Port 1:
    in: <Vpc/red Logical_Router>
    name: peering/red-green/red
    peer: peering/red-green/green
    mac: 0a:58:a9:fe:96:65
    networks:
      - 169.254.150.101/30
      - fdc7:9b1e:5ad2:3::665/126
  VpcPeering/red-green Logical_Router_Static_Route 1:
    in: <Vpc/red Logical_Router>
    ip_prefix: 10.3.0.0/24
    nexthop: 169.254.150.102
    policy: dst-ip
  VpcPeering/red-green Logical_Router_Static_Route 2:
    in: <Vpc/red Logical_Router>
    ip_prefix: 192.0.2.0/24
    nexthop: 169.254.150.102
    policy: dst-ip
  VpcPeering/red-green Logical_Router_Policy 1:
    in: <Vpc/red Logical_Router>
    priority: 17050
    match: ip4.src == {10.2.0.0/24} && ip4.dst == {$s_93b12087cd65553ea7832f612589e6e1_ip4}
    action: reroute
    nexthops:
      - 169.254.150.102
  VpcPeering/red-green Logical_Router_Policy 2:
    in: <Vpc/red Logical_Router>
    priority: 1
    match: ip4.dst == {192.0.2.0/29, 192.0.2.8/32, 192.0.2.10/31, 192.0.2.12/30, 192.0.2.16/28, 192.0.2.32/27, 192.0.2.64/26, 192.0.2.128/25}
    action: drop
  VpcPeering/red-green Logical_Router_Port 2:
    in: <Vpc/green Logical_Router>
    name: peering/red-green/green
    peer: peering/red-green/red
    mac: 0a:58:a9:fe:96:66
    networks:
      - 169.254.150.102/30
      - fdc7:9b1e:5ad2:3::666/126
  VpcPeering/red-green Logical_Router_Static_Route 3:
    in: <Vpc/green Logical_Router>
    ip_prefix: 10.2.0.0/24
    nexthop: 169.254.150.101
    policy: dst-ip
  VpcPeering/blue-green Logical_Router_Port 1:
    in: <Vpc/blue Logical_Router>
    name: peering/blue-green/blue
    peer: peering/blue-green/green
    mac: 0a:58:a9:fe:97:85
    networks:
      - 169.254.151.133/30
      - fdc7:9b1e:5ad2:3::785/126
  VpcPeering/blue-green Logical_Router_Policy 1:
    in: <Vpc/blue Logical_Router>
    priority: 17050
    match: ip4.src == {10.4.0.0/24} && ip4.dst == {$s_93b12087cd65553ea7832f612589e6e1_ip4} && ip4.dst == {192.0.2.128/25}
    action: reroute
    nexthops:
      - 169.254.151.134
  VpcPeering/blue-green Logical_Router_Port 2:
    in: <Vpc/green Logical_Router>
    name: peering/blue-green/green
    peer: peering/blue-green/blue
    mac: 0a:58:a9:fe:97:86
    networks:
      - 169.254.151.134/30
      - fdc7:9b1e:5ad2:3::786/126
  VpcPeering/blue-green Logical_Router_Static_Route:
    in: <Vpc/green Logical_Router>
    ip_prefix: 10.4.0.0/24
    nexthop: 169.254.151.133
    policy: dst-ip
  VpcPeering/blue-green Logical_Router_Policy 2:
    in: <Vpc/green Logical_Router>
    priority: 17011
    match: ip4.src == {192.0.2.128/25, 169.254.151.134/32} && ip4.dst == {10.4.0.0/24}
    action: allow
  VpcPeering/blue-green Logical_Router_Policy 3:
    in: <Vpc/green Logical_Router>
    priority: 17010
    match: outport == "peering/blue-green/green" && ip4.dst == {10.4.0.0/24}
    action: drop
  VpcPeering/grey-green Logical_Router_Port 1:
    in: <Vpc/grey Logical_Router>
    name: peering/grey-green/grey
    peer: peering/grey-green/green
    mac: 0a:58:a9:fe:9f:8d
    networks:
      - 169.254.159.141/30
      - fdc7:9b1e:5ad2:3::f8d/126
  VpcPeering/grey-green Logical_Router_Static_Route 1:
    in: <Vpc/grey Logical_Router>
    ip_prefix: 10.3.0.0/24
    nexthop: 169.254.159.142
    policy: dst-ip
  VpcPeering/grey-green Logical_Router_Policy 1:
    in: <Vpc/grey Logical_Router>
    priority: 17011
    match: ip4.src == {10.5.0.0/24, 169.254.159.141/32} && ip4.dst == {10.3.0.0/24}
    action: allow
  VpcPeering/grey-green Logical_Router_Policy 2:
    in: <Vpc/grey Logical_Router>
    priority: 17010
    match: outport == "peering/grey-green/grey" && ip4.dst == {10.3.0.0/24}
    action: drop
  VpcPeering/grey-green Logical_Router_Port 2:
    in: <Vpc/green Logical_Router>
    name: peering/grey-green/green
    peer: peering/grey-green/grey
    mac: 0a:58:a9:fe:9f:8e
    networks:
      - 169.254.159.142/30
      - fdc7:9b1e:5ad2:3::f8e/126
  VpcPeering/grey-green Logical_Router_Static_Route 2:
    in: <Vpc/green Logical_Router>
    ip_prefix: 10.5.0.0/24
    nexthop: 169.254.159.141
    policy: dst-ip
  VpcPeering/grey-green Logical_Router_Policy 3:
    in: <Vpc/green Logical_Router>
    priority: 17011
    match: ip4.src == {10.3.0.0/24, 169.254.159.142/32} && ip4.dst == {10.5.0.0/24}
    action: allow
  VpcPeering/grey-green Logical_Router_Policy 4:
    in: <Vpc/green Logical_Router>
    priority: 17010
    match: outport == "peering/grey-green/green" && ip4.dst == {10.5.0.0/24}
    action: drop
reports:
  VpcPeering/red-green:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      cidrs:
        - 10.2.0.0/24
      peerCidrs:
        - 10.3.0.0/24
        - 192.0.2.0/24
      link: 409
  VpcPeering/blue-green:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      cidrs:
        - 10.4.0.0/24
      peerCidrs:
        - 192.0.2.128/25
      link: 481
  VpcPeering/grey-green:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True PartlyReachable: 192.0.2.0/24 of Subnet floor overlaps 192.0.2.0/24 of Subnet grey-more in Vpc grey. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    status:
      cidrs:
        - 10.5.0.0/24
      peerCidrs:
        - 10.3.0.0/24
      link: 995
