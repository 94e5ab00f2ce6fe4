rows:
  IP/t/p-yy Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.p-yy
    addresses:
      - 0a:58:0a:01:00:1c 10.1.0.11 fd01::11
    port_security:
      - 0a:58:0a:01:00:1c 10.1.0.11 fd01::11
    options:
      iface-id-ver: second-life
      requested-chassis: n1
    dhcpv4_options: <Subnet/web DHCP_Options 1>
    dhcpv6_options: <Subnet/web DHCP_Options 2>
    external_ids:
      pod: t/p
reports:
  IP/t/p-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False PortDown: Pod p is gone. The address is released when its port on node n1 is down. If the node is lost for good, ask the cluster's admin to give it the taint node.kubernetes.io/out-of-service=:NoExecute."
    Reconciling: "True PortDown: Pod p is gone. The address is released when its port on node n1 is down. If the node is lost for good, ask the cluster's admin to give it the taint node.kubernetes.io/out-of-service=:NoExecute."
    status:
      ipv4: 10.1.0.10
      ipv6: fd01::10
      mac: 0a:58:0a:01:00:15
      mtu: 1400
      node: n1
      uid: p-uid
      port: t.p-x
  IP/t/p-yy:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False WaitingForPort: Node n1 has not connected pod p yet. See kubectl -n t describe pod p"
    Reconciling: "True WaitingForPort: Node n1 has not connected pod p yet. See kubectl -n t describe pod p"
    status:
      ipv4: 10.1.0.11
      ipv6: fd01::11
      mac: 0a:58:0a:01:00:1c
      mtu: 1400
      node: n1
      uid: second-life
      port: t.p-yy
