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
    ip_prefix: 10.3.0.0/25
    nexthop: 169.254.150.102
    policy: dst-ip
  VpcPeering/red-green Logical_Router_Static_Route 2:
    in: <Vpc/red Logical_Router>
    ip_prefix: fd03::/64
    nexthop: fdc7:9b1e:5ad2:3::666
    policy: dst-ip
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
    ip_prefix: 10.1.0.0/24
    nexthop: 169.254.150.101
    policy: dst-ip
  VpcPeering/red-green Logical_Router_Static_Route 4:
    in: <Vpc/green Logical_Router>
    ip_prefix: fd01::/64
    nexthop: fdc7:9b1e:5ad2:3::665
    policy: dst-ip
  VpcPeering/red-green Logical_Router_Policy 1:
    in: <Vpc/green Logical_Router>
    priority: 17011
    match: ip4.src == {10.3.0.0/25, 169.254.150.102/32} && ip4.dst == {10.1.0.0/24}
    action: allow
  VpcPeering/red-green Logical_Router_Policy 2:
    in: <Vpc/green Logical_Router>
    priority: 17011
    match: ip6.src == {fd03::/64, fdc7:9b1e:5ad2:3::666/128} && ip6.dst == {fd01::/64}
    action: allow
  VpcPeering/red-green Logical_Router_Policy 3:
    in: <Vpc/green Logical_Router>
    priority: 17010
    match: outport == "peering/red-green/green" && ip4.dst == {10.1.0.0/24}
    action: drop
  VpcPeering/red-green Logical_Router_Policy 4:
    in: <Vpc/green Logical_Router>
    priority: 17010
    match: outport == "peering/red-green/green" && ip6.dst == {fd01::/64}
    action: drop
  VpcPeering/red-empty Logical_Router_Port 1:
    in: <Vpc/red Logical_Router>
    name: peering/red-empty/red
    peer: peering/red-empty/empty
    mac: 0a:58:a9:fe:9f:e9
    networks:
      - 169.254.159.233/30
      - fdc7:9b1e:5ad2:3::fe9/126
  VpcPeering/red-empty Logical_Router_Port 2:
    in: <Vpc/empty Logical_Router>
    name: peering/red-empty/empty
    peer: peering/red-empty/red
    mac: 0a:58:a9:fe:9f:ea
    networks:
      - 169.254.159.234/30
      - fdc7:9b1e:5ad2:3::fea/126
  VpcPeering/red-empty Logical_Router_Static_Route 1:
    in: <Vpc/empty Logical_Router>
    ip_prefix: 10.1.0.0/24
    nexthop: 169.254.159.233
    policy: dst-ip
  VpcPeering/red-empty Logical_Router_Static_Route 2:
    in: <Vpc/empty Logical_Router>
    ip_prefix: fd01::/64
    nexthop: fdc7:9b1e:5ad2:3::fe9
    policy: dst-ip
reports:
  VpcPeering/red-green:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Ready: Only a part of Subnet green is shared, so its other pods can't reach the floating IPs and LoadBalancer addresses of Vpc red. If they need these, move them to a Subnet that the peering leaves out."
    status:
      cidrs:
        - 10.1.0.0/24
        - fd01::/64
      peerCidrs:
        - 10.3.0.0/25
        - fd03::/64
      link: 409
  VpcPeering/blue-green:
    Accepted: "False Overlap: 10.1.0.0/24 of Subnet blue overlaps 10.1.0.0/24 of Subnet red, which Vpc green reaches through VpcPeering red-green. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Overlap: 10.1.0.0/24 of Subnet blue overlaps 10.1.0.0/24 of Subnet red, which Vpc green reaches through VpcPeering red-green. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    Stalled: "True Overlap: 10.1.0.0/24 of Subnet blue overlaps 10.1.0.0/24 of Subnet red, which Vpc green reaches through VpcPeering red-green. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    status: {}
  VpcPeering/green-red:
    Accepted: "False PeeringExists: VpcPeering red-green joins Vpc green and Vpc red already. Delete one of the two: kubectl get vpeer"
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False PeeringExists: VpcPeering red-green joins Vpc green and Vpc red already. Delete one of the two: kubectl get vpeer"
    Stalled: "True PeeringExists: VpcPeering red-green joins Vpc green and Vpc red already. Delete one of the two: kubectl get vpeer"
    status: {}
  VpcPeering/red-empty:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True NothingToReach: Vpc empty has no Subnet yet. Create one: it will be reached at once."
    status:
      cidrs:
        - 10.1.0.0/24
        - fd01::/64
      peerCidrs: []
      link: 1018
  VpcPeering/red-nowhere:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Vpc nowhere not found. Create it, or recreate this VpcPeering with another one: kubectl get vpc"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotFound: Vpc nowhere not found. Create it, or recreate this VpcPeering with another one: kubectl get vpc"
    Stalled: "True RefNotFound: Vpc nowhere not found. Create it, or recreate this VpcPeering with another one: kubectl get vpc"
    status: {}
