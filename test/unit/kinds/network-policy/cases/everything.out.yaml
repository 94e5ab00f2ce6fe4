rows:
  NetworkPolicy/shop/everything ACL 1:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip
    action: allow-related
    external_ids:
      policy: shop/everything
      rule: ingress/0
      vpc: one
  NetworkPolicy/shop/everything ACL 2:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip4.src == {$<pods {} of shop Port_Group>_ip4} && (tcp.dst == 80 || udp.dst == 53 || 8000 <= tcp.dst <= 8010 || sctp)
    action: allow-related
    external_ids:
      policy: shop/everything
      rule: ingress/1
      vpc: one
  NetworkPolicy/shop/everything ACL 3:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip6.src == {$<pods {} of shop Port_Group>_ip6} && (tcp.dst == 80 || udp.dst == 53 || 8000 <= tcp.dst <= 8010 || sctp)
    action: allow-related
    external_ids:
      policy: shop/everything
      rule: ingress/1
      vpc: one
  NetworkPolicy/shop/everything ACL 4:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip4.src == {$<pods {"matchExpressions":[{"key":"app","operator":"NotIn","values":["web"]}]} of {"matchLabels":{"team":"a"}} Port_Group>_ip4}
    action: allow-related
    external_ids:
      policy: shop/everything
      rule: ingress/2
      vpc: one
  NetworkPolicy/shop/everything ACL 5:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip6.src == {$<pods {"matchExpressions":[{"key":"app","operator":"NotIn","values":["web"]}]} of {"matchLabels":{"team":"a"}} Port_Group>_ip6}
    action: allow-related
    external_ids:
      policy: shop/everything
      rule: ingress/2
      vpc: one
  NetworkPolicy/shop/everything ACL 6:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} with TCP/http of shop Port_Group 1> && ip4.src == {10.0.0.0/16, 10.2.0.0/15, 10.4.0.0/14, 10.8.0.0/13, 10.16.0.0/12, 10.32.0.0/11, 10.64.0.0/10, 10.128.0.0/10, 10.192.0.0/13, 10.201.0.0/16, 10.202.0.0/15, 10.204.0.0/14, 10.208.0.0/12, 10.224.0.0/11} && tcp.dst == 8080
    action: allow-related
    external_ids:
      policy: shop/everything
      rule: ingress/3
      vpc: one
  NetworkPolicy/shop/everything ACL 7:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} with TCP/http of shop Port_Group 1> && ip6.src == {fd00::/8} && tcp.dst == 8080
    action: allow-related
    external_ids:
      policy: shop/everything
      rule: ingress/3
      vpc: one
  NetworkPolicy/shop/everything ACL 8:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} with TCP/http of shop Port_Group 2> && ip4.src == {10.0.0.0/16, 10.2.0.0/15, 10.4.0.0/14, 10.8.0.0/13, 10.16.0.0/12, 10.32.0.0/11, 10.64.0.0/10, 10.128.0.0/10, 10.192.0.0/13, 10.201.0.0/16, 10.202.0.0/15, 10.204.0.0/14, 10.208.0.0/12, 10.224.0.0/11} && tcp.dst == 9090
    action: allow-related
    external_ids:
      policy: shop/everything
      rule: ingress/3
      vpc: one
  NetworkPolicy/shop/everything ACL 9:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} with TCP/http of shop Port_Group 2> && ip6.src == {fd00::/8} && tcp.dst == 9090
    action: allow-related
    external_ids:
      policy: shop/everything
      rule: ingress/3
      vpc: one
  NetworkPolicy/shop/everything ACL 10:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip && (udp.dst == 53)
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: shop/everything
      rule: egress/0
      vpc: one
  NetworkPolicy/shop/everything ACL 11:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip4.dst == $<pods {} with TCP/http of {} Port_Group 1>_ip4 && tcp.dst == 8080
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: shop/everything
      rule: egress/0
      vpc: one
  NetworkPolicy/shop/everything ACL 12:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip6.dst == $<pods {} with TCP/http of {} Port_Group 1>_ip6 && tcp.dst == 8080
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: shop/everything
      rule: egress/0
      vpc: one
  NetworkPolicy/shop/everything ACL 13:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip4.dst == $<pods {} with TCP/http of {} Port_Group 2>_ip4 && tcp.dst == 9090
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: shop/everything
      rule: egress/0
      vpc: one
  NetworkPolicy/shop/everything ACL 14:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip6.dst == $<pods {} with TCP/http of {} Port_Group 2>_ip6 && tcp.dst == 9090
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: shop/everything
      rule: egress/0
      vpc: one
  NetworkPolicy/shop/everything ACL 15:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip4.dst == $<pods {"matchLabels":{"app":"web"}} with TCP/http of shop Port_Group 1>_ip4 && tcp.dst == 8080
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: shop/everything
      rule: egress/1
      vpc: one
  NetworkPolicy/shop/everything ACL 16:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip6.dst == $<pods {"matchLabels":{"app":"web"}} with TCP/http of shop Port_Group 1>_ip6 && tcp.dst == 8080
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: shop/everything
      rule: egress/1
      vpc: one
  NetworkPolicy/shop/everything ACL 17:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip4.dst == $<pods {"matchLabels":{"app":"web"}} with TCP/http of shop Port_Group 2>_ip4 && tcp.dst == 9090
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: shop/everything
      rule: egress/1
      vpc: one
  NetworkPolicy/shop/everything ACL 18:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip6.dst == $<pods {"matchLabels":{"app":"web"}} with TCP/http of shop Port_Group 2>_ip6 && tcp.dst == 9090
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: shop/everything
      rule: egress/1
      vpc: one
  NetworkPolicy/shop/everything ACL 19:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip4.dst == $<pods {} with TCP/http of {} Port_Group 1>_ip4 && ip4.dst == {10.1.0.0/24} && tcp.dst == 8080
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: shop/everything
      rule: egress/1
      vpc: one
  NetworkPolicy/shop/everything ACL 20:
    in: <pods {"matchLabels":{"app":"web"}} of shop Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {"matchLabels":{"app":"web"}} of shop Port_Group> && ip4.dst == $<pods {} with TCP/http of {} Port_Group 2>_ip4 && ip4.dst == {10.1.0.0/24} && tcp.dst == 9090
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: shop/everything
      rule: egress/1
      vpc: one
reports:
  NetworkPolicy/shop/everything: nothing to say
  NetworkPolicy/empty/for-nobody: nothing to say
