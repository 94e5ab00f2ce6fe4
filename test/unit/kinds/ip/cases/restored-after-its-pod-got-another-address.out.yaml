rows:
  IP/t/new Logical_Switch_Port:
    in: <Subnet/a Logical_Switch>
    name: t.new
    addresses:
      - 0a:58:0a:01:00:1e 10.1.0.30
    port_security:
      - 0a:58:0a:01:00:1e 10.1.0.30
    options:
      iface-id-ver: db-0-uid
      requested-chassis: n1
    external_ids:
      pod: t/db-0
reports:
  IP/t/new:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True PortUp
    status:
      ipv4: 10.1.0.30
      mac: 0a:58:0a:01:00:1e
      mtu: 1400
      node: n1
      uid: db-0-uid
      port: t.new
  IP/t/restored:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False PodHasOtherAddress: Pod db-0 runs with 10.1.0.30 already. Delete the pod to move it to this address."
    Stalled: "True PodHasOtherAddress: Pod db-0 runs with 10.1.0.30 already. Delete the pod to move it to this address."
    status:
      ipv4: 10.1.0.31
      mac: 0a:58:0a:01:00:1f
      mtu: 1400
      port: t.restored
