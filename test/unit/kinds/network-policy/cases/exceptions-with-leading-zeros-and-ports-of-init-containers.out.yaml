rows:
  NetworkPolicy/shop/p ACL 1:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip4.src == {10.0.0.0/12, 10.16.0.0/14, 10.21.0.0/16, 10.22.0.0/15, 10.24.0.0/13, 10.32.0.0/11, 10.64.0.0/10, 10.128.0.0/9}
    action: allow-related
    external_ids:
      policy: shop/p
      rule: ingress/0
      vpc: one
  NetworkPolicy/shop/p ACL 2:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} with TCP/http of shop Port_Group> && ip4.src == {192.0.2.0/24} && tcp.dst == 8080
    action: allow-related
    external_ids:
      policy: shop/p
      rule: ingress/1
      vpc: one
reports:
  NetworkPolicy/shop/p: nothing to say
