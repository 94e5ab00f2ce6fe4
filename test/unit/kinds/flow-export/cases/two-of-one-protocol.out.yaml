rows: {}
reports:
  FlowExport/first:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      nodes: 1
      nodeCounts:
        ready: 1
        total: 1
  FlowExport/second:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True PartlyShadowed: Node n1 follows FlowExport first, which is older and has the same protocol. A node exports each protocol once: add your collectors there, or select other nodes."
    status:
      nodes: 1
      nodeCounts:
        ready: 1
        total: 1
  FlowExport/third:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Shadowed: Node n1 follows FlowExport first, which is older and has the same protocol. A node exports each protocol once: add your collectors there, or select other nodes."
    status:
      nodes: 0
      nodeCounts:
        ready: 0
        total: 0
