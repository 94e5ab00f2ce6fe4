rows: {}
reports:
  VpcClaim/shop/huge:
    Accepted: "False QuotaExceeded: Subnet web needs 4,096 addresses, and namespace shop has 1,024 of 1,024 left. Write prefixLength: 22 or a larger number."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Nothing is granted."
    Ready: "False QuotaExceeded: Subnet web needs 4,096 addresses, and namespace shop has 1,024 of 1,024 left. Write prefixLength: 22 or a larger number."
    Stalled: "True QuotaExceeded: Subnet web needs 4,096 addresses, and namespace shop has 1,024 of 1,024 left. Write prefixLength: 22 or a larger number."
    status:
      class: standard
      limits:
        claims: 1
        subnets: 2
        ipv4Addresses: 1024
  VpcClaim/shop/large:
    Accepted: "False Exhausted: VpcClass standard has no free /22. The largest free range is a /23. Ask for that, or ask the network admin for more ranges."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Nothing is granted."
    Ready: "False Exhausted: VpcClass standard has no free /22. The largest free range is a /23. Ask for that, or ask the network admin for more ranges."
    Reconciling: "True Exhausted: VpcClass standard has no free /22. The largest free range is a /23. Ask for that, or ask the network admin for more ranges."
    status:
      class: standard
      limits:
        claims: 1
        subnets: 2
        ipv4Addresses: 1024
  VpcClaim/shop/own:
    Accepted: "False RefNotPermitted: VpcClass standard permits no own ranges. Remove cidrs."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Nothing is granted."
    Ready: "False RefNotPermitted: VpcClass standard permits no own ranges. Remove cidrs."
    Stalled: "True RefNotPermitted: VpcClass standard permits no own ranges. Remove cidrs."
    status:
      class: standard
      limits:
        claims: 1
        subnets: 2
        ipv4Addresses: 1024
