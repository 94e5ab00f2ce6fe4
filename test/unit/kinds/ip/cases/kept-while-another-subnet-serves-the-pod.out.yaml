rows:
  IP/t/db-0 Logical_Switch_Port:
    in: <Subnet/a Logical_Switch>
    name: t.db-0
    addresses:
      - 0a:58:0a:01:00:1e 10.1.0.30
    port_security:
      - 0a:58:0a:01:00:1e 10.1.0.30
    options:
      iface-id-ver: db-0-uid
      requested-chassis: n1
    external_ids:
      pod: t/db-0
  IP/t/db-1 Logical_Switch_Port:
    in: <Subnet/a Logical_Switch>
    name: t.db-1
    addresses:
      - 0a:58:0a:01:00:1f 10.1.0.31
    port_security:
      - 0a:58:0a:01:00:1f 10.1.0.31
    options:
      iface-id-ver: db-1-uid
      requested-chassis: n1
    external_ids:
      pod: t/db-1
reports:
  IP/t/db-0:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True PortUp: Pod db-0 keeps its address in Subnet a, but Subnet b serves it now. To move it, delete this IP and then the pod: kubectl -n t delete --wait=false ips/db-0 && kubectl -n t delete pod db-0"
    status:
      ipv4: 10.1.0.30
      mac: 0a:58:0a:01:00:1e
      mtu: 1400
      node: n1
      uid: db-0-uid
      port: t.db-0
  IP/t/db-1:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True PortUp
    status:
      ipv4: 10.1.0.31
      mac: 0a:58:0a:01:00:1f
      mtu: 1400
      node: n1
      uid: db-1-uid
      port: t.db-1
