rows:
  pods {} of shop Port_Group:
    name: <pods {} of shop Port_Group>
    external_ids:
      namespace: shop
      pod-selector: "{}"
      vpc: one
  pods {} of shop ACL 1:
    in: <pods {} of shop Port_Group>
    tier: 0
    priority: 32000
    direction: to-lport
    match: outport == @<pods {} of shop Port_Group> && (nd || nd_rs || nd_ra || mldv1 || mldv2)
    action: allow-related
  pods {} of shop ACL 2:
    in: <pods {} of shop Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: outport == @<pods {} of shop Port_Group> && (ip4.src == 169.254.128.2 || ip6.src == fdc7:9b1e:5ad2:1::2)
    action: allow-related
  pods {} of shop ACL 3:
    in: <pods {} of shop Port_Group>
    tier: 1
    priority: 2002
    direction: to-lport
    match: outport == @<pods {} of shop Port_Group> && (ip4.src == 169.254.169.5 || ip6.src == fd69::5)
    action: allow-related
  pods {} of shop ACL 4:
    in: <pods {} of shop Port_Group>
    tier: 1
    priority: 2000
    direction: to-lport
    match: outport == @<pods {} of shop Port_Group> && ip
    action: drop
  pods {} of shop ACL 5:
    in: <pods {} of shop Port_Group>
    tier: 0
    priority: 32000
    direction: from-lport
    match: inport == @<pods {} of shop Port_Group> && (nd || nd_rs || nd_ra || mldv1 || mldv2 || (ip4.dst == 255.255.255.255 && udp.src == 68 && udp.dst == 67) || (ip6.dst == ff02::1:2 && udp.src == 546 && udp.dst == 547))
    action: allow-related
    options:
      apply-after-lb: "true"
  pods {} of shop ACL 6:
    in: <pods {} of shop Port_Group>
    tier: 1
    priority: 2000
    direction: from-lport
    match: inport == @<pods {} of shop Port_Group> && ip
    action: drop
    options:
      apply-after-lb: "true"
  pods {} of shop ACL 7:
    in: <pods {} of shop Port_Group>
    tier: 0
    priority: 0
    direction: to-lport
    match: outport == @<pods {} of shop Port_Group> && ct.est && ct_mark.blocked == 1
    action: pass
  pods {} of shop ACL 8:
    in: <pods {} of shop Port_Group>
    tier: 1
    priority: 0
    direction: to-lport
    match: outport == @<pods {} of shop Port_Group> && ct.est && ct_mark.blocked == 1
    action: pass
  pods {} of shop ACL 9:
    in: <pods {} of shop Port_Group>
    tier: 0
    priority: 0
    direction: from-lport
    match: inport == @<pods {} of shop Port_Group> && ct.est && ct_mark.blocked == 1
    action: pass
    options:
      apply-after-lb: "true"
  pods {} of shop ACL 10:
    in: <pods {} of shop Port_Group>
    tier: 1
    priority: 0
    direction: from-lport
    match: inport == @<pods {} of shop Port_Group> && ct.est && ct_mark.blocked == 1
    action: pass
    options:
      apply-after-lb: "true"
reports:
  pods {} of shop: nothing to say
