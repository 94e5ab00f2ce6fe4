rows:
  ClusterNetworkPolicy/guard ACL 1:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29730
    direction: to-lport
    match: outport == @<pods {} of {"matchLabels":{"team":"a"}} Port_Group> && (ip4.src == {$<pods {} of {"matchLabels":{"team":"ops"}} Port_Group>_ip4} || (ip4.src == 169.254.169.5 && ip4.dst == {$<pods {} of {"matchLabels":{"team":"ops"}} Port_Group>_ip4})) && (8000 <= tcp.dst <= 8080)
    action: allow-related
    external_ids:
      policy: guard
      rule: ingress/0
      rule-name: scrape
      vpc: one
  ClusterNetworkPolicy/guard ACL 2:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29730
    direction: to-lport
    match: outport == @<pods {} of {"matchLabels":{"team":"a"}} Port_Group> && (ip6.src == {$<pods {} of {"matchLabels":{"team":"ops"}} Port_Group>_ip6} || (ip6.src == fd69::5 && ip6.dst == {$<pods {} of {"matchLabels":{"team":"ops"}} Port_Group>_ip6})) && (8000 <= tcp.dst <= 8080)
    action: allow-related
    external_ids:
      policy: guard
      rule: ingress/0
      rule-name: scrape
      vpc: one
  ClusterNetworkPolicy/guard ACL 3:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29730
    direction: to-lport
    match: outport == @<pods {} with TCP/metrics of {"matchLabels":{"team":"a"}} Port_Group> && (ip4.src == {$<pods {} of {"matchLabels":{"team":"ops"}} Port_Group>_ip4} || (ip4.src == 169.254.169.5 && ip4.dst == {$<pods {} of {"matchLabels":{"team":"ops"}} Port_Group>_ip4})) && tcp.dst == 9090
    action: allow-related
    external_ids:
      policy: guard
      rule: ingress/0
      rule-name: scrape
      vpc: one
  ClusterNetworkPolicy/guard ACL 4:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29730
    direction: to-lport
    match: outport == @<pods {} with TCP/metrics of {"matchLabels":{"team":"a"}} Port_Group> && (ip6.src == {$<pods {} of {"matchLabels":{"team":"ops"}} Port_Group>_ip6} || (ip6.src == fd69::5 && ip6.dst == {$<pods {} of {"matchLabels":{"team":"ops"}} Port_Group>_ip6})) && tcp.dst == 9090
    action: allow-related
    external_ids:
      policy: guard
      rule: ingress/0
      rule-name: scrape
      vpc: one
  ClusterNetworkPolicy/guard ACL 5:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29729
    direction: to-lport
    match: outport == @<pods {} of {"matchLabels":{"team":"a"}} Port_Group> && (ip4.src == {$<pods {} of {"matchLabels":{"team":"a"}} Port_Group>_ip4} || (ip4.src == 169.254.169.5 && ip4.dst == {$<pods {} of {"matchLabels":{"team":"a"}} Port_Group>_ip4}))
    action: pass
    external_ids:
      policy: guard
      rule: ingress/1
      vpc: one
  ClusterNetworkPolicy/guard ACL 6:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29729
    direction: to-lport
    match: outport == @<pods {} of {"matchLabels":{"team":"a"}} Port_Group> && (ip6.src == {$<pods {} of {"matchLabels":{"team":"a"}} Port_Group>_ip6} || (ip6.src == fd69::5 && ip6.dst == {$<pods {} of {"matchLabels":{"team":"a"}} Port_Group>_ip6}))
    action: pass
    external_ids:
      policy: guard
      rule: ingress/1
      vpc: one
  ClusterNetworkPolicy/guard ACL 7:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29728
    direction: to-lport
    match: outport == @<pods {} of {"matchLabels":{"team":"a"}} Port_Group> && (ip4.src == {$<pods {} of {} Port_Group>_ip4} || (ip4.src == 169.254.169.5 && ip4.dst == {$<pods {} of {} Port_Group>_ip4}))
    action: drop
    external_ids:
      policy: guard
      rule: ingress/2
      vpc: one
  ClusterNetworkPolicy/guard ACL 8:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29728
    direction: to-lport
    match: outport == @<pods {} of {"matchLabels":{"team":"a"}} Port_Group> && (ip6.src == {$<pods {} of {} Port_Group>_ip6} || (ip6.src == fd69::5 && ip6.dst == {$<pods {} of {} Port_Group>_ip6}))
    action: drop
    external_ids:
      policy: guard
      rule: ingress/2
      vpc: one
  ClusterNetworkPolicy/guard ACL 9:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29730
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"a"}} Port_Group> && ip4.dst == {192.0.2.11/32, 100.64.0.11/32} && (udp.dst == 53 || sctp)
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: guard
      rule: egress/0
      vpc: one
  ClusterNetworkPolicy/guard ACL 10:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29730
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"a"}} Port_Group> && ip6.dst == {2001:db8::11/128, fd64::11/128} && (udp.dst == 53 || sctp)
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: guard
      rule: egress/0
      vpc: one
  ClusterNetworkPolicy/guard ACL 11:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29729
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"a"}} Port_Group> && ip4.dst == {169.254.169.254/32}
    action: drop
    options:
      apply-after-lb: "true"
    external_ids:
      policy: guard
      rule: egress/1
      vpc: one
  ClusterNetworkPolicy/guard ACL 12:
    in: <pods {} of {"matchLabels":{"team":"a"}} Port_Group>
    tier: 0
    priority: 29729
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"a"}} Port_Group> && ip6.dst == {fd00:ec2::254/128}
    action: drop
    options:
      apply-after-lb: "true"
    external_ids:
      policy: guard
      rule: egress/1
      vpc: one
  ClusterNetworkPolicy/fallback ACL 1:
    in: <pods {"matchLabels":{"app":"web"}} of {} Port_Group>
    tier: 2
    priority: 30
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of {} Port_Group> && (ip4.src == {$<pods {} of {} Port_Group>_ip4} || (ip4.src == 169.254.169.5 && ip4.dst == {$<pods {} of {} Port_Group>_ip4}))
    action: drop
    external_ids:
      policy: fallback
      rule: ingress/0
      vpc: one
  ClusterNetworkPolicy/fallback ACL 2:
    in: <pods {"matchLabels":{"app":"web"}} of {} Port_Group>
    tier: 2
    priority: 30
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"app":"web"}} of {} Port_Group> && (ip6.src == {$<pods {} of {} Port_Group>_ip6} || (ip6.src == fd69::5 && ip6.dst == {$<pods {} of {} Port_Group>_ip6}))
    action: drop
    external_ids:
      policy: fallback
      rule: ingress/0
      vpc: one
reports:
  ClusterNetworkPolicy/guard: nothing to say
  ClusterNetworkPolicy/fallback: nothing to say
