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
      mac: 0a:00:00:00:00:20
      mtu: 1400
      port: t.first
  IP/t/second:
    Accepted: "False MACTaken: MAC 0a:00:00:00:00:20 is held by ips.subnetes.io t/first. Choose another one, or remove spec.mac. To change spec.mac, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False MACTaken: MAC 0a:00:00:00:00:20 is held by ips.subnetes.io t/first. Choose another one, or remove spec.mac. To change spec.mac, recreate this IP."
    Stalled: "True MACTaken: MAC 0a:00:00:00:00:20 is held by ips.subnetes.io t/first. Choose another one, or remove spec.mac. To change spec.mac, recreate this IP."
    status:
      port: t.second
  IP/t/router:
    Accepted: "False MACTaken: MAC 0a:58:0a:01:00:01 belongs to the router of Subnet web. Choose another one, or remove spec.mac. To change spec.mac, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False MACTaken: MAC 0a:58:0a:01:00:01 belongs to the router of Subnet web. Choose another one, or remove spec.mac. To change spec.mac, recreate this IP."
    Stalled: "True MACTaken: MAC 0a:58:0a:01:00:01 belongs to the router of Subnet web. Choose another one, or remove spec.mac. To change spec.mac, recreate this IP."
    status:
      port: t.router
