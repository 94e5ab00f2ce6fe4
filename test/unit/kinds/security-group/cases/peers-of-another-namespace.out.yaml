rows:
  SecurityGroup/data/db ACL 1:
    in: <members of SecurityGroup data/db Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<members of SecurityGroup data/db Port_Group> && ip4.src == {$<members of SecurityGroup shop/web Port_Group>_ip4, 192.0.2.0/24} && (tcp.dst == 5432)
    action: allow-related
    external_ids:
      rule: ingress/front-end
      security-group: data/db
      vpc: one
  SecurityGroup/data/db ACL 2:
    in: <members of SecurityGroup data/db Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<members of SecurityGroup data/db Port_Group> && ip6.src == {$<members of SecurityGroup shop/web Port_Group>_ip6} && (tcp.dst == 5432)
    action: allow-related
    external_ids:
      rule: ingress/front-end
      security-group: data/db
      vpc: one
  SecurityGroup/data/db ACL 3:
    in: <members of SecurityGroup data/db Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<members of SecurityGroup data/db Port_Group> && ip4.src == {$<members of SecurityGroup data/db Port_Group>_ip4}
    action: allow-related
    external_ids:
      rule: ingress/each-other
      security-group: data/db
      vpc: one
  SecurityGroup/data/db ACL 4:
    in: <members of SecurityGroup data/db Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<members of SecurityGroup data/db Port_Group> && ip6.src == {$<members of SecurityGroup data/db Port_Group>_ip6}
    action: allow-related
    external_ids:
      rule: ingress/each-other
      security-group: data/db
      vpc: one
  SecurityGroup/data/db ACL 5:
    in: <members of SecurityGroup data/db Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<members of SecurityGroup data/db Port_Group> && ip && (icmp)
    action: allow-related
    external_ids:
      rule: ingress/ping
      security-group: data/db
      vpc: one
  SecurityGroup/shop/web ACL 1:
    in: <members of SecurityGroup shop/web Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<members of SecurityGroup shop/web Port_Group> && ip4.dst == {$<members of SecurityGroup data/db Port_Group>_ip4}
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      rule: egress/db
      security-group: shop/web
      vpc: one
  SecurityGroup/shop/web ACL 2:
    in: <members of SecurityGroup shop/web Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<members of SecurityGroup shop/web Port_Group> && ip6.dst == {$<members of SecurityGroup data/db Port_Group>_ip6}
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      rule: egress/db
      security-group: shop/web
      vpc: one
reports:
  SecurityGroup/data/db:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True InForce
    status:
      members: 2
  SecurityGroup/shop/web:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True InForce
    status:
      members: 1
