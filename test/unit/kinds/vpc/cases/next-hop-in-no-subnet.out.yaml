rows: {}
reports:
  Vpc/a:
    Accepted: True Accepted
    ResolvedRefs: "False NextHopUnreachable: Next hop 10.9.0.1 of staticRoutes out is in no Subnet of Vpc a. Create such a Subnet, or use a next hop inside an existing one: kubectl get vsub --field-selector spec.vpc=a"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False NextHopUnreachable: Next hop 10.9.0.1 of staticRoutes out is in no Subnet of Vpc a. Create such a Subnet, or use a next hop inside an existing one: kubectl get vsub --field-selector spec.vpc=a"
    Stalled: "True NextHopUnreachable: Next hop 10.9.0.1 of staticRoutes out is in no Subnet of Vpc a. Create such a Subnet, or use a next hop inside an existing one: kubectl get vsub --field-selector spec.vpc=a"
    status:
      router: vpc/a
      subnets: 1
      gateways: 0
      attachedNodes: 0
      link: 274
