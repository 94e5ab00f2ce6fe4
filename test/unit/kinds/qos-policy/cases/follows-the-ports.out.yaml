rows: {}
reports:
  QoSPolicy/t/fails:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Contested: ips.subnetes.io t/p-x: Somebody else changes its rows."
    Ready: "False Contested: ips.subnetes.io t/p-x: Somebody else changes its rows."
    Stalled: "True Contested: ips.subnetes.io t/p-x: Somebody else changes its rows."
    status:
      pods:
        selected: 1
        shadowed: 0
  QoSPolicy/t/waits:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesPending: Written to the northbound database. Waiting for ovn-northd to process it."
    Reconciling: "True NodesPending: Written to the northbound database. Waiting for ovn-northd to process it."
    status:
      pods:
        selected: 1
        shadowed: 0
  QoSPolicy/t/begins:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True InForce
    status:
      pods:
        selected: 1
        shadowed: 0
