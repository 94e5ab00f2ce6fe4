rows: {}
reports:
  IP/t/first:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The addresses are reserved and not in use."
    status:
      ipv4: 10.1.0.20
      ipv6: fd01::20
      mac: 0a:58:0a:01:00:14
      mtu: 1400
      port: t.first
  IP/t/second:
    Accepted: "False TargetTaken: Pod db-0 has ips.subnetes.io t/first for eth0 already. Delete one of the two, or change the target of this one."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False TargetTaken: Pod db-0 has ips.subnetes.io t/first for eth0 already. Delete one of the two, or change the target of this one."
    Stalled: "True TargetTaken: Pod db-0 has ips.subnetes.io t/first for eth0 already. Delete one of the two, or change the target of this one."
    status:
      port: t.second
