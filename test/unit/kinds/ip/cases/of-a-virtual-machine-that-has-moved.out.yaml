rows:
  IP/shop/legacy Logical_Switch_Port:
    in: <Subnet/s1 Logical_Switch>
    name: shop.legacy
    addresses:
      - 0a:58:0a:01:00:09 10.1.0.9
    port_security:
      - 0a:58:0a:01:00:09 10.1.0.9
    options:
      requested-chassis: n2
    external_ids:
      virtual-machine: shop/legacy
  IP/shop/legacy QoS:
    in: <Subnet/s1 Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == "shop.legacy" && ip
    action: {}
    bandwidth:
      burst: 10000
      rate: 20000
reports:
  IP/shop/legacy:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True PortUp
    status:
      ipv4: 10.1.0.9
      mac: 0a:58:0a:01:00:09
      mtu: 1400
      node: n1
      uid: uid-of-shop-launcher-1
      pod: launcher-1
      migration:
        node: n2
        pod: launcher-2
      port: shop.legacy
