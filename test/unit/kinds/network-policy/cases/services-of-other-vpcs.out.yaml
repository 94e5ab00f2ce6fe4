rows:
  NetworkPolicy/t/only-names ACL 1:
    in: <pods {} of t Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {} of t Port_Group> && ip4.dst == $<pods {"matchLabels":{"k8s-app":"kube-dns"}} with UDP/dns of {} Port_Group>_ip4 && udp.dst == 1053
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: t/only-names
      rule: egress/0
      vpc: shop
  NetworkPolicy/t/only-names ACL 2:
    in: <pods {} of t Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {} of t Port_Group> && ip6.dst == $<pods {"matchLabels":{"k8s-app":"kube-dns"}} with UDP/dns of {} Port_Group>_ip6 && udp.dst == 1053
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: t/only-names
      rule: egress/0
      vpc: shop
  NetworkPolicy/t/only-names ACL 3:
    in: <pods {} of t Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {} of t Port_Group> && ip4.dst == 10.96.0.10 && udp.dst == 53
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: t/only-names
      rule: egress/0
      vpc: shop
reports:
  NetworkPolicy/t/only-names: nothing to say
