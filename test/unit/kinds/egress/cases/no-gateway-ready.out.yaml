rows:
  Egress/starts Port_Group:
    name: <Egress/starts Port_Group>
    external_ids:
      egress: starts
      vpc: a
    ports:
      - <IP/finance/pay-x Logical_Switch_Port>
  Egress/new Port_Group:
    name: <Egress/new Port_Group>
    external_ids:
      egress: new
      vpc: a
    ports:
      - <IP/finance/pay-x Logical_Switch_Port>
  Egress/down Port_Group:
    name: <Egress/down Port_Group>
    external_ids:
      egress: down
      vpc: a
    ports:
      - <IP/finance/pay-x Logical_Switch_Port>
  Egress/down Logical_Router_Policy:
    in: <Vpc/a Logical_Router>
    priority: 14502
    match: ip4.src == $<Egress/down Port_Group>_ip4 && ip4.dst == {203.0.113.0/24}
    action: drop
  Egress/down NAT:
    in: <Gateway/edge Logical_Router>
    type: snat
    external_ip: 192.0.2.100
    logical_ip: 0.0.0.0/0
    match: ip4.src == $<Egress/down Port_Group>_ip4 && ip4.dst == {203.0.113.0/24}
    priority: 1503
reports:
  Egress/starts:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesPending: The Gateways take over in a moment."
    Reconciling: "True NodesPending: The Gateways take over in a moment."
    status:
      vpc: a
      gateways: []
      addresses:
        - 198.51.100.100
      pods:
        selected: 1
        shadowed: 0
  Egress/new:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoGatewayReady: Gateway edge is not ready: the selected pods leave as without this Egress. See kubectl describe vgw edge"
    Reconciling: "True NoGatewayReady: Gateway edge is not ready: the selected pods leave as without this Egress. See kubectl describe vgw edge"
    status:
      gateways: []
      addresses:
        - 192.0.2.100
        - fd02::100
      pods:
        selected: 1
        shadowed: 0
  Egress/down:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoGatewayReady: Gateway edge is not ready: traffic of the selected pods to its destinations is dropped. See kubectl describe vgw edge"
    Reconciling: "True NoGatewayReady: Gateway edge is not ready: traffic of the selected pods to its destinations is dropped. See kubectl describe vgw edge"
    status:
      vpc: a
      gateways: []
      addresses:
        - 192.0.2.100
        - fd02::100
      pods:
        selected: 1
        shadowed: 0
  Egress/moves:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: "True Held: The configuration of an earlier generation stays in force."
    Ready: "False NoGatewayReady: Gateway edge is not ready: the selected pods still leave through old. See kubectl describe vgw edge"
    Reconciling: "True NoGatewayReady: Gateway edge is not ready: the selected pods still leave through old. See kubectl describe vgw edge"
    status:
      vpc: a
      gateways:
        - old
      addresses: []
      pods:
        selected: 1
        shadowed: 0
