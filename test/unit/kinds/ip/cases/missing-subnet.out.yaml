rows: {}
reports:
  IP/t/spare:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: There is no Subnet web. Reference another one, or ask the network admin to create it. To change spec.subnet, recreate this IP."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotFound: There is no Subnet web. Reference another one, or ask the network admin to create it. To change spec.subnet, recreate this IP."
    Stalled: "True RefNotFound: There is no Subnet web. Reference another one, or ask the network admin to create it. To change spec.subnet, recreate this IP."
    status:
      port: t.spare
