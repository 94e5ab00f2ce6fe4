rows:
  IP/t/db-x Logical_Switch_Port:
    in: <Subnet/red Logical_Switch>
    name: t.db-x
    addresses:
      - 0a:58:0a:01:00:05 10.1.0.5
    port_security:
      - 0a:58:0a:01:00:05 10.1.0.5
    options:
      iface-id-ver: uid-of-t-db
      requested-chassis: n1
    external_ids:
      pod: t/db
  IP/t/to-db Load_Balancer:
    name: floating/t/to-db
    vips:
      192.0.2.155: 10.1.0.5
    options:
      ct_flush: "true"
      hairpin_snat_ip: 169.254.169.5 fd69::5
  IP/t/to-db NAT:
    in: <Gateway/edge Logical_Router>
    type: dnat_and_snat
    external_ip: 192.0.2.155
    logical_ip: 10.1.0.5
    match: ip4
    priority: 4000
    logical_port: t.db-x
    external_mac: 0a:58:c0:00:02:9b
  IP/t/far-x Logical_Switch_Port:
    in: <Subnet/red Logical_Switch>
    name: t.far-x
    addresses:
      - 0a:58:0a:01:00:06 10.1.0.6
    port_security:
      - 0a:58:0a:01:00:06 10.1.0.6
    options:
      iface-id-ver: uid-of-t-far
      requested-chassis: n2
    external_ids:
      pod: t/far
  IP/t/to-far Load_Balancer:
    name: floating/t/to-far
    vips:
      192.0.2.156: 10.1.0.6
    options:
      ct_flush: "true"
      hairpin_snat_ip: 169.254.169.5 fd69::5
  IP/t/to-far NAT:
    in: <Gateway/edge Logical_Router>
    type: dnat_and_snat
    external_ip: 192.0.2.156
    logical_ip: 10.1.0.6
    match: ip4
    priority: 4000
  IP/t/web-x Logical_Switch_Port:
    in: <Subnet/red Logical_Switch>
    name: t.web-x
    addresses:
      - 0a:58:0a:01:00:07 10.1.0.7
    port_security:
      - 0a:58:0a:01:00:07 10.1.0.7
    options:
      iface-id-ver: uid-of-t-web
      requested-chassis: n1
    external_ids:
      pod: t/web
  IP/t/to-web Load_Balancer:
    name: floating/t/to-web
    vips:
      192.0.2.157: 10.1.0.7
    options:
      ct_flush: "true"
      hairpin_snat_ip: 169.254.169.5 fd69::5
  IP/t/to-web NAT:
    in: <Gateway/edge Logical_Router>
    type: dnat_and_snat
    external_ip: 192.0.2.157
    logical_ip: 10.1.0.7
    match: ip4
    priority: 4000
reports:
  IP/subnetes-system/gateway-edge-v4:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: In use by gateways.subnetes.io edge."
    status:
      ipv4: 192.0.2.100
      mac: 0a:58:c0:00:02:64
      mtu: 1400
      port: gateway/edge/external
  IP/t/db-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod db yet. See kubectl -n t describe pod db"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod db yet. See kubectl -n t describe pod db"
    status:
      ipv4: 10.1.0.5
      mac: 0a:58:0a:01:00:05
      mtu: 1400
      node: n1
      uid: uid-of-t-db
      port: t.db-x
      gateway: edge
  IP/t/to-db:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reachable: Through Gateway edge, on the pod's node n1."
    status:
      ipv4: 192.0.2.155
      gateway: edge
      vpc: red
      translatedTo:
        - 10.1.0.5
      translatedOn: n1
  IP/t/far-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n2 has not connected pod far yet. See kubectl -n t describe pod far"
    Reconciling: "True WaitingForPort: Node n2 has not connected pod far yet. See kubectl -n t describe pod far"
    status:
      ipv4: 10.1.0.6
      mac: 0a:58:0a:01:00:06
      mtu: 1400
      node: n2
      uid: uid-of-t-far
      port: t.far-x
      gateway: edge
  IP/t/to-far:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reachable: Through Gateway edge."
    status:
      ipv4: 192.0.2.156
      gateway: edge
      vpc: red
      translatedTo:
        - 10.1.0.6
  IP/t/web-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod web yet. See kubectl -n t describe pod web"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod web yet. See kubectl -n t describe pod web"
    status:
      ipv4: 10.1.0.7
      mac: 0a:58:0a:01:00:07
      mtu: 1400
      node: n1
      uid: uid-of-t-web
      port: t.web-x
      gateway: edge
  IP/t/to-web:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reachable: Through Gateway edge."
    status:
      ipv4: 192.0.2.157
      gateway: edge
      vpc: red
      translatedTo:
        - 10.1.0.7
