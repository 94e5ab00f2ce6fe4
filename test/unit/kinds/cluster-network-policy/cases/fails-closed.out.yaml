rows:
  ClusterNetworkPolicy/guard ACL 1:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 30030
    direction: to-lport
    match: outport == @<pods {} of {} Port_Group> && ip
    action: drop
    external_ids:
      policy: guard
      rule: ingress/0
      vpc: one
  ClusterNetworkPolicy/guard ACL 2:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 30029
    direction: from-lport
    match: inport == @<pods {} of {} Port_Group> && ip4.dst == {10.8.0.0/16}
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: guard
      rule: egress/1
      vpc: one
  ClusterNetworkPolicy/guard ACL 3:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 30028
    direction: from-lport
    match: inport == @<pods {} of {} Port_Group> && ip
    action: drop
    options:
      apply-after-lb: "true"
    external_ids:
      policy: guard
      rule: egress/2
      vpc: one
  ClusterNetworkPolicy/guard ACL 4:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 30027
    direction: from-lport
    match: inport == @<pods {} of {} Port_Group> && ip
    action: drop
    options:
      apply-after-lb: "true"
    external_ids:
      policy: guard
      rule: egress/3
      vpc: one
reports:
  ClusterNetworkPolicy/guard: nothing to say
