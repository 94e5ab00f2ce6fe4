rows:
  IP/t/p Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.p
    addresses:
      - 0a:58:0a:01:00:0a 10.1.0.10
    port_security:
      - 0a:58:0a:01:00:0a 10.1.0.10 10.1.1.0/24 10.1.2.0/23
    options:
      iface-id-ver: p-uid
      requested-chassis: n1
    external_ids:
      pod: t/p
reports:
  IP/t/p:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod p yet. See kubectl -n t describe pod p"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod p yet. See kubectl -n t describe pod p"
    status:
      ipv4: 10.1.0.10
      mac: 0a:58:0a:01:00:0a
      mtu: 1400
      node: n1
      uid: p-uid
      port: t.p
