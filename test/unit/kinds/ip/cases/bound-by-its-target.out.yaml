rows:
  IP/t/db-0 Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.db-0
    addresses:
      - 0a:58:0a:01:00:1e 10.1.0.30 fd01::30
    port_security:
      - 0a:58:0a:01:00:1e 10.1.0.30 fd01::30
    options:
      iface-id-ver: db-0-uid
      requested-chassis: n1
    dhcpv4_options: <Subnet/web DHCP_Options 1>
    dhcpv6_options: <Subnet/web DHCP_Options 2>
    external_ids:
      pod: t/db-0
reports:
  IP/t/db-0:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod db-0 yet. See kubectl -n t describe pod db-0"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod db-0 yet. See kubectl -n t describe pod db-0"
    status:
      ipv4: 10.1.0.30
      ipv6: fd01::30
      mac: 0a:58:0a:01:00:1e
      mtu: 1400
      node: n1
      uid: db-0-uid
      port: t.db-0
