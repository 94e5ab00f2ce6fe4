rows: {}
reports:
  Subnet/host-bits:
    Accepted: "False Invalid: spec.cidrs: 10.1.0.5/24 is not in canonical form. Write 10.1.0.0/24."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Invalid: spec.cidrs: 10.1.0.5/24 is not in canonical form. Write 10.1.0.0/24."
    Stalled: "True Invalid: spec.cidrs: 10.1.0.5/24 is not in canonical form. Write 10.1.0.0/24."
    status:
      logicalSwitch: subnet/host-bits
      namespaces:
        serving: 0
        shadowed: []
  Subnet/nonsense:
    Accepted: "False Invalid: spec.cidrs: ten is not a CIDR. Use a form such as 10.0.0.0/24 or fd00::/64."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Invalid: spec.cidrs: ten is not a CIDR. Use a form such as 10.0.0.0/24 or fd00::/64."
    Stalled: "True Invalid: spec.cidrs: ten is not a CIDR. Use a form such as 10.0.0.0/24 or fd00::/64."
    status:
      logicalSwitch: subnet/nonsense
      namespaces:
        serving: 0
        shadowed: []
  Subnet/two-of-one-family:
    Accepted: "False Invalid: spec.cidrs: use one CIDR, or one of each family."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Invalid: spec.cidrs: use one CIDR, or one of each family."
    Stalled: "True Invalid: spec.cidrs: use one CIDR, or one of each family."
    status:
      logicalSwitch: subnet/two-of-one-family
      namespaces:
        serving: 0
        shadowed: []
  Subnet/gateway-elsewhere:
    Accepted: "False Invalid: spec.gateways: 10.5.0.1 is in none of the cidrs. Use an address inside them."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Invalid: spec.gateways: 10.5.0.1 is in none of the cidrs. Use an address inside them."
    Stalled: "True Invalid: spec.gateways: 10.5.0.1 is in none of the cidrs. Use an address inside them."
    status:
      logicalSwitch: subnet/gateway-elsewhere
      namespaces:
        serving: 0
        shadowed: []
  Subnet/bad-exclude:
    Accepted: "False Invalid: spec.excludes: ten is not an address or range. Use a form such as 10.0.0.5 or 10.0.0.5-10.0.0.9."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Invalid: spec.excludes: ten is not an address or range. Use a form such as 10.0.0.5 or 10.0.0.5-10.0.0.9."
    Stalled: "True Invalid: spec.excludes: ten is not an address or range. Use a form such as 10.0.0.5 or 10.0.0.5-10.0.0.9."
    status:
      logicalSwitch: subnet/bad-exclude
      namespaces:
        serving: 0
        shadowed: []
