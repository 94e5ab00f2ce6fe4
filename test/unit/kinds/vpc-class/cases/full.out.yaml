rows: {}
reports:
  VpcClass/standard:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Exhausted: VpcClass standard has no free /24. Add a network to spec.ranges."
    status:
      claims: 0
