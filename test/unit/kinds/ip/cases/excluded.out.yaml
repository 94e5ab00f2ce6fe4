rows: {}
reports:
  IP/t/spare:
    Accepted: "False AddressExcluded: Address 10.1.0.5 is in spec.excludes of Subnet web. Choose another one. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressExcluded: Address 10.1.0.5 is in spec.excludes of Subnet web. Choose another one. To change spec.addresses, recreate this IP."
    Stalled: "True AddressExcluded: Address 10.1.0.5 is in spec.excludes of Subnet web. Choose another one. To change spec.addresses, recreate this IP."
    status:
      port: t.spare
  IP/t/was-there-before:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The addresses are reserved and not in use."
    status:
      ipv4: 10.1.0.6
      mac: 0a:58:0a:01:00:06
      mtu: 1400
      port: t.was-there-before
