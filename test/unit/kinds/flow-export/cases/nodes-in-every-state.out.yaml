rows: {}
reports:
  FlowExport/audit:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesPending: 1 of 2 nodes export. Waiting for n2."
    Reconciling: "True NodesPending: 1 of 2 nodes export. Waiting for n2."
    status:
      nodes: 1
      nodeCounts:
        ready: 1
        total: 2
  FlowExport/broken:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesFailing: Node n1: It has one already."
    Stalled: "True NodesFailing: Node n1: It has one already."
    status:
      nodes: 0
      nodeCounts:
        ready: 0
        total: 2
  FlowExport/nowhere:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesFailing: No node matches spec.nodeSelector. Change the selector, or label nodes: kubectl get nodes --show-labels"
    Stalled: "True NodesFailing: No node matches spec.nodeSelector. Change the selector, or label nodes: kubectl get nodes --show-labels"
    status:
      nodes: 0
      nodeCounts:
        ready: 0
        total: 0
