rows: {}
reports:
  IP/t/selected:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The addresses are reserved and not in use."
    status:
      ipv4: 10.1.0.100
      mac: 0a:58:0a:01:00:64
      mtu: 1400
      port: t.selected
  IP/t/reserved:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The addresses are reserved and not in use."
    status:
      ipv4: 10.1.0.101
      mac: 0a:58:0a:01:00:65
      mtu: 1400
      port: t.reserved
  IP/t/other-pod:
    Accepted: "False AddressReserved: Address 10.1.0.102 belongs to pool batch of Subnet web, which does not select pod t/web-0. Choose an address outside of spec.pools, or ask the network admin to change the pool's selectors. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressReserved: Address 10.1.0.102 belongs to pool batch of Subnet web, which does not select pod t/web-0. Choose an address outside of spec.pools, or ask the network admin to change the pool's selectors. To change spec.addresses, recreate this IP."
    Stalled: "True AddressReserved: Address 10.1.0.102 belongs to pool batch of Subnet web, which does not select pod t/web-0. Choose an address outside of spec.pools, or ask the network admin to change the pool's selectors. To change spec.addresses, recreate this IP."
    status:
      port: t.other-pod
  IP/u/other-namespace:
    Accepted: "False AddressReserved: Address 10.1.0.103 belongs to pool batch of Subnet web, which does not select namespace u. Choose an address outside of spec.pools, or ask the network admin to change the pool's selectors. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressReserved: Address 10.1.0.103 belongs to pool batch of Subnet web, which does not select namespace u. Choose an address outside of spec.pools, or ask the network admin to change the pool's selectors. To change spec.addresses, recreate this IP."
    Stalled: "True AddressReserved: Address 10.1.0.103 belongs to pool batch of Subnet web, which does not select namespace u. Choose an address outside of spec.pools, or ask the network admin to change the pool's selectors. To change spec.addresses, recreate this IP."
    status:
      port: u.other-namespace
  IP/u/was-there-before:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The addresses are reserved and not in use."
    status:
      ipv4: 10.1.0.104
      mac: 0a:58:0a:01:00:68
      mtu: 1400
      port: u.was-there-before
