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
  IP/t/q-x Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.q-x
    addresses:
      - 0a:58:0a:01:00:0b 10.1.0.11
    port_security:
      - 0a:58:0a:01:00:0b 10.1.0.11
    options:
      iface-id-ver: q-uid
      requested-chassis: n1
    external_ids:
      pod: t/q
  IP/t/vm Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.vm
    addresses:
      - 0a:58:0a:01:00:14 10.1.0.20
    port_security:
      - 0a:58:0a:01:00:14 10.1.0.20
    options: {}
    external_ids:
      virtual-machine: t/vm
  IP/t/vm QoS 1:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == "t.vm" && ip
    action: {}
    bandwidth:
      burst: 25000
      rate: 50000
  IP/t/vm QoS 2:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == "t.vm" && ip
    action: {}
    bandwidth:
      burst: 2000
      rate: 40000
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
  IP/t/q-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod q yet. See kubectl -n t describe pod q"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod q yet. See kubectl -n t describe pod q"
    status:
      ipv4: 10.1.0.11
      mac: 0a:58:0a:01:00:0b
      mtu: 1400
      node: n1
      uid: q-uid
      port: t.q-x
  IP/t/vm:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The addresses are reserved and not in use."
    status:
      ipv4: 10.1.0.20
      mac: 0a:58:0a:01:00:14
      mtu: 1400
      port: t.vm
