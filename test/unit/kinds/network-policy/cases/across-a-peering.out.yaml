rows:
  NetworkPolicy/r/web-and-its-database ACL 1:
    in: <pods {} of r Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {} of r Port_Group> && (ip4.src == $<pods {} of {"matchLabels":{"team":"g"}} Port_Group>_ip4 && ip4.src == {10.3.0.0/24})
    action: allow-related
    external_ids:
      policy: r/web-and-its-database
      rule: ingress/0
      vpc: red
  NetworkPolicy/r/web-and-its-database ACL 2:
    in: <pods {} of r Port_Group>
    tier: 1
    priority: 2001
    direction: from-lport
    match: inport == @<pods {} of r Port_Group> && (ip4.dst == $<pods {} with TCP/sql of {"matchLabels":{"team":"g"}} Port_Group>_ip4 && ip4.dst == {10.3.0.0/24}) && tcp.dst == 5432
    action: allow-related
    options:
      apply-after-lb: "true"
    external_ids:
      policy: r/web-and-its-database
      rule: egress/0
      vpc: red
  NetworkPolicy/g/database ACL 1:
    in: <pods {} of g Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {} of g Port_Group> && (ip4.src == {$<pods {} of {} Port_Group 1>_ip4} || (ip4.src == $<pods {} of {} Port_Group 2>_ip4 && ip4.src == {10.2.0.0/24}))
    action: allow-related
    external_ids:
      policy: g/database
      rule: ingress/0
      vpc: green
  NetworkPolicy/g/database ACL 2:
    in: <pods {} of g Port_Group>
    tier: 1
    priority: 2001
    direction: to-lport
    match: outport == @<pods {} of g Port_Group> && ip6.src == {$<pods {} of {} Port_Group 1>_ip6}
    action: allow-related
    external_ids:
      policy: g/database
      rule: ingress/0
      vpc: green
reports:
  NetworkPolicy/r/web-and-its-database: nothing to say
  NetworkPolicy/g/database: nothing to say
