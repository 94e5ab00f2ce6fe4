rows: {}
reports:
  FlowExport/first:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Unsupported: OVN cannot sample what policies decide: the northbound database has schema 7.0.0, without the table Sample. Upgrade to OVN 24.09 or later, or remove content: PolicyDecisions to export traffic."
    Ready: "False Unsupported: OVN cannot sample what policies decide: the northbound database has schema 7.0.0, without the table Sample. Upgrade to OVN 24.09 or later, or remove content: PolicyDecisions to export traffic."
    Stalled: "True Unsupported: OVN cannot sample what policies decide: the northbound database has schema 7.0.0, without the table Sample. Upgrade to OVN 24.09 or later, or remove content: PolicyDecisions to export traffic."
    status:
      nodes: 1
      nodeCounts:
        ready: 1
        total: 1
