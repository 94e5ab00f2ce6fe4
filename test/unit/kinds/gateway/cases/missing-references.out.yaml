rows: {}
reports:
  Gateway/no-vpc:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Vpc b not found. Create it, or create the Gateway in another one: kubectl get vpc"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotFound: Vpc b not found. Create it, or create the Gateway in another one: kubectl get vpc"
    Stalled: "True RefNotFound: Vpc b not found. Create it, or create the Gateway in another one: kubectl get vpc"
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 2207
  Gateway/no-subnet:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Subnet other (external.subnet) not found. Create it with type: External, or create the Gateway on another one: kubectl get vsub --field-selector spec.type=External"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotFound: Subnet other (external.subnet) not found. Create it with type: External, or create the Gateway on another one: kubectl get vsub --field-selector spec.type=External"
    Stalled: "True RefNotFound: Subnet other (external.subnet) not found. Create it with type: External, or create the Gateway on another one: kubectl get vsub --field-selector spec.type=External"
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 3991
  Gateway/not-external:
    Accepted: True Accepted
    ResolvedRefs: "False NotExternal: Subnet web (external.subnet) has type Overlay. Create the Gateway on a Subnet of type External: kubectl get vsub --field-selector spec.type=External"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False NotExternal: Subnet web (external.subnet) has type Overlay. Create the Gateway on a Subnet of type External: kubectl get vsub --field-selector spec.type=External"
    Stalled: "True NotExternal: Subnet web (external.subnet) has type Overlay. Create the Gateway on a Subnet of type External: kubectl get vsub --field-selector spec.type=External"
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 2290
  Gateway/no-provider-network:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotAccepted: Subnet nowhere is not in force: ProviderNetwork missing not found. Create it: kubectl get vprov"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotAccepted: Subnet nowhere is not in force: ProviderNetwork missing not found. Create it: kubectl get vprov"
    Stalled: "True RefNotAccepted: Subnet nowhere is not in force: ProviderNetwork missing not found. Create it: kubectl get vprov"
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 197
  Gateway/of-a-vpc-that-goes:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotAccepted: Vpc going is being deleted. Create the Gateway in another Vpc."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotAccepted: Vpc going is being deleted. Create the Gateway in another Vpc."
    Stalled: "True RefNotAccepted: Vpc going is being deleted. Create the Gateway in another Vpc."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 1409
  Gateway/on-a-subnet-that-goes:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotAccepted: Subnet going is being deleted. Create the Gateway on another Subnet."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotAccepted: Subnet going is being deleted. Create the Gateway on another Subnet."
    Stalled: "True RefNotAccepted: Subnet going is being deleted. Create the Gateway on another Subnet."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 3616
  Gateway/same-inside-and-outside:
    Accepted: "False Overlap: 192.0.2.0/24 of Subnet ext (external.subnet) overlaps 192.0.2.128/25 of subnets.subnetes.io same-as-outside, which was accepted first. Create the Gateway on another External Subnet, or delete same-as-outside."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Overlap: 192.0.2.0/24 of Subnet ext (external.subnet) overlaps 192.0.2.128/25 of subnets.subnetes.io same-as-outside, which was accepted first. Create the Gateway on another External Subnet, or delete same-as-outside."
    Stalled: "True Overlap: 192.0.2.0/24 of Subnet ext (external.subnet) overlaps 192.0.2.128/25 of subnets.subnetes.io same-as-outside, which was accepted first. Create the Gateway on another External Subnet, or delete same-as-outside."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 2148
