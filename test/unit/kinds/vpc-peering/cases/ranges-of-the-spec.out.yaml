rows:
  VpcPeering/exchanged Logical_Router_Port 1:
    in: <Vpc/red Logical_Router>
    name: peering/exchanged/red
    peer: peering/exchanged/like-lab
    mac: 0a:58:a9:fe:93:45
    networks:
      - 169.254.147.69/30
      - fdc7:9b1e:5ad2:3::345/126
  VpcPeering/exchanged Logical_Router_Port 2:
    in: <Vpc/like-lab Logical_Router>
    name: peering/exchanged/like-lab
    peer: peering/exchanged/red
    mac: 0a:58:a9:fe:93:46
    networks:
      - 169.254.147.70/30
      - fdc7:9b1e:5ad2:3::346/126
  VpcPeering/nested Logical_Router_Port 1:
    in: <Vpc/red Logical_Router>
    name: peering/nested/red
    peer: peering/nested/like-nodes
    mac: 0a:58:a9:fe:9b:79
    networks:
      - 169.254.155.121/30
      - fdc7:9b1e:5ad2:3::b79/126
  VpcPeering/nested Logical_Router_Static_Route 1:
    in: <Vpc/red Logical_Router>
    ip_prefix: 192.0.2.0/24
    nexthop: 169.254.155.122
    policy: dst-ip
  VpcPeering/nested Logical_Router_Port 2:
    in: <Vpc/like-nodes Logical_Router>
    name: peering/nested/like-nodes
    peer: peering/nested/red
    mac: 0a:58:a9:fe:9b:7a
    networks:
      - 169.254.155.122/30
      - fdc7:9b1e:5ad2:3::b7a/126
  VpcPeering/nested Logical_Router_Static_Route 2:
    in: <Vpc/like-nodes Logical_Router>
    ip_prefix: 10.1.0.0/24
    nexthop: 169.254.155.121
    policy: dst-ip
reports:
  VpcPeering/exchanged:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True NothingToReach: cidrs: 10.1.9.0/24 is in no Subnet of Vpc red. It is in Vpc like-lab: move it to peerCidrs."
    status:
      cidrs: []
      peerCidrs: []
      link: 209
  VpcPeering/nested:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True PartlyReachable: cidrs: 10.9.0.0/24 is in no Subnet of Vpc red. Create such a Subnet, or correct the range."
    status:
      cidrs:
        - 10.1.0.0/24
      peerCidrs:
        - 192.0.2.0/24
      link: 734
  VpcPeering/services:
    Accepted: "False Overlap: 10.96.7.0/24 of Subnet like-services overlaps 10.96.0.0/16 of the Services (NetworkConfig default, spec.serviceCidrs), which Vpc green reaches through its nodes. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Overlap: 10.96.7.0/24 of Subnet like-services overlaps 10.96.0.0/16 of the Services (NetworkConfig default, spec.serviceCidrs), which Vpc green reaches through its nodes. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    Stalled: "True Overlap: 10.96.7.0/24 of Subnet like-services overlaps 10.96.0.0/16 of the Services (NetworkConfig default, spec.serviceCidrs), which Vpc green reaches through its nodes. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    status: {}
  VpcPeering/nodes:
    Accepted: "False Overlap: 192.0.2.0/24 of Subnet like-nodes overlaps 192.0.2.11/32 of Node n1, which Vpc green reaches through its nodes. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Overlap: 192.0.2.0/24 of Subnet like-nodes overlaps 192.0.2.11/32 of Node n1, which Vpc green reaches through its nodes. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    Stalled: "True Overlap: 192.0.2.0/24 of Subnet like-nodes overlaps 192.0.2.11/32 of Node n1, which Vpc green reaches through its nodes. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    status: {}
  VpcPeering/static-route:
    Accepted: "False Overlap: 10.1.9.0/24 of Subnet like-lab is the destination of static route lab of Vpc green. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Overlap: 10.1.9.0/24 of Subnet like-lab is the destination of static route lab of Vpc green. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    Stalled: "True Overlap: 10.1.9.0/24 of Subnet like-lab is the destination of static route lab of Vpc green. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    status: {}
  VpcPeering/campus:
    Accepted: "False Overlap: 198.51.100.0/25 of Subnet like-campus overlaps 198.51.100.0/24 of Subnet campus, which Vpc red reaches through Gateway edge. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Overlap: 198.51.100.0/25 of Subnet like-campus overlaps 198.51.100.0/24 of Subnet campus, which Vpc red reaches through Gateway edge. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    Stalled: "True Overlap: 198.51.100.0/25 of Subnet like-campus overlaps 198.51.100.0/24 of Subnet campus, which Vpc red reaches through Gateway edge. Replace a Subnet by one with another range, or leave this one out with cidrs or peerCidrs."
    status: {}
