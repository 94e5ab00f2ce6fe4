rows:
  NetworkPolicy/g/both ACL 1:
    in: <pods {} of g Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {} of g Port_Group> && (ip4.src == $<pods {} of {"matchLabels":{"of":"red"}} Port_Group>_ip4 && ip4.dst == {10.3.0.0/24})
    action: allow-related
    external_ids:
      policy: g/both
      rule: ingress/0
      vpc: green
  NetworkPolicy/g/both ACL 2:
    in: <pods {} of g Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {} of g Port_Group> && (ip4.dst == $<pods {} of {"matchLabels":{"of":"red"}} Port_Group>_ip4 && ip4.src == {10.3.0.0/24}) && (tcp.dst == 443)
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: g/both
      rule: egress/0
      vpc: green
  NetworkPolicy/g/both ACL 3:
    in: <pods {} of g Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {} of g Port_Group> && (ip4.dst == $<pods {} with TCP/http of {"matchLabels":{"of":"red"}} Port_Group>_ip4 && ip4.src == {10.3.0.0/24}) && tcp.dst == 80
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: g/both
      rule: egress/0
      vpc: green
  NetworkPolicy/r/web ACL:
    in: <pods {} of r Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {} of r Port_Group> && (ip4.src == $<pods {} of {"matchLabels":{"of":"green"}} Port_Group>_ip4 && ip4.src == {10.3.0.0/24})
    action: allow-related
    external_ids:
      policy: r/web
      rule: ingress/0
      vpc: red
reports:
  NetworkPolicy/g/both: nothing to say
  NetworkPolicy/r/web: nothing to say
