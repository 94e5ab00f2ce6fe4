rows: {}
reports:
  ProviderNetwork/ext:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesPending: 2 of 2 nodes have not reported yet: n1, n2. Check that the Subnetes agents run there."
    Reconciling: "True NodesPending: 2 of 2 nodes have not reported yet: n1, n2. Check that the Subnetes agents run there."
    status:
      nodes:
        total: 2
        ready: 0
      nodeCounts:
        total: 2
        ready: 0
      failing:
        - node: n1
        - node: n2
