rows:
  Egress/bank Port_Group:
    name: <Egress/bank Port_Group>
    external_ids:
      egress: bank
      vpc: a
    ports:
      - <IP/finance/pay-x Logical_Switch_Port>
  Egress/bank Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 14502
    match: ip4.src == $<Egress/bank Port_Group>_ip4 && ip4.dst == {203.0.113.0/24}
    action: reroute
    nexthops:
      - 169.254.199.46
  Egress/bank Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 12000
    match: ip4.src == $<Egress/bank Port_Group>_ip4 && ip4.dst == {203.0.113.0/24}
    action: drop
  Egress/bank Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 14502
    match: ip6.src == $<Egress/bank Port_Group>_ip6 && ip6.dst == {2001:db8::/32}
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::72d
  Egress/bank Logical_Router_Policy 4:
    in: <Vpc/a Logical_Router>
    priority: 12000
    match: ip6.src == $<Egress/bank Port_Group>_ip6 && ip6.dst == {2001:db8::/32}
    action: drop
  Egress/bank NAT 1:
    in: <Gateway/edge Logical_Router>
    type: snat
    external_ip: 192.0.2.101
    logical_ip: 0.0.0.0/0
    match: ip4.src == $<Egress/bank Port_Group>_ip4 && ip4.dst == {203.0.113.0/24}
    priority: 1503
  Egress/bank NAT 2:
    in: <Gateway/edge Logical_Router>
    type: snat
    external_ip: fd02::100
    logical_ip: ::/0
    match: ip6.src == $<Egress/bank Port_Group>_ip6 && ip6.dst == {2001:db8::/32}
    priority: 1503
  Egress/finance Port_Group:
    name: <Egress/finance Port_Group>
    external_ids:
      egress: finance
      vpc: a
    ports:
      - <IP/finance/pay-x Logical_Switch_Port>
  Egress/finance Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 14202
    match: ip4.src == $<Egress/finance Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.238.130
  Egress/finance Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 12000
    match: ip4.src == $<Egress/finance Port_Group>_ip4
    action: drop
  Egress/finance Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 14202
    match: ip6.src == $<Egress/finance Port_Group>_ip6
    action: drop
  Egress/finance NAT:
    in: <Gateway/old Logical_Router>
    type: snat
    external_ip: 198.51.100.100
    logical_ip: 0.0.0.0/0
    match: ip4.src == $<Egress/finance Port_Group>_ip4
    priority: 1203
  Egress/everybody Port_Group:
    name: <Egress/everybody Port_Group>
    external_ids:
      egress: everybody
      vpc: a
    ports:
      - <IP/shop/web-x Logical_Switch_Port>
  Egress/everybody Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 13002
    match: ip4.src == $<Egress/everybody Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.199.46
  Egress/everybody Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 12000
    match: ip4.src == $<Egress/everybody Port_Group>_ip4
    action: drop
  Egress/everybody Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 13002
    match: ip6.src == $<Egress/everybody Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::72d
  Egress/everybody Logical_Router_Policy 4:
    in: <Vpc/a Logical_Router>
    priority: 12000
    match: ip6.src == $<Egress/everybody Port_Group>_ip6
    action: drop
  Egress/everybody Logical_Router_Policy 5:
    in: <Gateway/edge Logical_Router>
    priority: 999
    match: inport == "gateway/edge/external" && ip4.dst == $<Egress/everybody Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.199.45
  Egress/everybody Logical_Router_Policy 6:
    in: <Gateway/edge Logical_Router>
    priority: 999
    match: inport == "gateway/edge/external" && ip6.dst == $<Egress/everybody Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::72c
  Egress/pods-of-another-vpc Port_Group:
    name: <Egress/pods-of-another-vpc Port_Group>
    external_ids:
      egress: pods-of-another-vpc
      vpc: a
  Egress/pods-of-another-vpc Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 14500
    match: ip4.src == $<Egress/pods-of-another-vpc Port_Group>_ip4 && ip4.dst == {203.0.113.0/24}
    action: reroute
    nexthops:
      - 169.254.199.46
  Egress/pods-of-another-vpc Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 12000
    match: ip4.src == $<Egress/pods-of-another-vpc Port_Group>_ip4 && ip4.dst == {203.0.113.0/24}
    action: drop
  Egress/pods-of-another-vpc NAT:
    in: <Gateway/edge Logical_Router>
    type: snat
    external_ip: 192.0.2.100
    logical_ip: 0.0.0.0/0
    match: ip4.src == $<Egress/pods-of-another-vpc Port_Group>_ip4 && ip4.dst == {203.0.113.0/24}
    priority: 1501
  Egress/future Port_Group:
    name: <Egress/future Port_Group>
    external_ids:
      egress: future
      vpc: a
  Egress/future Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 14501
    match: ip4.src == $<Egress/future Port_Group>_ip4 && ip4.dst == {203.0.113.0/24}
    action: reroute
    nexthops:
      - 169.254.199.46
  Egress/future Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 12000
    match: ip4.src == $<Egress/future Port_Group>_ip4 && ip4.dst == {203.0.113.0/24}
    action: drop
  Egress/future NAT:
    in: <Gateway/edge Logical_Router>
    type: snat
    external_ip: 192.0.2.100
    logical_ip: 0.0.0.0/0
    match: ip4.src == $<Egress/future Port_Group>_ip4 && ip4.dst == {203.0.113.0/24}
    priority: 1502
reports:
  Egress/bank:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True PartlyShadowed: 1 of 2 selected pods leave another way: Subnet vault has egress.mode None."
    status:
      vpc: a
      gateways:
        - edge
      addresses:
        - 192.0.2.101
        - fd02::100
      pods:
        selected: 2
        shadowed: 1
  Egress/finance:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True InForce: The Gateways have no IPv6 address: IPv6 traffic of the selected pods is dropped."
    status:
      vpc: a
      gateways:
        - old
      addresses:
        - 198.51.100.100
      pods:
        selected: 1
        shadowed: 0
  Egress/everybody:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True PartlyShadowed: 3 of 4 selected pods leave another way: Subnet vault has egress.mode None."
    status:
      vpc: a
      gateways:
        - edge
      addresses: []
      pods:
        selected: 4
        shadowed: 3
  Egress/pods-of-another-vpc:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True NoMatchingPods: The matching pods are in Vpc b, and the Gateways belong to Vpc a. Reference Gateways of Vpc b: kubectl get vgw --field-selector spec.vpc=b"
    status:
      vpc: a
      gateways:
        - edge
      addresses:
        - 192.0.2.100
        - fd02::100
      pods:
        selected: 0
        shadowed: 0
  Egress/future:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True NoMatchingPods: No running pod in Vpc a matches. The first one that does leaves this way from its start."
    status:
      vpc: a
      gateways:
        - edge
      addresses:
        - 192.0.2.100
        - fd02::100
      pods:
        selected: 0
        shadowed: 0
