rows:
  members of SecurityGroup shop/web Port_Group:
    name: <members of SecurityGroup shop/web Port_Group>
    external_ids:
      namespace: shop
      pod-selector: '{"matchLabels":{"app":"web"}}'
      security-group: web
      vpc: one
    ports:
      - <IP/shop/web-0 Logical_Switch_Port>
  members of SecurityGroup shop/web ACL 1:
    in: <members of SecurityGroup shop/web Port_Group>
    tier: 0
    priority: 32000
    direction: to-lport
    match: outport == @<members of SecurityGroup shop/web Port_Group> && (nd || nd_rs || nd_ra || mldv1 || mldv2)
    action: allow-related
  members of SecurityGroup shop/web ACL 2:
    in: <members of SecurityGroup shop/web Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: outport == @<members of SecurityGroup shop/web Port_Group> && (ip4.src == 169.254.128.2 || ip6.src == fdc7:9b1e:5ad2:1::2)
    action: allow-related
  members of SecurityGroup shop/web ACL 3:
    in: <members of SecurityGroup shop/web Port_Group>
    tier: 1
    priority: 2002
    direction: to-lport
    match: outport == @<members of SecurityGroup shop/web Port_Group> && (ip4.src == 169.254.169.5 || ip6.src == fd69::5)
    action: allow-related
  members of SecurityGroup shop/web ACL 4:
    in: <members of SecurityGroup shop/web Port_Group>
    tier: 1
    priority: 2000
    direction: to-lport
    match: outport == @<members of SecurityGroup shop/web Port_Group> && ip
    action: drop
  members of SecurityGroup shop/web ACL 5:
    in: <members of SecurityGroup shop/web Port_Group>
    tier: 0
    priority: 32000
    direction: from-lport
    match: inport == @<members of SecurityGroup shop/web Port_Group> && (nd || nd_rs || nd_ra || mldv1 || mldv2 || (ip4.dst == 255.255.255.255 && udp.src == 68 && udp.dst == 67) || (ip6.dst == ff02::1:2 && udp.src == 546 && udp.dst == 547))
    action: allow-related
    options:
      apply-after-lb: "true"
  members of SecurityGroup shop/web ACL 6:
    in: <members of SecurityGroup shop/web Port_Group>
    tier: 1
    priority: 2000
    direction: from-lport
    match: inport == @<members of SecurityGroup shop/web Port_Group> && ip
    action: drop
    options:
      apply-after-lb: "true"
  members of SecurityGroup data/db Port_Group:
    name: <members of SecurityGroup data/db Port_Group>
    external_ids:
      namespace: data
      pod-selector: '{"matchLabels":{"app":"db"}}'
      security-group: db
      vpc: one
    ports:
      - <IP/data/db-0 Logical_Switch_Port>
      - <IP/data/legacy Logical_Switch_Port>
  members of SecurityGroup data/db ACL 1:
    in: <members of SecurityGroup data/db Port_Group>
    tier: 0
    priority: 32000
    direction: to-lport
    match: outport == @<members of SecurityGroup data/db Port_Group> && (nd || nd_rs || nd_ra || mldv1 || mldv2)
    action: allow-related
  members of SecurityGroup data/db ACL 2:
    in: <members of SecurityGroup data/db Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: outport == @<members of SecurityGroup data/db Port_Group> && (ip4.src == 169.254.128.2 || ip6.src == fdc7:9b1e:5ad2:1::2)
    action: allow-related
  members of SecurityGroup data/db ACL 3:
    in: <members of SecurityGroup data/db Port_Group>
    tier: 1
    priority: 2002
    direction: to-lport
    match: outport == @<members of SecurityGroup data/db Port_Group> && (ip4.src == 169.254.169.5 || ip6.src == fd69::5)
    action: allow-related
  members of SecurityGroup data/db ACL 4:
    in: <members of SecurityGroup data/db Port_Group>
    tier: 1
    priority: 2000
    direction: to-lport
    match: outport == @<members of SecurityGroup data/db Port_Group> && ip
    action: drop
reports:
  members of SecurityGroup shop/web: nothing to say
  members of SecurityGroup data/db: nothing to say
