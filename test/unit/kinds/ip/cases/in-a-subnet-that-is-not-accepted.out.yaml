rows: {}
reports:
  IP/t/spare:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotAccepted: Subnet web is not accepted (Overlap). Ask the network admin to correct it."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotAccepted: Subnet web is not accepted (Overlap). Ask the network admin to correct it."
    Stalled: "True RefNotAccepted: Subnet web is not accepted (Overlap). Ask the network admin to correct it."
    status:
      port: t.spare
