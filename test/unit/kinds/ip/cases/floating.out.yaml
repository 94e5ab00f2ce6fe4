rows:
  IP/t/db-x Logical_Switch_Port:
    in: <Subnet/red Logical_Switch>
    name: t.db-x
    addresses:
      - 0a:58:0a:01:00:05 10.1.0.5 fd00:1::5
    port_security:
      - 0a:58:0a:01:00:05 10.1.0.5 fd00:1::5
    options:
      iface-id-ver: uid-of-t-db
      requested-chassis: n1
    external_ids:
      pod: t/db
  IP/t/leads Load_Balancer:
    name: floating/t/leads
    vips:
      192.0.2.150: 10.1.0.5
      fd02::150: fd00:1::5
    options:
      ct_flush: "true"
      hairpin_snat_ip: 169.254.169.5 fd69::5
  IP/t/leads NAT 1:
    in: <Gateway/edge Logical_Router>
    type: dnat_and_snat
    external_ip: 192.0.2.150
    logical_ip: 10.1.0.5
    match: ip4
    priority: 4000
  IP/t/leads NAT 2:
    in: <Gateway/edge Logical_Router>
    type: dnat_and_snat
    external_ip: fd02::150
    logical_ip: fd00:1::5
    match: ip6
    priority: 4000
  IP/t/closed-x Logical_Switch_Port:
    in: <Subnet/closed Logical_Switch>
    name: t.closed-x
    addresses:
      - 0a:58:0a:02:00:05 10.2.0.5
    port_security:
      - 0a:58:0a:02:00:05 10.2.0.5
    options:
      iface-id-ver: uid-of-t-closed
      requested-chassis: n1
    external_ids:
      pod: t/closed
  IP/t/blue-x Logical_Switch_Port:
    in: <Subnet/blue Logical_Switch>
    name: t.blue-x
    addresses:
      - 0a:58:0a:01:00:05 10.1.0.5
    port_security:
      - 0a:58:0a:01:00:05 10.1.0.5
    options:
      iface-id-ver: uid-of-t-blue
      requested-chassis: n1
    external_ids:
      pod: t/blue
  IP/t/four-x Logical_Switch_Port:
    in: <Subnet/four Logical_Switch>
    name: t.four-x
    addresses:
      - 0a:58:0a:04:00:05 10.4.0.5
    port_security:
      - 0a:58:0a:04:00:05 10.4.0.5
    options:
      iface-id-ver: uid-of-t-four
      requested-chassis: n1
    external_ids:
      pod: t/four
  IP/t/for-a-pod-without-ipv6 Load_Balancer:
    name: floating/t/for-a-pod-without-ipv6
    vips:
      192.0.2.158: 10.4.0.5
    options:
      ct_flush: "true"
      hairpin_snat_ip: 169.254.169.5 fd69::5
  IP/t/for-a-pod-without-ipv6 NAT:
    in: <Gateway/edge Logical_Router>
    type: dnat_and_snat
    external_ip: 192.0.2.158
    logical_ip: 10.4.0.5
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
  IP/subnetes-system/gateway-edge-v6:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: In use by gateways.subnetes.io edge."
    status:
      ipv6: fd02::100
      mac: 0a:59:2c:d1:50:ee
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
      ipv6: fd00:1::5
      mac: 0a:58:0a:01:00:05
      mtu: 1400
      node: n1
      uid: uid-of-t-db
      port: t.db-x
      gateway: edge
  IP/t/leads:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False GatewayNotReady: No node carries Gateway edge, which translates this address. Ask the network admin to check it."
    Reconciling: "True GatewayNotReady: No node carries Gateway edge, which translates this address. Ask the network admin to check it."
    status:
      ipv4: 192.0.2.150
      ipv6: fd02::150
      gateway: edge
      vpc: red
      translatedTo:
        - 10.1.0.5
        - fd00:1::5
  IP/t/too-many:
    Accepted: "False TargetTaken: Pod db has floating address ips.subnetes.io t/leads for eth0 already. Delete one of the two, or change the target of this one."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False TargetTaken: Pod db has floating address ips.subnetes.io t/leads for eth0 already. Delete one of the two, or change the target of this one."
    Stalled: "True TargetTaken: Pod db has floating address ips.subnetes.io t/leads for eth0 already. Delete one of the two, or change the target of this one."
    status: {}
  IP/t/reserved-for-nobody:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The address is reserved. Set spec.target to use it."
    status:
      ipv4: 192.0.2.152
      ipv6: fd02::152
  IP/t/reserved-for-a-pod-to-come:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The address is reserved for Pod none, which does not run."
    status:
      ipv4: 192.0.2.153
      ipv6: fd02::153
  IP/t/closed-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod closed yet. See kubectl -n t describe pod closed"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod closed yet. See kubectl -n t describe pod closed"
    status:
      ipv4: 10.2.0.5
      mac: 0a:58:0a:02:00:05
      mtu: 1400
      node: n1
      uid: uid-of-t-closed
      port: t.closed-x
  IP/t/into-a-closed-subnet:
    Accepted: True Accepted
    ResolvedRefs: "False EgressNone: Pod closed is in Subnet closed, which has egress.mode None and so admits no floating address. Choose another target, or ask the network admin for another mode."
    Programmed: True Programmed
    Ready: "False EgressNone: Pod closed is in Subnet closed, which has egress.mode None and so admits no floating address. Choose another target, or ask the network admin for another mode."
    Stalled: "True EgressNone: Pod closed is in Subnet closed, which has egress.mode None and so admits no floating address. Choose another target, or ask the network admin for another mode."
    status:
      ipv4: 192.0.2.154
      ipv6: fd02::154
  IP/t/blue-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod blue yet. See kubectl -n t describe pod blue"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod blue yet. See kubectl -n t describe pod blue"
    status:
      ipv4: 10.1.0.5
      mac: 0a:58:0a:01:00:05
      mtu: 1400
      node: n1
      uid: uid-of-t-blue
      port: t.blue-x
  IP/t/without-a-gateway:
    Accepted: True Accepted
    ResolvedRefs: "False NoGateway: Pod blue is in Vpc blue, which has no accepted Gateway on Subnet campus. Ask the network admin to create one."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False NoGateway: Pod blue is in Vpc blue, which has no accepted Gateway on Subnet campus. Ask the network admin to create one."
    Stalled: "True NoGateway: Pod blue is in Vpc blue, which has no accepted Gateway on Subnet campus. Ask the network admin to create one."
    status:
      ipv4: 192.0.2.155
      ipv6: fd02::155
  IP/t/for-a-pod-with-host-network:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: Pod host has the addresses of its node (hostNetwork: true), so it can't have a floating address. Choose another target."
    status:
      ipv4: 192.0.2.156
      ipv6: fd02::156
  IP/t/for-a-missing-interface:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: Pod db has no interface net1. Create an IP for another interface, or choose another target."
    status:
      ipv4: 192.0.2.157
      ipv6: fd02::157
  IP/t/four-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod four yet. See kubectl -n t describe pod four"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod four yet. See kubectl -n t describe pod four"
    status:
      ipv4: 10.4.0.5
      mac: 0a:58:0a:04:00:05
      mtu: 1400
      node: n1
      uid: uid-of-t-four
      port: t.four-x
      gateway: edge
  IP/t/for-a-pod-without-ipv6:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False GatewayNotReady: No node carries Gateway edge, which translates this address. Ask the network admin to check it."
    Reconciling: "True GatewayNotReady: No node carries Gateway edge, which translates this address. Ask the network admin to check it."
    status:
      ipv4: 192.0.2.158
      ipv6: fd02::158
      gateway: edge
      vpc: red
      translatedTo:
        - 10.4.0.5
  IP/t/not-in-an-external-subnet:
    Accepted: True Accepted
    ResolvedRefs: "False NotExternal: Subnet red is not of type External, so it has no floating addresses. Recreate this IP in an External Subnet, or without spec.floating."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False NotExternal: Subnet red is not of type External, so it has no floating addresses. Recreate this IP in an External Subnet, or without spec.floating."
    Stalled: "True NotExternal: Subnet red is not of type External, so it has no floating addresses. Recreate this IP in an External Subnet, or without spec.floating."
    status: {}
