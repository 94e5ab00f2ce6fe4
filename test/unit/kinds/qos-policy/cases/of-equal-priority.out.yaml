rows: {}
reports:
  QoSPolicy/t/first:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True InForce
    status:
      pods:
        selected: 1
        shadowed: 0
  QoSPolicy/t/second:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True PartlyShadowed: This policy applies to 1 of 2 selected pods: QoSPolicy first has the same priority and applies to the others. Use different priorities, or narrow the selectors."
    status:
      pods:
        selected: 2
        shadowed: 1
  QoSPolicy/t/third:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Shadowed: This policy applies to 0 of 2 selected pods: QoSPolicy second has the same priority and applies to them. Use different priorities, or narrow the selectors."
    status:
      pods:
        selected: 2
        shadowed: 2
  QoSPolicy/t/later:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True InForce
    status:
      pods:
        selected: 2
        shadowed: 0
