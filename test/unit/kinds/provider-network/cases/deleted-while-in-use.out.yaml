rows: {}
reports:
  ProviderNetwork/ext:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False InUse: Being deleted: waits for 2 Subnets: dmz, office. Delete them, or reference another ProviderNetwork: kubectl get vsub"
    Stalled: "True InUse: Being deleted: waits for 2 Subnets: dmz, office. Delete them, or reference another ProviderNetwork: kubectl get vsub"
    status:
      nodes:
        total: 1
        ready: 1
      nodeCounts:
        total: 1
        ready: 1
      failing: []
