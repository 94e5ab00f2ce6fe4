rows:
  IP/t/p-net1 Logical_Switch_Port:
    in: <Subnet/plain Logical_Switch>
    name: t.p-net1
    addresses:
      - 0e:00:00:00:00:01
    port_security:
      - 0e:00:00:00:00:01
    options:
      iface-id-ver: p-uid
      requested-chassis: n1
    external_ids:
      interface: net1
      pod: t/p
reports:
  IP/t/p-net1:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod p yet. See kubectl -n t describe pod p"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod p yet. See kubectl -n t describe pod p"
    status:
      mac: 0e:00:00:00:00:01
      mtu: 1400
      node: n1
      uid: p-uid
      port: t.p-net1
  IP/t/same-mac:
    Accepted: "False MACTaken: MAC 0e:00:00:00:00:01 is held by ips.subnetes.io t/p-net1 (pod p). Choose another one. To change spec.mac, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False MACTaken: MAC 0e:00:00:00:00:01 is held by ips.subnetes.io t/p-net1 (pod p). Choose another one. To change spec.mac, recreate this IP."
    Stalled: "True MACTaken: MAC 0e:00:00:00:00:01 is held by ips.subnetes.io t/p-net1 (pod p). Choose another one. To change spec.mac, recreate this IP."
    status:
      port: t.same-mac
  IP/t/address:
    Accepted: "False Invalid: Subnet plain is Unmanaged, so an IP there only fixes the MAC of an additional interface. Recreate this IP with spec.mac and spec.interface, and without spec.addresses."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Invalid: Subnet plain is Unmanaged, so an IP there only fixes the MAC of an additional interface. Recreate this IP with spec.mac and spec.interface, and without spec.addresses."
    Stalled: "True Invalid: Subnet plain is Unmanaged, so an IP there only fixes the MAC of an additional interface. Recreate this IP with spec.mac and spec.interface, and without spec.addresses."
    status:
      port: t.address
