rows:
  IP/t/probed-x Logical_Switch_Port:
    in: <Subnet/apart Logical_Switch>
    name: t.probed-x
    addresses:
      - 0a:58:0a:01:00:14 10.1.0.20
    port_security:
      - 0a:58:0a:01:00:14 10.1.0.20
    options:
      iface-id-ver: uid-of-t-probed
      requested-chassis: n1
    external_ids:
      pod: t/probed
  IP/t/exec-x Logical_Switch_Port:
    in: <Subnet/apart Logical_Switch>
    name: t.exec-x
    addresses:
      - 0a:58:0a:01:00:15 10.1.0.21
    port_security:
      - 0a:58:0a:01:00:15 10.1.0.21
    options:
      iface-id-ver: uid-of-t-exec
      requested-chassis: n1
    external_ids:
      pod: t/exec
  IP/t/reached-x Logical_Switch_Port:
    in: <Subnet/attached Logical_Switch>
    name: t.reached-x
    addresses:
      - 0a:58:0a:02:00:14 10.2.0.20
    port_security:
      - 0a:58:0a:02:00:14 10.2.0.20
    options:
      iface-id-ver: uid-of-t-reached
      requested-chassis: n1
    external_ids:
      pod: t/reached
reports:
  IP/t/probed-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True PortUp
    status:
      ipv4: 10.1.0.20
      mac: 0a:58:0a:01:00:14
      mtu: 1400
      node: n1
      uid: uid-of-t-probed
      port: t.probed-x
  IP/t/exec-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True PortUp
    status:
      ipv4: 10.1.0.21
      mac: 0a:58:0a:01:00:15
      mtu: 1400
      node: n1
      uid: uid-of-t-exec
      port: t.exec-x
  IP/t/reached-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True PortUp
    status:
      ipv4: 10.2.0.20
      mac: 0a:58:0a:02:00:14
      mtu: 1400
      node: n1
      uid: uid-of-t-reached
      port: t.reached-x
