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
  VpcPeering/red-green Logical_Router_Policy 1:
    in: <Vpc/red Logical_Router>
    priority: 17011
    match: ip4.src == {10.1.0.0/24, 169.254.150.101/32} && ip4.dst == {10.3.0.0/24}
    action: allow
  VpcPeering/red-green Logical_Router_Policy 2:
    in: <Vpc/red Logical_Router>
    priority: 17010
    match: outport == "peering/red-green/red" && ip4.dst == {10.3.0.0/24}
    action: drop
  VpcPeering/red-green Logical_Router_Port 2:
    in: <Vpc/green Logical_Router>
    name: peering/red-green/green
    peer: peering/red-green/red
    mac: 0a:58:a9:fe:96:66
    networks:
      - 169.254.150.102/30
      - fdc7:9b1e:5ad2:3::666/126
  VpcPeering/red-green Logical_Router_Static_Route 2:
    in: <Vpc/green Logical_Router>
    ip_prefix: 10.1.0.0/24
    nexthop: 169.254.150.101
    policy: dst-ip
  VpcPeering/green-blue Logical_Router_Port 1:
    in: <Vpc/green Logical_Router>
    name: peering/green-blue/green
    peer: peering/green-blue/blue
    mac: 0a:58:a9:fe:9e:b5
    networks:
      - 169.254.158.181/30
      - fdc7:9b1e:5ad2:3::eb5/126
  VpcPeering/green-blue Logical_Router_Static_Route 1:
    in: <Vpc/green Logical_Router>
    ip_prefix: 10.2.0.0/25
    nexthop: 169.254.158.182
    policy: dst-ip
  VpcPeering/green-blue Logical_Router_Port 2:
    in: <Vpc/blue Logical_Router>
    name: peering/green-blue/blue
    peer: peering/green-blue/green
    mac: 0a:58:a9:fe:9e:b6
    networks:
      - 169.254.158.182/30
      - fdc7:9b1e:5ad2:3::eb6/126
  VpcPeering/green-blue Logical_Router_Static_Route 2:
    in: <Vpc/blue Logical_Router>
    ip_prefix: 10.3.0.0/24
    nexthop: 169.254.158.181
    policy: dst-ip
  VpcPeering/green-blue Logical_Router_Policy 1:
    in: <Vpc/blue Logical_Router>
    priority: 17011
    match: ip4.src == {10.2.0.0/25, 169.254.158.182/32} && ip4.dst == {10.3.0.0/24}
    action: allow
  VpcPeering/green-blue Logical_Router_Policy 2:
    in: <Vpc/blue Logical_Router>
    priority: 17010
    match: outport == "peering/green-blue/blue" && ip4.dst == {10.3.0.0/24}
    action: drop
reports:
  VpcPeering/red-green:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True PartlyReachable: 10.2.0.0/24 of Subnet red-more overlaps 10.2.0.0/25 of Subnet blue, which Vpc green reaches through VpcPeering green-blue. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    status:
      cidrs:
        - 10.1.0.0/24
      peerCidrs:
        - 10.3.0.0/24
      link: 409
  VpcPeering/green-blue:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True PartlyReachable: 10.1.0.0/25 of Subnet blue-more overlaps 10.1.0.0/24 of Subnet red, which Vpc green reaches through VpcPeering red-green. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    status:
      cidrs:
        - 10.3.0.0/24
      peerCidrs:
        - 10.2.0.0/25
      link: 941
