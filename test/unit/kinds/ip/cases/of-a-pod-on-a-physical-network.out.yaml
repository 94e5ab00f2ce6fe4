rows:
  IP/t/p-x Logical_Switch_Port:
    in: <Subnet/office Logical_Switch 2>
    name: t.p-x
    addresses:
      - 0a:58:c0:00:02:0a 192.0.2.10
    port_security:
      - 0a:58:c0:00:02:0a 192.0.2.10
    options:
      iface-id-ver: p-uid
      requested-chassis: n1
    external_ids:
      pod: t/p
reports:
  IP/t/p-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True PortUp
    status:
      ipv4: 192.0.2.10
      mac: 0a:58:c0:00:02:0a
      mtu: 9000
      node: n1
      uid: p-uid
      port: t.p-x
  IP/t/reserved:
    Accepted: "False ForeignAddress: A host on the physical network (MAC aa:29:00:00:00:02) has address 192.0.2.11. Give that host another one, or choose another one here. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False ForeignAddress: A host on the physical network (MAC aa:29:00:00:00:02) has address 192.0.2.11. Give that host another one, or choose another one here. To change spec.addresses, recreate this IP."
    Stalled: "True ForeignAddress: A host on the physical network (MAC aa:29:00:00:00:02) has address 192.0.2.11. Give that host another one, or choose another one here. To change spec.addresses, recreate this IP."
    status:
      port: t.reserved
