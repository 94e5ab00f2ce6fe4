rows:
  pods {} of {"matchLabels":{"team":"a"}} Port_Group:
    name: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    external_ids:
      namespace-selector: '{"matchLabels":{"team":"a"}}'
      pod-selector: "{}"
      vpc: one
    ports:
      - <IP/shop/web Logical_Switch_Port>
  pods {"matchLabels":{"app":"db"}} of shop Port_Group:
    name: <pods {"matchLabels":{"app":"db"}} of shop Port_Group>
    external_ids:
      namespace: shop
      pod-selector: '{"matchLabels":{"app":"db"}}'
      vpc: one
  pods {"matchLabels":{"app":"db"}} of shop ACL 1:
    in: <pods {"matchLabels":{"app":"db"}} of shop Port_Group>
    tier: 0
    priority: 32000
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"db"}} of shop Port_Group> && (nd || nd_rs || nd_ra || mldv1 || mldv2)
    action: allow-related
  pods {"matchLabels":{"app":"db"}} of shop ACL 2:
    in: <pods {"matchLabels":{"app":"db"}} of shop Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"db"}} of shop Port_Group> && (ip4.src == 169.254.128.2 || ip6.src == fdc7:9b1e:5ad2:1::2)
    action: allow-related
  pods {"matchLabels":{"app":"db"}} of shop ACL 3:
    in: <pods {"matchLabels":{"app":"db"}} of shop Port_Group>
    tier: 1
    priority: 2002
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"db"}} of shop Port_Group> && (ip4.src == 169.254.169.5 || ip6.src == fd69::5)
    action: allow-related
  pods {"matchLabels":{"app":"db"}} of shop ACL 4:
    in: <pods {"matchLabels":{"app":"db"}} of shop Port_Group>
    tier: 1
    priority: 2000
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"db"}} of shop Port_Group> && ip
    action: drop
  pods {"matchLabels":{"app":"web"}} with TCP/http of shop Port_Group:
    name: <pods {"matchLabels":{"app":"web"}} with TCP/http of shop Port_Group>
    external_ids:
      namespace: shop
      pod-selector: '{"matchLabels":{"app":"web"}}'
      port: TCP/http=8080
      vpc: one
    ports:
      - <IP/shop/web Logical_Switch_Port>
  pods {"matchLabels":{"app":"web"}} of shop Port_Group:
    name: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    external_ids:
      namespace: shop
      pod-selector: '{"matchLabels":{"app":"web"}}'
      vpc: one
    ports:
      - <IP/shop/web Logical_Switch_Port>
  pods {"matchLabels":{"app":"web"}} of shop ACL 1:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 0
    priority: 32000
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && (nd || nd_rs || nd_ra || mldv1 || mldv2)
    action: allow-related
  pods {"matchLabels":{"app":"web"}} of shop ACL 2:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && (ip4.src == 169.254.128.2 || ip6.src == fdc7:9b1e:5ad2:1::2)
    action: allow-related
  pods {"matchLabels":{"app":"web"}} of shop ACL 3:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2002
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && (ip4.src == 169.254.169.5 || ip6.src == fd69::5)
    action: allow-related
  pods {"matchLabels":{"app":"web"}} of shop ACL 4:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2000
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip
    action: drop
reports:
  pods {} of {"matchLabels":{"team":"a"}}: nothing to say
  pods {} of {"matchLabels":{"team":"b"}}: nothing to say
  pods {"matchLabels":{"app":"db"}} of shop: nothing to say
  pods {"matchLabels":{"app":"web"}} with TCP/http of shop: nothing to say
  pods {"matchLabels":{"app":"web"}} of shop: nothing to say
