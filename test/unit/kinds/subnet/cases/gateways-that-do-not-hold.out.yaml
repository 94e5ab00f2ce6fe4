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
      network_name: ext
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
  Subnet/missing:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Gateway nobody (egress.gateways) not found. Create it, or reference another one: kubectl get vgw"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotFound: Gateway nobody (egress.gateways) not found. Create it, or reference another one: kubectl get vgw"
    Stalled: "True RefNotFound: Gateway nobody (egress.gateways) not found. Create it, or reference another one: kubectl get vgw"
    status:
      logicalSwitch: subnet/missing
      cidrs:
        - 10.1.1.0/24
      gateways:
        - 10.1.1.1
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
  Subnet/missing-and-held:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Gateway nobody (egress.gateways) not found. Create it, or reference another one: kubectl get vgw"
    Programmed: "True Held: The configuration of an earlier generation stays in force."
    Ready: "False RefNotFound: Gateway nobody (egress.gateways) not found. Create it, or reference another one: kubectl get vgw"
    Stalled: "True RefNotFound: Gateway nobody (egress.gateways) not found. Create it, or reference another one: kubectl get vgw"
    status:
      logicalSwitch: subnet/missing-and-held
      egress:
        mode: Distributed
        gateways: []
      cidrs:
        - 10.1.2.0/24
      gateways:
        - 10.1.2.1
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
  Subnet/other-vpc:
    Accepted: True Accepted
    ResolvedRefs: "False GatewayOfOtherVpc: Gateway other (egress.gateways) belongs to Vpc b. Reference a Gateway of Vpc a: kubectl get vgw --field-selector spec.vpc=a"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False GatewayOfOtherVpc: Gateway other (egress.gateways) belongs to Vpc b. Reference a Gateway of Vpc a: kubectl get vgw --field-selector spec.vpc=a"
    Stalled: "True GatewayOfOtherVpc: Gateway other (egress.gateways) belongs to Vpc b. Reference a Gateway of Vpc a: kubectl get vgw --field-selector spec.vpc=a"
    status:
      logicalSwitch: subnet/other-vpc
      cidrs:
        - 10.1.3.0/24
      gateways:
        - 10.1.3.1
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
  Subnet/without-address:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotAccepted: Gateway no-address-yet (egress.gateways) is not accepted, or has no external address yet. See kubectl describe vgw no-address-yet"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotAccepted: Gateway no-address-yet (egress.gateways) is not accepted, or has no external address yet. See kubectl describe vgw no-address-yet"
    Stalled: "True RefNotAccepted: Gateway no-address-yet (egress.gateways) is not accepted, or has no external address yet. See kubectl describe vgw no-address-yet"
    status:
      logicalSwitch: subnet/without-address
      cidrs:
        - 10.1.4.0/24
      gateways:
        - 10.1.4.1
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
  Subnet/ends:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotAccepted: Gateway going (egress.gateways) is being deleted. Reference another one: kubectl get vgw"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotAccepted: Gateway going (egress.gateways) is being deleted. Reference another one: kubectl get vgw"
    Stalled: "True RefNotAccepted: Gateway going (egress.gateways) is being deleted. Reference another one: kubectl get vgw"
    status:
      logicalSwitch: subnet/ends
      cidrs:
        - 10.1.5.0/24
      gateways:
        - 10.1.5.1
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
  Subnet/strange-address:
    Accepted: True Accepted
    ResolvedRefs: "False AddressNotOfGateway: egress.snatAddresses: no Gateway in egress.gateways has address 192.0.2.102. Use one of theirs (192.0.2.101), or add it to external.addresses of one."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressNotOfGateway: egress.snatAddresses: no Gateway in egress.gateways has address 192.0.2.102. Use one of theirs (192.0.2.101), or add it to external.addresses of one."
    Stalled: "True AddressNotOfGateway: egress.snatAddresses: no Gateway in egress.gateways has address 192.0.2.102. Use one of theirs (192.0.2.101), or add it to external.addresses of one."
    status:
      logicalSwitch: subnet/strange-address
      cidrs:
        - 10.1.6.0/24
      gateways:
        - 10.1.6.1
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
