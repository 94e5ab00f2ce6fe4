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
  FlowExport/misspelt:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Vpc gren not found. The other Vpcs are exported. Create it, or correct spec.vpcs: kubectl get vpc"
    Programmed: True Programmed
    Ready: "False RefNotFound: Vpc gren not found. The other Vpcs are exported. Create it, or correct spec.vpcs: kubectl get vpc"
    Stalled: "True RefNotFound: Vpc gren not found. The other Vpcs are exported. Create it, or correct spec.vpcs: kubectl get vpc"
    status:
      nodes: 1
      nodeCounts:
        ready: 1
        total: 1
  FlowExport/red:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      nodes: 1
      nodeCounts:
        ready: 1
        total: 1
  FlowExport/nowhere:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Vpcs blue, green not found. Nothing is exported. Create them, or correct spec.vpcs: kubectl get vpc"
    Programmed: True Programmed
    Ready: "False RefNotFound: Vpcs blue, green not found. Nothing is exported. Create them, or correct spec.vpcs: kubectl get vpc"
    Stalled: "True RefNotFound: Vpcs blue, green not found. Nothing is exported. Create them, or correct spec.vpcs: kubectl get vpc"
    status:
      nodes: 0
      nodeCounts:
        ready: 0
        total: 1
