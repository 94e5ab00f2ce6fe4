rows:
  IP/finance/pay-x Logical_Switch_Port:
    in: <Subnet/pods Logical_Switch>
    name: finance.pay-x
    addresses:
      - 0a:58:0a:01:00:0a 10.1.0.10 fd01::10
    port_security:
      - 0a:58:0a:01:00:0a 10.1.0.10 fd01::10
    options:
      iface-id-ver: u1
      requested-chassis: n1
    external_ids:
      pod: finance/pay
  IP/finance/pay-x Address_Set:
    name: <IP/finance/pay-x Address_Set>
    addresses:
      - 203.0.113.0/24
  IP/finance/pay-x NAT:
    in: <Gateway/edge Logical_Router>
    type: snat
    external_ip: 192.0.2.101
    logical_ip: 10.1.0.10
    allowed_ext_ips: <IP/finance/pay-x Address_Set>
reports:
  IP/subnetes-system/edge-1:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: In use by gateways.subnetes.io edge."
    status:
      ipv4: 192.0.2.100
      mac: 0a:58:c0:00:02:64
      mtu: 1400
      port: gateway/edge/external
  IP/subnetes-system/edge-2:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: In use by gateways.subnetes.io edge."
    status:
      ipv4: 192.0.2.101
      mac: 0a:58:c0:00:02:65
      mtu: 1400
      port: gateway/edge/external
  IP/subnetes-system/edge-3:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: In use by gateways.subnetes.io edge."
    status:
      ipv6: fd02::100
      mac: 0a:59:2c:d1:50:ee
      mtu: 1400
      port: gateway/edge/external
  IP/subnetes-system/old-1:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: In use by gateways.subnetes.io old."
    status:
      ipv4: 198.51.100.100
      mac: 0a:58:c6:33:64:64
      mtu: 1400
      port: gateway/old/external
  IP/finance/pay-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod pay yet. See kubectl -n finance describe pod pay"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod pay yet. See kubectl -n finance describe pod pay"
    status:
      ipv4: 10.1.0.10
      ipv6: fd01::10
      mac: 0a:58:0a:01:00:0a
      mtu: 1400
      node: n1
      uid: u1
      port: finance.pay-x
      egresses:
        - bank
