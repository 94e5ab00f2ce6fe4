rows: {}
reports:
  QoSPolicy/t/slow:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True InForce
    status:
      pods:
        selected: 2
        shadowed: 0
  QoSPolicy/t/nobody:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True NoMatchingPods: No pod of this namespace matches podSelector. The limits apply to the first that does from its start."
    status:
      pods:
        selected: 0
        shadowed: 0
  QoSPolicy/elsewhere/slow:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True NoMatchingPods: No pod of this namespace matches podSelector. The limits apply to the first that does from its start."
    status:
      pods:
        selected: 0
        shadowed: 0
