rows:
  IP/t/p Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.p
    addresses:
      - 0a:58:0a:01:00:0a 10.1.0.10
    port_security:
      - 0a:58:0a:01:00:0a 10.1.0.10 10.1.0.100
    options:
      iface-id-ver: p-uid
      requested-chassis: n1
    external_ids:
      pod: t/p
  IP/t/vip Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.vip
    type: virtual
    addresses:
      - 0a:58:0a:01:00:64 10.1.0.100
    options:
      virtual-ip: 10.1.0.100
      virtual-parents: t.p
  IP/t/vip ACL 1:
    in: <Subnet/web Logical_Switch>
    tier: 1
    priority: 2004
    direction: from-lport
    match: inport == {"t.p"} && ip.proto == 112 && eth.dst == {0a:58:0a:01:00:0a, 01:00:5e:00:00:12, 33:33:00:00:00:12}
    action: allow-stateless
    options:
      apply-after-lb: "true"
  IP/t/vip ACL 2:
    in: <Subnet/web Logical_Switch>
    tier: 1
    priority: 2004
    direction: to-lport
    match: outport == {"t.p"} && ip.proto == 112 && eth.src == {0a:58:0a:01:00:0a}
    action: allow-stateless
  IP/t/vip ACL 3:
    in: <Subnet/web Logical_Switch>
    tier: 1
    priority: 2003
    direction: to-lport
    match: outport == {"t.p"} && ip.proto == 112
    action: drop
  IP/t/public Load_Balancer:
    name: floating/t/public
    vips:
      192.0.2.50: 10.1.0.100
    options:
      ct_flush: "true"
      hairpin_snat_ip: 169.254.169.5 fd69::5
  IP/t/public NAT:
    in: <Gateway/out Logical_Router>
    type: dnat_and_snat
    external_ip: 192.0.2.50
    logical_ip: 10.1.0.100
    match: ip4
    priority: 4000
  IP/t/public QoS 1:
    in: <Subnet/ext Logical_Switch>
    direction: from-lport
    priority: 100
    match: ip4.dst == 192.0.2.50
    bandwidth:
      burst: 10000
      rate: 20000
  IP/t/public QoS 2:
    in: <Subnet/ext Logical_Switch>
    direction: to-lport
    priority: 100
    match: ip4.src == 192.0.2.50
    bandwidth:
      burst: 5000
      rate: 10000
reports:
  IP/subnetes-system/gateway-out:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: In use by gateways.subnetes.io out."
    status:
      ipv4: 192.0.2.100
      mac: 0a:58:c0:00:02:64
      mtu: 1400
      port: gateway/out/external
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
  IP/t/vip:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: No selected pod has announced the addresses yet, by gratuitous ARP or neighbour advertisement."
    status:
      ipv4: 10.1.0.100
      mac: 0a:58:0a:01:00:64
      mtu: 1400
      port: t.vip
      interface: eth0
  IP/t/public:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reachable: Through Gateway out."
    status:
      ipv4: 192.0.2.50
      gateway: out
      vpc: a
      translatedTo:
        - 10.1.0.100
