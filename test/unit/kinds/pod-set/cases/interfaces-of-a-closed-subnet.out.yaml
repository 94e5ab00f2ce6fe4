rows:
  interfaces of Subnet closed Port_Group:
    name: <interfaces of Subnet closed Port_Group>
    external_ids:
      subnet: closed
      vpc: one
    ports:
      - <IP/data/db-0 Logical_Switch_Port>
      - <IP/data/legacy Logical_Switch_Port>
  interfaces of Subnet closed ACL 1:
    in: <interfaces of Subnet closed Port_Group>
    tier: 0
    priority: 32000
    direction: to-lport
    match: outport == @<interfaces of Subnet closed Port_Group> && (nd || nd_rs || nd_ra || mldv1 || mldv2)
    action: allow-related
  interfaces of Subnet closed ACL 2:
    in: <interfaces of Subnet closed Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: outport == @<interfaces of Subnet closed Port_Group> && (ip4.src == 169.254.128.2 || ip6.src == fdc7:9b1e:5ad2:1::2)
    action: allow-related
  interfaces of Subnet closed ACL 3:
    in: <interfaces of Subnet closed Port_Group>
    tier: 1
    priority: 2002
    direction: to-lport
    match: outport == @<interfaces of Subnet closed Port_Group> && (ip4.src == 169.254.169.5 || ip6.src == fd69::5)
    action: allow-related
  interfaces of Subnet closed ACL 4:
    in: <interfaces of Subnet closed Port_Group>
    tier: 1
    priority: 2000
    direction: to-lport
    match: outport == @<interfaces of Subnet closed Port_Group> && ip
    action: drop
reports:
  interfaces of Subnet closed: nothing to say
