rows:
  VpcPeering/a-b Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: peering/a-b/a
    peer: peering/a-b/b
    mac: 0a:58:a9:fe:9b:59
    networks:
      - 169.254.155.89/30
      - fdc7:9b1e:5ad2:3::b59/126
  VpcPeering/a-b Logical_Router_Static_Route 1:
    in: <Vpc/a Logical_Router>
    ip_prefix: 10.2.0.0/24
    nexthop: 169.254.155.90
    policy: dst-ip
  VpcPeering/a-b Logical_Router_Port 2:
    in: <Vpc/b Logical_Router>
    name: peering/a-b/b
    peer: peering/a-b/a
    mac: 0a:58:a9:fe:9b:5a
    networks:
      - 169.254.155.90/30
      - fdc7:9b1e:5ad2:3::b5a/126
  VpcPeering/a-b Logical_Router_Static_Route 2:
    in: <Vpc/b Logical_Router>
    ip_prefix: 10.1.0.0/24
    nexthop: 169.254.155.89
    policy: dst-ip
  VpcPeering/b-c Logical_Router_Port 1:
    in: <Vpc/b Logical_Router>
    name: peering/b-c/b
    peer: peering/b-c/c
    mac: 0a:58:a9:fe:91:61
    networks:
      - 169.254.145.97/30
      - fdc7:9b1e:5ad2:3::161/126
  VpcPeering/b-c Logical_Router_Static_Route 1:
    in: <Vpc/b Logical_Router>
    ip_prefix: 10.3.0.0/24
    nexthop: 169.254.145.98
    policy: dst-ip
  VpcPeering/b-c Logical_Router_Port 2:
    in: <Vpc/c Logical_Router>
    name: peering/b-c/c
    peer: peering/b-c/b
    mac: 0a:58:a9:fe:91:62
    networks:
      - 169.254.145.98/30
      - fdc7:9b1e:5ad2:3::162/126
  VpcPeering/b-c Logical_Router_Static_Route 2:
    in: <Vpc/c Logical_Router>
    ip_prefix: 10.2.0.0/24
    nexthop: 169.254.145.97
    policy: dst-ip
reports:
  VpcPeering/a-b:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      cidrs:
        - 10.1.0.0/24
      peerCidrs:
        - 10.2.0.0/24
      link: 726
  VpcPeering/b-c:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      cidrs:
        - 10.2.0.0/24
      peerCidrs:
        - 10.3.0.0/24
      link: 88
