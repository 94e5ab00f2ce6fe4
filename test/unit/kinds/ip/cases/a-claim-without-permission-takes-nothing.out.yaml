rows: {}
reports:
  IP/stranger/mine:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotPermitted: Subnet web does not permit namespace stranger (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotPermitted: Subnet web does not permit namespace stranger (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    Stalled: "True RefNotPermitted: Subnet web does not permit namespace stranger (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace. To change spec.subnet, recreate this IP."
    status:
      port: stranger.mine
  IP/t/rightful:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The addresses are reserved and not in use."
    status:
      ipv4: 10.1.0.20
      mac: 0a:58:0a:01:00:14
      mtu: 1400
      port: t.rightful
