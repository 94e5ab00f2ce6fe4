rows:
  NetworkPolicy/shop/web ACL 1:
    in: <pods {} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: ct_state[0] == 0 && (outport == @<pods {} of shop Port_Group> && ip && (tcp.dst == 80))
    action: allow-related
    external_ids:
      policy: shop/web
      rule: ingress/0
      vpc: one
  NetworkPolicy/shop/web ACL 2:
    in: <pods {} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: ct_state[0] == 1 && (outport == @<pods {} of shop Port_Group> && ip && (tcp.dst == 80))
    action: allow-related
    external_ids:
      policy: shop/web
      rule: ingress/0
      vpc: one
    log: true
    name: subnetes:Ai:7b8fb7ca93dea28c998015be:2a8a2d77d52eebc70396ac02
    meter: s_0b1f76cacfef51a3bbf73ef1454397b4
reports:
  NetworkPolicy/shop/web: nothing to say
