rows:
  VpcPeering/red-green Logical_Router_Static_Route:
    in: <Vpc/red Logical_Router>
    ip_prefix: 10.2.0.0/16
    nexthop: discard
    policy: dst-ip
  VpcPeering/to-nowhere Logical_Router_Static_Route:
    in: <Vpc/red Logical_Router>
    ip_prefix: 10.3.0.0/16
    nexthop: discard
    policy: dst-ip
reports:
  VpcPeering/red-green:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: 'False WaitingForPeer: Cluster west has no accepted VpcPeering of its Vpc green with Vpc red. Its admin consents by applying this there: {"apiVersion":"subnetes.io/v1alpha1","kind":"VpcPeering","metadata":{"name":"red-green"},"spec":{"vpc":"green","cluster":"east","peer":"red","peerCidrs":["10.1.0.0/24"]}}'
    Reconciling: 'True WaitingForPeer: Cluster west has no accepted VpcPeering of its Vpc green with Vpc red. Its admin consents by applying this there: {"apiVersion":"subnetes.io/v1alpha1","kind":"VpcPeering","metadata":{"name":"red-green"},"spec":{"vpc":"green","cluster":"east","peer":"red","peerCidrs":["10.1.0.0/24"]}}'
    status:
      cidrs:
        - 10.1.0.0/24
      peerCidrs:
        - 10.2.0.0/16
      link: 409
  VpcPeering/to-nowhere:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: RemoteCluster north not found. Create it with subnetes connect, or recreate this VpcPeering with another one: kubectl get vclus"
    Programmed: True Programmed
    Ready: "False RefNotFound: RemoteCluster north not found. Create it with subnetes connect, or recreate this VpcPeering with another one: kubectl get vclus"
    Stalled: "True RefNotFound: RemoteCluster north not found. Create it with subnetes connect, or recreate this VpcPeering with another one: kubectl get vclus"
    status:
      cidrs:
        - 10.1.0.0/24
      peerCidrs:
        - 10.3.0.0/16
      link: 331
  VpcPeering/with-overlap:
    Accepted: "False Overlap: 10.1.0.0/16 of Vpc red of cluster west overlaps 10.1.0.0/24 of Subnet red in Vpc red. Write ranges into peerCidrs that this Vpc does not use: addresses are not translated between clusters."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Overlap: 10.1.0.0/16 of Vpc red of cluster west overlaps 10.1.0.0/24 of Subnet red in Vpc red. Write ranges into peerCidrs that this Vpc does not use: addresses are not translated between clusters."
    Stalled: "True Overlap: 10.1.0.0/16 of Vpc red of cluster west overlaps 10.1.0.0/24 of Subnet red in Vpc red. Write ranges into peerCidrs that this Vpc does not use: addresses are not translated between clusters."
    status: {}
