rows:
  IP/t/p-x Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.p-x
    addresses:
      - 0a:58:0a:01:00:0a 10.1.0.10
    port_security:
      - 0a:58:0a:01:00:0a 10.1.0.10
    options:
      iface-id-ver: p-uid
      requested-chassis: n1
    external_ids:
      pod: t/p
  IP/t/p-y Logical_Switch_Port:
    in: <Subnet/storage Logical_Switch>
    name: t.p-y
    addresses:
      - 0a:58:0a:01:00:0a 10.1.0.10
    port_security:
      - 0a:58:0a:01:00:0a 10.1.0.10
    options:
      iface-id-ver: p-uid
      requested-chassis: n1
    external_ids:
      interface: net1
      pod: t/p
  IP/t/p-z Logical_Switch_Port:
    in: <Subnet/closed Logical_Switch>
    name: t.p-z
    addresses:
      - 0a:58:0a:02:00:0a 10.2.0.10
    port_security:
      - 0a:58:0a:02:00:0a 10.2.0.10
    options:
      iface-id-ver: p-uid
      requested-chassis: n1
    external_ids:
      interface: net2
      pod: t/p
reports:
  IP/t/p-x:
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
      port: t.p-x
  IP/t/p-y:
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
      port: t.p-y
  IP/t/p-z:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod p yet. See kubectl -n t describe pod p"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod p yet. See kubectl -n t describe pod p"
    status:
      ipv4: 10.2.0.10
      mac: 0a:58:0a:02:00:0a
      mtu: 1400
      node: n1
      uid: p-uid
      port: t.p-z
  IP/t/p-new:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotPermitted: Subnet closed does not permit namespace t (spec.allowedNamespaces.from: None). Use another Subnet, or ask the network admin to permit the namespace."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotPermitted: Subnet closed does not permit namespace t (spec.allowedNamespaces.from: None). Use another Subnet, or ask the network admin to permit the namespace."
    Stalled: "True RefNotPermitted: Subnet closed does not permit namespace t (spec.allowedNamespaces.from: None). Use another Subnet, or ask the network admin to permit the namespace."
    status:
      node: n1
      uid: p-uid
      port: t.p-new
