rows:
  ClusterNetworkPolicy/firewall ACL 1:
    in: <pods {} of {"matchLabels":{"team":"shop"}} Port_Group>
    tier: 0
    priority: 29730
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"shop"}} Port_Group> && ip4.dst == {$<pods {"matchLabels":{"k8s-app":"kube-dns"}} of {} Port_Group>_ip4} && (udp.dst == 53)
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: firewall
      rule: egress/0
      vpc: default
  ClusterNetworkPolicy/firewall ACL 2:
    in: <pods {} of {"matchLabels":{"team":"shop"}} Port_Group>
    tier: 0
    priority: 29730
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"shop"}} Port_Group> && ip6.dst == {$<pods {"matchLabels":{"k8s-app":"kube-dns"}} of {} Port_Group>_ip6} && (udp.dst == 53)
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: firewall
      rule: egress/0
      vpc: default
  ClusterNetworkPolicy/firewall ACL 3:
    in: <pods {} of {"matchLabels":{"team":"shop"}} Port_Group>
    tier: 0
    priority: 29730
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"shop"}} Port_Group> && ip4.dst == 10.96.0.10 && udp.dst == 53
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: firewall
      rule: egress/0
      vpc: default
  ClusterNetworkPolicy/firewall ACL 4:
    in: <pods {} of {"matchLabels":{"team":"shop"}} Port_Group>
    tier: 0
    priority: 29729
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"shop"}} Port_Group> && ip4.dst == {$<NetworkConfig/default Address_Set 5>, $<NetworkConfig/default Address_Set 1>} && (tcp.dst == 443)
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: firewall
      rule: egress/1
      vpc: default
  ClusterNetworkPolicy/firewall ACL 5:
    in: <pods {} of {"matchLabels":{"team":"shop"}} Port_Group>
    tier: 0
    priority: 29729
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"shop"}} Port_Group> && ct.est && ip4.dst == {$<NetworkConfig/default Address_Set 7>, $<NetworkConfig/default Address_Set 3>} && (tcp.dst == 443)
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: firewall
      rule: egress/1
      vpc: default
  ClusterNetworkPolicy/firewall ACL 6:
    in: <pods {} of {"matchLabels":{"team":"shop"}} Port_Group>
    tier: 0
    priority: 29729
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"shop"}} Port_Group> && ip6.dst == {$<NetworkConfig/default Address_Set 6>, $<NetworkConfig/default Address_Set 2>} && (tcp.dst == 443)
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: firewall
      rule: egress/1
      vpc: default
  ClusterNetworkPolicy/firewall ACL 7:
    in: <pods {} of {"matchLabels":{"team":"shop"}} Port_Group>
    tier: 0
    priority: 29729
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"shop"}} Port_Group> && ct.est && ip6.dst == {$<NetworkConfig/default Address_Set 8>, $<NetworkConfig/default Address_Set 4>} && (tcp.dst == 443)
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: firewall
      rule: egress/1
      vpc: default
  ClusterNetworkPolicy/firewall ACL 8:
    in: <pods {} of {"matchLabels":{"team":"shop"}} Port_Group>
    tier: 0
    priority: 29728
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"shop"}} Port_Group> && ip4.dst == {0.0.0.0/0}
    action: drop
    options:
      apply-after-lb: "true"
    external_ids:
      policy: firewall
      rule: egress/2
      vpc: default
  ClusterNetworkPolicy/firewall ACL 9:
    in: <pods {} of {"matchLabels":{"team":"shop"}} Port_Group>
    tier: 0
    priority: 29728
    direction: from-lport
    match: inport == @<pods {} of {"matchLabels":{"team":"shop"}} Port_Group> && ip4.dst == 10.96.0.10 && udp.dst == 53
    action: drop
    options:
      apply-after-lb: "true"
    external_ids:
      policy: firewall
      rule: egress/2
      vpc: default
reports:
  ClusterNetworkPolicy/firewall: nothing to say
