rows: {}
reports:
  IP/t/spare:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: There is no Subnet web. Create it, or reference another one. To change spec.subnet, recreate this IP. See kubectl get vsub"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotFound: There is no Subnet web. Create it, or reference another one. To change spec.subnet, recreate this IP. See kubectl get vsub"
    Stalled: "True RefNotFound: There is no Subnet web. Create it, or reference another one. To change spec.subnet, recreate this IP. See kubectl get vsub"
    status:
      port: t.spare
