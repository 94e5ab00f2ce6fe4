rows:
  ClusterNetworkPolicy/no-nodes ACL 1:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 30030
    direction: to-lport
    match: outport == @<pods {} of {} Port_Group> && (ip4.src == {$<pods {} of {} Port_Group>_ip4} || (ip4.src == 169.254.169.5 && ip4.dst == {$<pods {} of {} Port_Group>_ip4}))
    action: drop
    external_ids:
      policy: no-nodes
      rule: ingress/0
      vpc: one
  ClusterNetworkPolicy/no-nodes ACL 2:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 30030
    direction: to-lport
    match: outport == @<pods {} of {} Port_Group> && (ip6.src == {$<pods {} of {} Port_Group>_ip6} || (ip6.src == fd69::5 && ip6.dst == {$<pods {} of {} Port_Group>_ip6}))
    action: drop
    external_ids:
      policy: no-nodes
      rule: ingress/0
      vpc: one
  ClusterNetworkPolicy/no-nodes ACL 3:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 30030
    direction: from-lport
    match: inport == @<pods {} of {} Port_Group> && ip4.dst == {10.0.0.1/32, 203.0.113.7/32}
    action: drop
    options:
      apply-after-lb: "true"
    external_ids:
      policy: no-nodes
      rule: egress/0
      vpc: one
reports:
  ClusterNetworkPolicy/no-nodes: nothing to say
