rows:
  FlowExport/first Sample_Collector:
    name: first
    id: 168
    set_id: 168
    probability: 6554
  FlowExport/first Sampling_App:
    type: acl-new
    id: 1
reports:
  FlowExport/first:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Ready: Collectors get a number for each policy. To see their names: subnetes decisions"
    status:
      nodes: 1
      nodeCounts:
        ready: 1
        total: 1
  FlowExport/second:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Shadowed: FlowExport first, which is older, gets what policies decide. There is one for the cluster: add your collectors there."
    status:
      nodes: 0
      nodeCounts:
        ready: 0
        total: 0
  FlowExport/traffic:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      nodes: 1
      nodeCounts:
        ready: 1
        total: 1
