rows:
  pods {} of {} Port_Group:
    name: <pods {} of {} Port_Group>
    external_ids:
      namespace-selector: "{}"
      pod-selector: "{}"
      vpc: one
  pods {} of {} ACL 1:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 32000
    direction: to-lport
    match: outport == @<pods {} of {} Port_Group> && (nd || nd_rs || nd_ra || mldv1 || mldv2)
    action: allow-related
  pods {} of {} ACL 2:
    in: <pods {} of {} Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: outport == @<pods {} of {} Port_Group> && (ip4.src == 169.254.128.2 || ip6.src == fdc7:9b1e:5ad2:1::2)
    action: allow-related
reports:
  pods {} of {}: nothing to say
