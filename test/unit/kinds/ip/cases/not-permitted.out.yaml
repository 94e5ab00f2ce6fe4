rows:
  IP/t/p-x Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.p-x
    addresses:
      - 0a:58:0a:01:00:15 10.1.0.6
    port_security:
      - 0a:58:0a:01:00:15 10.1.0.6
    options:
      iface-id-ver: p-uid
      requested-chassis: n1
    external_ids:
      pod: t/p
reports:
  IP/t/spare:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotPermitted: Subnet web does not permit namespace t (spec.allowedNamespaces.from: None). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotPermitted: Subnet web does not permit namespace t (spec.allowedNamespaces.from: None). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    Stalled: "True RefNotPermitted: Subnet web does not permit namespace t (spec.allowedNamespaces.from: None). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    status:
      port: t.spare
  IP/t/p-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod p yet. See kubectl -n t describe pod p"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod p yet. See kubectl -n t describe pod p"
    status:
      ipv4: 10.1.0.6
      mac: 0a:58:0a:01:00:15
      mtu: 1400
      node: n1
      uid: p-uid
      port: t.p-x
