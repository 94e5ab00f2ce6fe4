rows:
  IP/t/p-x Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.p-x
    addresses:
      - 0a:58:0a:01:00:15 10.1.0.40 fd01::40
    port_security:
      - 0a:58:0a:01:00:15 10.1.0.40 fd01::40
    options:
      iface-id-ver: p-uid
      requested-chassis: n1
    dhcpv4_options: <Subnet/web DHCP_Options 1>
    dhcpv6_options: <Subnet/web DHCP_Options 2>
    external_ids:
      pod: t/p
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
    Accepted: "False AddressTaken: Address 10.1.0.20 is held by ips.subnetes.io t/first. Choose another address, or delete that IP. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressTaken: Address 10.1.0.20 is held by ips.subnetes.io t/first. Choose another address, or delete that IP. To change spec.addresses, recreate this IP."
    Stalled: "True AddressTaken: Address 10.1.0.20 is held by ips.subnetes.io t/first. Choose another address, or delete that IP. To change spec.addresses, recreate this IP."
    status:
      port: t.second
  IP/t/p-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True PortUp
    status:
      ipv4: 10.1.0.40
      ipv6: fd01::40
      mac: 0a:58:0a:01:00:15
      mtu: 1400
      node: n1
      uid: p-uid
      port: t.p-x
  IP/t/older-but-late:
    Accepted: "False AddressTaken: Address 10.1.0.40 is held by ips.subnetes.io t/p-x (pod p). Choose another address, or delete that IP. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressTaken: Address 10.1.0.40 is held by ips.subnetes.io t/p-x (pod p). Choose another address, or delete that IP. To change spec.addresses, recreate this IP."
    Stalled: "True AddressTaken: Address 10.1.0.40 is held by ips.subnetes.io t/p-x (pod p). Choose another address, or delete that IP. To change spec.addresses, recreate this IP."
    status:
      port: t.older-but-late
