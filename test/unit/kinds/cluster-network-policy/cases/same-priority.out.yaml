rows:
  ClusterNetworkPolicy/b ACL 1:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 29820
    direction: from-lport
    match: inport == @<pods {} of {} Port_Group> && ip4.dst == {10.9.0.0/16}
    action: drop
    options:
      apply-after-lb: "true"
    external_ids:
      policy: b
      rule: egress/0
      vpc: one
  ClusterNetworkPolicy/b ACL 2:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 29819
    direction: from-lport
    match: inport == @<pods {} of {} Port_Group> && ip4.dst == {10.8.0.0/16}
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: b
      rule: egress/1
      vpc: one
  ClusterNetworkPolicy/a ACL 1:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 29820
    direction: to-lport
    match: outport == @<pods {} of {} Port_Group> && (ip4.src == {$<pods {} of {} Port_Group>_ip4} || (ip4.src == 169.254.169.5 && ip4.dst == {$<pods {} of {} Port_Group>_ip4}))
    action: drop
    external_ids:
      policy: a
      rule: ingress/0
      vpc: one
  ClusterNetworkPolicy/a ACL 2:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 29820
    direction: to-lport
    match: outport == @<pods {} of {} Port_Group> && (ip6.src == {$<pods {} of {} Port_Group>_ip6} || (ip6.src == fd69::5 && ip6.dst == {$<pods {} of {} Port_Group>_ip6}))
    action: drop
    external_ids:
      policy: a
      rule: ingress/0
      vpc: one
  ClusterNetworkPolicy/a ACL 3:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 29818
    direction: from-lport
    match: inport == @<pods {} of {} Port_Group> && ip4.dst == {10.9.0.0/16}
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: a
      rule: egress/0
      vpc: one
reports:
  ClusterNetworkPolicy/b: nothing to say
  ClusterNetworkPolicy/a: nothing to say
