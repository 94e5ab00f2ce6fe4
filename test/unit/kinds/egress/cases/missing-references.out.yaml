rows:
  Egress/bereft Port_Group:
    name: <Egress/bereft Port_Group>
    external_ids:
      egress: bereft
      vpc: a
    ports:
      - <IP/finance/pay-x Logical_Switch_Port>
  Egress/bereft Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 14502
    match: ip4.src == $<Egress/bereft Port_Group>_ip4
    action: drop
  Egress/bereft Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 14502
    match: ip6.src == $<Egress/bereft Port_Group>_ip6
    action: drop
reports:
  Egress/missing:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Gateway nothing (gateways) not found. Create it, or reference another one: kubectl get vgw"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotFound: Gateway nothing (gateways) not found. Create it, or reference another one: kubectl get vgw"
    Stalled: "True RefNotFound: Gateway nothing (gateways) not found. Create it, or reference another one: kubectl get vgw"
    status:
      gateways: []
      addresses: []
      pods:
        selected: 0
        shadowed: 0
  Egress/two-vpcs:
    Accepted: True Accepted
    ResolvedRefs: "False GatewayOfOtherVpc: Gateway strange (gateways) belongs to Vpc b. Reference a Gateway of Vpc a: kubectl get vgw --field-selector spec.vpc=a"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False GatewayOfOtherVpc: Gateway strange (gateways) belongs to Vpc b. Reference a Gateway of Vpc a: kubectl get vgw --field-selector spec.vpc=a"
    Stalled: "True GatewayOfOtherVpc: Gateway strange (gateways) belongs to Vpc b. Reference a Gateway of Vpc a: kubectl get vgw --field-selector spec.vpc=a"
    status:
      gateways: []
      addresses: []
      pods:
        selected: 0
        shadowed: 0
  Egress/foreign-address:
    Accepted: True Accepted
    ResolvedRefs: "False AddressNotOfGateway: snatAddresses: no Gateway in gateways has address 198.51.100.100. Use one of theirs (192.0.2.100, fd02::100, 192.0.2.101), or add it to external.addresses of one."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressNotOfGateway: snatAddresses: no Gateway in gateways has address 198.51.100.100. Use one of theirs (192.0.2.100, fd02::100, 192.0.2.101), or add it to external.addresses of one."
    Stalled: "True AddressNotOfGateway: snatAddresses: no Gateway in gateways has address 198.51.100.100. Use one of theirs (192.0.2.100, fd02::100, 192.0.2.101), or add it to external.addresses of one."
    status:
      gateways: []
      addresses: []
      pods:
        selected: 0
        shadowed: 0
  Egress/bereft:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Gateway nothing (gateways) not found. Create it, or reference another one: kubectl get vgw"
    Programmed: True Programmed
    Ready: "False RefNotFound: Gateway nothing (gateways) not found. Create it, or reference another one: kubectl get vgw"
    Stalled: "True RefNotFound: Gateway nothing (gateways) not found. Create it, or reference another one: kubectl get vgw"
    status:
      vpc: a
      gateways: []
      addresses: []
      pods:
        selected: 1
        shadowed: 0
