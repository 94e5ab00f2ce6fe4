rows: {}
reports:
  IP/t/spare:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The addresses are reserved and not in use."
    status:
      ipv4: 10.1.0.31
      ipv6: fd01::31
      mac: 0a:58:0a:01:00:1f
      mtu: 1400
      port: t.spare
