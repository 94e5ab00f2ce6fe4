rows: {}
reports:
  ProviderNetwork/ext:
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
