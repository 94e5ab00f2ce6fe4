rows: {}
reports:
  QoSPolicy/t/voice:
    Accepted: True Accepted
    ResolvedRefs: "False MarkingDenied: Subnet plain of pod q does not permit DSCP marks (spec.qos.marking: Denied). Limits are in force there, dscp is not. Remove dscp, select other pods, or ask the network admin to permit marks."
    Programmed: True Programmed
    Ready: "False MarkingDenied: Subnet plain of pod q does not permit DSCP marks (spec.qos.marking: Denied). Limits are in force there, dscp is not. Remove dscp, select other pods, or ask the network admin to permit marks."
    Stalled: "True MarkingDenied: Subnet plain of pod q does not permit DSCP marks (spec.qos.marking: Denied). Limits are in force there, dscp is not. Remove dscp, select other pods, or ask the network admin to permit marks."
    status:
      pods:
        selected: 2
        shadowed: 0
  QoSPolicy/t/quiet:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True InForce
    status:
      pods:
        selected: 2
        shadowed: 0
