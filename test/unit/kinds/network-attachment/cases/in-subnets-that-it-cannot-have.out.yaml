rows: {}
reports:
  NetworkAttachment/t/in-a-full-one:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False PodsWaiting: ips.subnetes.io t/p-y: Subnet full has no free IPv4 address (1 of 1 used)."
    Stalled: "True PodsWaiting: ips.subnetes.io t/p-y: Subnet full has no free IPv4 address (1 of 1 used)."
    status:
      pods:
        attached: 0
        pending: 0
        shadowed: 0
  NetworkAttachment/t/in-one-that-is-not-there:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: There is no Subnet nowhere. Reference another one, or ask the network admin to create it."
    Programmed: True Programmed
    Ready: "False RefNotFound: There is no Subnet nowhere. Reference another one, or ask the network admin to create it."
    Stalled: "True RefNotFound: There is no Subnet nowhere. Reference another one, or ask the network admin to create it."
    status:
      pods:
        attached: 0
        pending: 0
        shadowed: 0
  NetworkAttachment/t/in-one-that-does-not-permit-it:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotPermitted: Subnet closed does not permit namespace t (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace."
    Programmed: True Programmed
    Ready: "False RefNotPermitted: Subnet closed does not permit namespace t (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace."
    Stalled: "True RefNotPermitted: Subnet closed does not permit namespace t (spec.allowedNamespaces.from: Served). Use another Subnet, or ask the network admin to permit the namespace."
    status:
      pods:
        attached: 0
        pending: 0
        shadowed: 0
  NetworkAttachment/t/on-a-physical-network:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotPermitted: Subnet outside has type External and no vpc, so it can't connect pods. Use another Subnet, or ask the network admin to add spec.vpc."
    Programmed: True Programmed
    Ready: "False RefNotPermitted: Subnet outside has type External and no vpc, so it can't connect pods. Use another Subnet, or ask the network admin to add spec.vpc."
    Stalled: "True RefNotPermitted: Subnet outside has type External and no vpc, so it can't connect pods. Use another Subnet, or ask the network admin to add spec.vpc."
    status:
      pods:
        attached: 0
        pending: 0
        shadowed: 0
