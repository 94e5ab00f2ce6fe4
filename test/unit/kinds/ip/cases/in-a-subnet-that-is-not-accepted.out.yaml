rows: {}
reports:
  IP/t/spare:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotAccepted: Subnet web is not accepted: 10.1.0.0/24 overlaps 10.1.0.0/16 of subnets.subnetes.io first, which was accepted first. Choose another range, or delete first."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotAccepted: Subnet web is not accepted: 10.1.0.0/24 overlaps 10.1.0.0/16 of subnets.subnetes.io first, which was accepted first. Choose another range, or delete first."
    Stalled: "True RefNotAccepted: Subnet web is not accepted: 10.1.0.0/24 overlaps 10.1.0.0/16 of subnets.subnetes.io first, which was accepted first. Choose another range, or delete first."
    status:
      port: t.spare
