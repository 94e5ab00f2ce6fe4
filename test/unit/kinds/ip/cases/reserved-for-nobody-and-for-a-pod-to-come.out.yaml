rows: {}
reports:
  IP/t/spare:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The addresses are reserved and not in use."
    status:
      ipv4: 10.1.0.20
      ipv6: fd01::20
      mac: 0a:58:0a:01:00:14
      mtu: 1400
      port: t.spare
  IP/t/soon:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The addresses are reserved and not in use."
    status:
      ipv4: 10.1.0.21
      ipv6: fd01::21
      mac: 0a:58:0a:01:00:15
      mtu: 1400
      port: t.soon
