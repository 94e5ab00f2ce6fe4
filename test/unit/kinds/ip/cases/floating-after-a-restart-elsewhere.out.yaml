rows:
  IP/t/launcher-1-x Logical_Switch_Port:
    in: <Subnet/red Logical_Switch>
    name: t.launcher-1-x
    addresses:
      - 0a:58:0a:01:00:05 10.1.0.5 fd00:1::5
    port_security:
      - 0a:58:0a:01:00:05 10.1.0.5 fd00:1::5
    options:
      requested-chassis: n1
    external_ids:
      virtual-machine: t/vm
    enabled: false
  IP/t/launcher-2-x Logical_Switch_Port:
    in: <Subnet/red Logical_Switch>
    name: t.launcher-2-x
    addresses:
      - 0a:58:0a:01:00:06 10.1.0.6 fd00:1::6
    port_security:
      - 0a:58:0a:01:00:06 10.1.0.6 fd00:1::6
    options:
      requested-chassis: n2
    external_ids:
      virtual-machine: t/vm
  IP/t/public Load_Balancer:
    name: floating/t/public
    vips:
      192.0.2.150: 10.1.0.6
      fd02::150: fd00:1::6
    options:
      ct_flush: "true"
      hairpin_snat_ip: 169.254.169.5 fd69::5
  IP/t/public NAT 1:
    in: <Gateway/edge Logical_Router>
    type: dnat_and_snat
    external_ip: 192.0.2.150
    logical_ip: 10.1.0.6
    match: ip4
    priority: 4000
  IP/t/public NAT 2:
    in: <Gateway/edge Logical_Router>
    type: dnat_and_snat
    external_ip: fd02::150
    logical_ip: fd00:1::6
    match: ip6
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
  IP/t/launcher-1-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False PortDown: Pod launcher-1 is gone. The address is released when its port on node n1 is down. If the node is lost for good, ask the cluster's admin to give it the taint node.kubernetes.io/out-of-service=:NoExecute."
    Reconciling: "True PortDown: Pod launcher-1 is gone. The address is released when its port on node n1 is down. If the node is lost for good, ask the cluster's admin to give it the taint node.kubernetes.io/out-of-service=:NoExecute."
    status:
      ipv4: 10.1.0.5
      ipv6: fd00:1::5
      mac: 0a:58:0a:01:00:05
      mtu: 1400
      node: n1
      uid: uid-of-t-launcher-1
      pod: launcher-1
      port: t.launcher-1-x
  IP/t/launcher-2-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n2 has not connected pod launcher-2 yet. See kubectl -n t describe pod launcher-2"
    Reconciling: "True WaitingForPort: Node n2 has not connected pod launcher-2 yet. See kubectl -n t describe pod launcher-2"
    status:
      ipv4: 10.1.0.6
      ipv6: fd00:1::6
      mac: 0a:58:0a:01:00:06
      mtu: 1400
      node: n2
      uid: uid-of-t-launcher-2
      pod: launcher-2
      port: t.launcher-2-x
      gateway: edge
  IP/t/public:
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
        - 10.1.0.6
        - fd00:1::6
