rows: {}
reports:
  IP/t/spare:
    Accepted: "False AddressPinned: This IP has address 10.1.0.31, which can't be changed. Recreate this IP with spec.addresses 10.1.0.31 to keep it, or with 10.1.0.99."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressPinned: This IP has address 10.1.0.31, which can't be changed. Recreate this IP with spec.addresses 10.1.0.31 to keep it, or with 10.1.0.99."
    Stalled: "True AddressPinned: This IP has address 10.1.0.31, which can't be changed. Recreate this IP with spec.addresses 10.1.0.31 to keep it, or with 10.1.0.99."
    status:
      ipv4: 10.1.0.31
      ipv6: fd01::31
      port: t.spare
