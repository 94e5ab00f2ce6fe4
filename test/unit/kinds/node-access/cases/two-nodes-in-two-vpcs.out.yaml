rows:
  NodeAccess/a ACL 1:
    in: <Vpc/a Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: (is_chassis_resident("join/a/node/n1") && (ip4.src == {100.64.0.2, 192.0.2.11} || ip6.src == {fd00:100:64::2, 2001:db8::11})) || (is_chassis_resident("join/a/node/n2") && (ip4.src == {100.64.0.3, 192.0.2.12} || ip6.src == {fd00:100:64::3}))
    action: allow-related
  NodeAccess/a ACL 2:
    in: <Vpc/a Port_Group>
    tier: 0
    priority: 31100
    direction: to-lport
    match: inport == @<Vpc/a Port_Group> && tcp && (ip4.src == 169.254.7.127 || ip6.src == fd16:9254:7127:1337:ffff:ffff:ffff:ffff)
    action: allow-related
  NodeAccess/b ACL 1:
    in: <Vpc/b Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: (is_chassis_resident("join/b/node/n1") && (ip4.src == {100.65.0.2, 192.0.2.11} || ip6.src == {2001:db8::11}))
    action: allow-related
  NodeAccess/b ACL 2:
    in: <Vpc/b Port_Group>
    tier: 0
    priority: 31100
    direction: to-lport
    match: inport == @<Vpc/b Port_Group> && tcp && (ip4.src == 169.254.7.127)
    action: allow-related
reports:
  NodeAccess/a: nothing to say
  NodeAccess/b: nothing to say
