rows: {}
reports:
  LoadBalancerIPPool/fine:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      ipv4:
        total: "253"
        used: "2"
        available: "251"
  LoadBalancerIPPool/of-pods:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotAccepted: Subnet pods is not of type External. Create a pool for one that is: kubectl get vsub --field-selector spec.type=External"
    Programmed: True Programmed
    Ready: "False RefNotAccepted: Subnet pods is not of type External. Create a pool for one that is: kubectl get vsub --field-selector spec.type=External"
    Stalled: "True RefNotAccepted: Subnet pods is not of type External. Create a pool for one that is: kubectl get vsub --field-selector spec.type=External"
    status: {}
  LoadBalancerIPPool/of-nothing:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Subnet missing not found. Create it, or a pool for another one: kubectl get vsub --field-selector spec.type=External"
    Programmed: True Programmed
    Ready: "False RefNotFound: Subnet missing not found. Create it, or a pool for another one: kubectl get vsub --field-selector spec.type=External"
    Stalled: "True RefNotFound: Subnet missing not found. Create it, or a pool for another one: kubectl get vsub --field-selector spec.type=External"
    status: {}
