rows:
  pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 1:
    name: <pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 1>
    external_ids:
      namespace: shop
      pod-selector: '{"matchLabels":{"a":"b","c":"d"}}'
      vpc: one
  pods {"matchLabels":{"a":"b","c":"d"}} of shop ACL 1:
    in: <pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 1>
    tier: 0
    priority: 32000
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 1> && (nd || nd_rs || nd_ra || mldv1 || mldv2)
    action: allow-related
  pods {"matchLabels":{"a":"b","c":"d"}} of shop ACL 2:
    in: <pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 1>
    tier: 0
    priority: 30500
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 1> && (ip4.src == 169.254.128.2 || ip6.src == fdc7:9b1e:5ad2:1::2)
    action: allow-related
  pods {"matchLabels":{"a":"b","c":"d"}} of shop ACL 3:
    in: <pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 1>
    tier: 1
    priority: 2002
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 1> && (ip4.src == 169.254.169.5 || ip6.src == fd69::5)
    action: allow-related
  pods {"matchLabels":{"a":"b","c":"d"}} of shop ACL 4:
    in: <pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 1>
    tier: 1
    priority: 2000
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 1> && ip
    action: drop
  pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 2:
    name: <pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 2>
    external_ids:
      namespace: shop
      pod-selector: '{"matchLabels":{"a":"b","c":"d"}}'
      vpc: two
  pods {"matchLabels":{"a":"b","c":"d"}} of shop ACL 5:
    in: <pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 2>
    tier: 0
    priority: 32000
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 2> && (nd || nd_rs || nd_ra || mldv1 || mldv2)
    action: allow-related
  pods {"matchLabels":{"a":"b","c":"d"}} of shop ACL 6:
    in: <pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 2>
    tier: 0
    priority: 30500
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 2> && (ip4.src == 169.254.128.2 || ip6.src == fdc7:9b1e:5ad2:1::2)
    action: allow-related
  pods {"matchLabels":{"a":"b","c":"d"}} of shop ACL 7:
    in: <pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 2>
    tier: 1
    priority: 2002
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 2> && (ip4.src == 169.254.169.5 || ip6.src == fd69::5)
    action: allow-related
  pods {"matchLabels":{"a":"b","c":"d"}} of shop ACL 8:
    in: <pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 2>
    tier: 1
    priority: 2000
    direction: to-lport
    match: outport == @<pods {"matchLabels":{"a":"b","c":"d"}} of shop Port_Group 2> && ip
    action: drop
  pods {"matchLabels":{"a":"b","c":"d"}} with TCP/http of shop Port_Group 1:
    name: <pods {"matchLabels":{"a":"b","c":"d"}} with TCP/http of shop Port_Group 1>
    external_ids:
      namespace: shop
      pod-selector: '{"matchLabels":{"a":"b","c":"d"}}'
      port: TCP/http=80
      vpc: one
  pods {"matchLabels":{"a":"b","c":"d"}} with TCP/http of shop Port_Group 2:
    name: <pods {"matchLabels":{"a":"b","c":"d"}} with TCP/http of shop Port_Group 2>
    external_ids:
      namespace: shop
      pod-selector: '{"matchLabels":{"a":"b","c":"d"}}'
      port: TCP/http=8080
      vpc: one
  pods {"matchLabels":{"a":"b","c":"d"}} with TCP/http of shop Port_Group 3:
    name: <pods {"matchLabels":{"a":"b","c":"d"}} with TCP/http of shop Port_Group 3>
    external_ids:
      namespace: shop
      pod-selector: '{"matchLabels":{"a":"b","c":"d"}}'
      port: TCP/http=80
      vpc: two
  pods {"matchLabels":{"a":"b","c":"d"}} with TCP/http of shop Port_Group 4:
    name: <pods {"matchLabels":{"a":"b","c":"d"}} with TCP/http of shop Port_Group 4>
    external_ids:
      namespace: shop
      pod-selector: '{"matchLabels":{"a":"b","c":"d"}}'
      port: TCP/http=8080
      vpc: two
reports:
  pods {"matchLabels":{"a":"b","c":"d"}} of shop: nothing to say
  pods {"matchLabels":{"a":"b","c":"d"}} with TCP/http of shop: nothing to say
