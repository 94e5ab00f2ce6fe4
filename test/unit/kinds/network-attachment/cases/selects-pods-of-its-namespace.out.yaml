rows: {}
reports:
  NetworkAttachment/t/storage:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True PodsPending: Running without net1, because they are older: db-1. Delete these pods to give their successors the interface."
    status:
      pods:
        attached: 1
        pending: 1
        shadowed: 0
  NetworkAttachment/t/all:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Shadowed: Pod db-0 gets net1 from NetworkAttachment storage, which applies first. Use another priority, select other pods, or recreate this one with another interface name."
    status:
      pods:
        attached: 0
        pending: 0
        shadowed: 2
  NetworkAttachment/t/nobody:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True NoMatchingPods: No pod of this namespace matches podSelector. New pods that do get the interface."
    status:
      pods:
        attached: 0
        pending: 0
        shadowed: 0
