rows:
  pods {"matchLabels":{"app":"legacy"}} of shop Port_Group:
    name: <pods {"matchLabels":{"app":"legacy"}} of shop Port_Group>
    external_ids:
      namespace: shop
      pod-selector: '{"matchLabels":{"app":"legacy"}}'
      vpc: one
    ports:
      - <IP/shop/legacy Logical_Switch_Port>
  pods {"matchLabels":{"app":"legacy"}} of shop ACL 1:
    in: <pods {"matchLabels":{"app":"legacy"}} of shop Port_Group>
    tier: 0
    priority: 32000
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"legacy"}} of shop Port_Group> && (nd || nd_rs || nd_ra || mldv1 || mldv2)
    action: allow-related
  pods {"matchLabels":{"app":"legacy"}} of shop ACL 2:
    in: <pods {"matchLabels":{"app":"legacy"}} of shop Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"legacy"}} of shop Port_Group> && (ip4.src == 169.254.128.2 || ip6.src == fdc7:9b1e:5ad2:1::2)
    action: allow-related
  pods {"matchLabels":{"app":"legacy"}} of shop ACL 3:
    in: <pods {"matchLabels":{"app":"legacy"}} of shop Port_Group>
    tier: 1
    priority: 2002
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"legacy"}} of shop Port_Group> && (ip4.src == 169.254.169.5 || ip6.src == fd69::5)
    action: allow-related
  pods {"matchLabels":{"app":"legacy"}} of shop ACL 4:
    in: <pods {"matchLabels":{"app":"legacy"}} of shop Port_Group>
    tier: 1
    priority: 2000
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"legacy"}} of shop Port_Group> && ip
    action: drop
reports:
  pods {"matchLabels":{"app":"legacy"}} of shop: nothing to say
