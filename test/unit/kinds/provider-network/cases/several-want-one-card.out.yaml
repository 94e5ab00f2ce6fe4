rows: {}
reports:
  ProviderNetwork/a-partly:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesFailing: 1 of 3 nodes is not connected; node n1: eth1 is the uplink of providernetworks.subnetes.io b-incumbent-on-n1."
    Stalled: "True NodesFailing: 1 of 3 nodes is not connected; node n1: eth1 is the uplink of providernetworks.subnetes.io b-incumbent-on-n1."
    status:
      nodes:
        total: 3
        ready: 1
      nodeCounts:
        total: 3
        ready: 1
      failing:
        - node: n1
          reason: InterfaceInUse
        - node: n2
  ProviderNetwork/b-incumbent-on-n1:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      nodes:
        total: 1
        ready: 1
      nodeCounts:
        total: 1
        ready: 1
      failing: []
  ProviderNetwork/c-older:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesPending: 1 of 1 nodes has not reported yet: n2. Check that the Subnetes agents run there."
    Reconciling: "True NodesPending: 1 of 1 nodes has not reported yet: n2. Check that the Subnetes agents run there."
    status:
      nodes:
        total: 1
        ready: 0
      nodeCounts:
        total: 1
        ready: 0
      failing:
        - node: n2
  ProviderNetwork/d-loser:
    Accepted: "False InterfaceInUse: NIC eth1 of node n2 is in use by providernetworks.subnetes.io c-older, as on 1 more node. Choose another NIC, or other nodes."
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False InterfaceInUse: NIC eth1 of node n2 is in use by providernetworks.subnetes.io c-older, as on 1 more node. Choose another NIC, or other nodes."
    Stalled: "True InterfaceInUse: NIC eth1 of node n2 is in use by providernetworks.subnetes.io c-older, as on 1 more node. Choose another NIC, or other nodes."
    status:
      nodes:
        total: 2
        ready: 0
      nodeCounts:
        total: 2
        ready: 0
      failing:
        - node: n2
        - node: n3
          reason: InterfaceInUse
  ProviderNetwork/e-other-card:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      nodes:
        total: 1
        ready: 1
      nodeCounts:
        total: 1
        ready: 1
      failing: []
