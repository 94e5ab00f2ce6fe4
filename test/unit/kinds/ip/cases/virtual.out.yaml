rows:
  IP/t/db Logical_Switch_Port 1:
    in: <Subnet/web Logical_Switch>
    name: t.db
    type: virtual
    addresses:
      - 0a:58:0a:01:00:64 10.1.0.100 fd01::100
    options:
      virtual-ip: 10.1.0.100
      virtual-parents: t.a-x,t.b-x
  IP/t/db Logical_Switch_Port 2:
    in: <Subnet/web Logical_Switch>
    name: t.db/ipv6
    type: virtual
    addresses: []
    options:
      virtual-ip: fd01::100
      virtual-parents: t.a-x,t.b-x
  IP/t/db ACL 1:
    in: <Subnet/web Logical_Switch>
    tier: 1
    priority: 2004
    direction: from-lport
    match: inport == {"t.a-x", "t.b-x"} && ip.proto == 112 && eth.dst == {0a:58:0a:01:00:0a, 0a:58:0a:01:00:0b, 01:00:5e:00:00:12, 33:33:00:00:00:12}
    action: allow-stateless
    options:
      apply-after-lb: "true"
  IP/t/db ACL 2:
    in: <Subnet/web Logical_Switch>
    tier: 1
    priority: 2004
    direction: to-lport
    match: outport == {"t.a-x", "t.b-x"} && ip.proto == 112 && eth.src == {0a:58:0a:01:00:0a, 0a:58:0a:01:00:0b}
    action: allow-stateless
  IP/t/db ACL 3:
    in: <Subnet/web Logical_Switch>
    tier: 1
    priority: 2003
    direction: to-lport
    match: outport == {"t.a-x", "t.b-x"} && ip.proto == 112
    action: drop
  IP/t/a-x Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.a-x
    addresses:
      - 0a:58:0a:01:00:0a 10.1.0.10 fd01::10
    port_security:
      - 0a:58:0a:01:00:0a 10.1.0.10 fd01::10 10.1.0.100 fd01::100
    options:
      iface-id-ver: a-uid
      requested-chassis: n1
    external_ids:
      pod: t/a
  IP/t/b-x Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.b-x
    addresses:
      - 0a:58:0a:01:00:0b 10.1.0.11 fd01::11
    port_security:
      - 0a:58:0a:01:00:0b 10.1.0.11 fd01::11 10.1.0.100 fd01::100
    options:
      iface-id-ver: b-uid
      requested-chassis: n1
    external_ids:
      pod: t/b
  IP/t/c-x Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.c-x
    addresses:
      - 0a:58:0a:01:00:0c 10.1.0.12 fd01::12
    port_security:
      - 0a:58:0a:01:00:0c 10.1.0.12 fd01::12
    options:
      iface-id-ver: c-uid
      requested-chassis: n1
    external_ids:
      pod: t/c
  IP/u/d-x Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: u.d-x
    addresses:
      - 0a:58:0a:01:00:0d 10.1.0.13 fd01::13
    port_security:
      - 0a:58:0a:01:00:0d 10.1.0.13 fd01::13
    options:
      iface-id-ver: d-uid
      requested-chassis: n1
    external_ids:
      pod: u/d
reports:
  IP/t/db:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: Held by pod b on node n1."
    status:
      ipv4: 10.1.0.100
      ipv6: fd01::100
      mac: 0a:58:0a:01:00:64
      mtu: 1400
      port: t.db
      holders:
        - address: 10.1.0.100
          pod: b
          node: n1
      interface: eth0
  IP/u/db:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotPermitted: Subnet web does not permit virtual IPs in namespace u. Ask the network admin to select the namespace in spec.virtualIPs.namespaceSelector of the Subnet."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotPermitted: Subnet web does not permit virtual IPs in namespace u. Ask the network admin to select the namespace in spec.virtualIPs.namespaceSelector of the Subnet."
    Stalled: "True RefNotPermitted: Subnet web does not permit virtual IPs in namespace u. Ask the network admin to select the namespace in spec.virtualIPs.namespaceSelector of the Subnet."
    status:
      port: u.db
      interface: eth0
  IP/t/a-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod a yet. See kubectl -n t describe pod a"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod a yet. See kubectl -n t describe pod a"
    status:
      ipv4: 10.1.0.10
      ipv6: fd01::10
      mac: 0a:58:0a:01:00:0a
      mtu: 1400
      node: n1
      uid: a-uid
      port: t.a-x
  IP/t/b-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod b yet. See kubectl -n t describe pod b"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod b yet. See kubectl -n t describe pod b"
    status:
      ipv4: 10.1.0.11
      ipv6: fd01::11
      mac: 0a:58:0a:01:00:0b
      mtu: 1400
      node: n1
      uid: b-uid
      port: t.b-x
  IP/t/c-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod c yet. See kubectl -n t describe pod c"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod c yet. See kubectl -n t describe pod c"
    status:
      ipv4: 10.1.0.12
      ipv6: fd01::12
      mac: 0a:58:0a:01:00:0c
      mtu: 1400
      node: n1
      uid: c-uid
      port: t.c-x
  IP/u/d-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod d yet. See kubectl -n u describe pod d"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod d yet. See kubectl -n u describe pod d"
    status:
      ipv4: 10.1.0.13
      ipv6: fd01::13
      mac: 0a:58:0a:01:00:0d
      mtu: 1400
      node: n1
      uid: d-uid
      port: u.d-x
