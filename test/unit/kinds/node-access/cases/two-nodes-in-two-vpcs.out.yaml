rows:
  NodeAccess/a ACL:
    in: <Vpc/a Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: (is_chassis_resident("join/a/node/n1") && (ip4.src == {100.64.0.2, 192.0.2.11} || ip6.src == {fd00:100:64::2, 2001:db8::11})) || (is_chassis_resident("join/a/node/n2") && (ip4.src == {100.64.0.3, 192.0.2.12} || ip6.src == {fd00:100:64::3}))
    action: allow-related
  NodeAccess/b ACL:
    in: <Vpc/b Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: (is_chassis_resident("join/b/node/n1") && (ip4.src == {100.65.0.2, 192.0.2.11} || ip6.src == {2001:db8::11}))
    action: allow-related
reports:
  NodeAccess/a: nothing to say
  NodeAccess/b: nothing to say
