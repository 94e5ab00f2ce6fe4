rows:
  Subnet/nowhere Logical_Switch:
    name: subnet/nowhere
  Subnet/nowhere Logical_Switch_Port:
    in: <Subnet/nowhere Logical_Switch>
    name: subnet/nowhere/physical
    type: localnet
    addresses:
      - unknown
    options:
      network_name: down
  Subnet/somewhere Logical_Switch:
    name: subnet/somewhere
  Subnet/somewhere Logical_Switch_Port:
    in: <Subnet/somewhere Logical_Switch>
    name: subnet/somewhere/physical
    type: localnet
    addresses:
      - unknown
    options:
      network_name: on-one-node
    tag: 100
    tag_request: 100
reports:
  Subnet/nowhere:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False ProviderNetworkDown: No node is connected to ProviderNetwork down. See kubectl describe vprov down"
    Reconciling: "True ProviderNetworkDown: No node is connected to ProviderNetwork down. See kubectl describe vprov down"
    status:
      logicalSwitch: subnet/nowhere
      cidrs:
        - 192.0.2.0/24
      gateways:
        - 192.0.2.1
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
  Subnet/somewhere:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      logicalSwitch: subnet/somewhere
      cidrs:
        - 198.51.100.0/24
      gateways:
        - 198.51.100.1
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
