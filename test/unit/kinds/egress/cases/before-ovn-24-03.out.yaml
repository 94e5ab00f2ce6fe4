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
  Egress/second Port_Group:
    name: <Egress/second Port_Group>
    external_ids:
      egress: second
      vpc: a
  Egress/second Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 14501
    match: ip4.src == $<Egress/second Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.238.130
  Egress/second Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 12000
    match: ip4.src == $<Egress/second Port_Group>_ip4
    action: drop
  Egress/second Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 14501
    match: ip6.src == $<Egress/second Port_Group>_ip6
    action: drop
reports:
  Egress/bank:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True InForce
    status:
      vpc: a
      gateways:
        - edge
      addresses:
        - 192.0.2.101
        - fd02::100
      pods:
        selected: 1
        shadowed: 0
  Egress/second:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Shadowed: 1 of 1 selected pods leave another way: Egress bank applies first, and this version of OVN allows one Egress for each pod. Update OVN to 24.03 or later. The Gateways have no IPv6 address: IPv6 traffic of the selected pods is dropped."
    status:
      vpc: a
      gateways:
        - old
      addresses:
        - 198.51.100.100
      pods:
        selected: 1
        shadowed: 1
