rows:
  Subnet/ext Logical_Switch:
    name: subnet/ext
  Subnet/ext Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: subnet/ext/physical
    type: localnet
    addresses:
      - unknown
    options:
      network_name: physnet
    tag: 100
    tag_request: 100
  Subnet/overlay Logical_Switch:
    name: subnet/overlay
  Subnet/site Logical_Switch:
    name: subnet/site
  Subnet/site Logical_Switch_Port:
    in: <Subnet/site Logical_Switch>
    name: subnet/site/physical
    type: localnet
    addresses:
      - unknown
    options:
      network_name: physnet
    tag: 100
    tag_request: 100
reports:
  Subnet/ext:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      logicalSwitch: subnet/ext
      cidrs:
        - 192.0.2.0/24
      gateways:
        - 192.0.2.1
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
  Subnet/overlay:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      logicalSwitch: subnet/overlay
      cidrs: []
      gateways: []
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
  Subnet/site:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Ready: Its interfaces can use any address of Subnet ext, which is the same physical network. Permit only namespaces that you trust, or use another VLAN."
    status:
      logicalSwitch: subnet/site
      cidrs: []
      gateways: []
      mtu: 1500
      namespaces:
        serving: 0
        shadowed: []
  Subnet/routed:
    Accepted: "False NotOnRoutedNetwork: ProviderNetwork routed is routed, so it has no pods. Remove physical, or use a ProviderNetwork with NICs."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False NotOnRoutedNetwork: ProviderNetwork routed is routed, so it has no pods. Remove physical, or use a ProviderNetwork with NICs."
    Stalled: "True NotOnRoutedNetwork: ProviderNetwork routed is routed, so it has no pods. Remove physical, or use a ProviderNetwork with NICs."
    status:
      logicalSwitch: subnet/routed
      namespaces:
        serving: 0
        shadowed: []
