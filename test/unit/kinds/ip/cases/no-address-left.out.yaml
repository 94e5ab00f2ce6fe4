rows: {}
reports:
  IP/t/spare:
    Accepted: "False SubnetExhausted: Subnet web has no free IPv4 address. (To change spec.subnet, recreate this IP.)"
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False SubnetExhausted: Subnet web has no free IPv4 address. (To change spec.subnet, recreate this IP.)"
    Stalled: "True SubnetExhausted: Subnet web has no free IPv4 address. (To change spec.subnet, recreate this IP.)"
    status:
      port: t.spare
