rows: {}
reports:
  ProviderNetwork/ext:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesFailing: No node matches spec.uplinks. Change the selectors, or label nodes: kubectl get nodes --show-labels"
    Stalled: "True NodesFailing: No node matches spec.uplinks. Change the selectors, or label nodes: kubectl get nodes --show-labels"
    status:
      nodes:
        total: 0
        ready: 0
      nodeCounts:
        total: 0
        ready: 0
      failing: []
