rows:
  SecurityGroup/data/db ACL:
    in: <members of SecurityGroup data/db Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<members of SecurityGroup data/db Port_Group> && ip4.src == {192.0.2.0/24}
    action: allow-related
    external_ids:
      rule: ingress/office
      security-group: data/db
      vpc: one
reports:
  SecurityGroup/data/db:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Rule front-end names SecurityGroup shop/web, which does not exist. The other peers and rules are in force. Create the group, or correct the name."
    Programmed: True Programmed
    Ready: "False RefNotFound: Rule front-end names SecurityGroup shop/web, which does not exist. The other peers and rules are in force. Create the group, or correct the name."
    Stalled: "True RefNotFound: Rule front-end names SecurityGroup shop/web, which does not exist. The other peers and rules are in force. Create the group, or correct the name."
    status:
      members: 0
