rows: {}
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
    ResolvedRefs: "False RefNotPermitted: Subnet red does not permit namespace t (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotPermitted: Subnet red does not permit namespace t (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    Stalled: "True RefNotPermitted: Subnet red does not permit namespace t (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    status:
      node: n1
      uid: uid-of-t-launcher-1
      pod: launcher-1
      port: t.launcher-1-x
  IP/t/launcher-2-x:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotPermitted: Subnet red does not permit namespace t (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotPermitted: Subnet red does not permit namespace t (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    Stalled: "True RefNotPermitted: Subnet red does not permit namespace t (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    status:
      node: n2
      uid: uid-of-t-launcher-2
      pod: launcher-2
      port: t.launcher-2-x
  IP/t/public:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Withheld: Not written to the northbound database."
    Reconciling: "True Withheld: Not written to the northbound database."
    status:
      ipv4: 192.0.2.150
      ipv6: fd02::150
