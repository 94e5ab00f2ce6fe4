rows: {}
reports:
  NetworkAttachment/t/fast:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False PodsWaiting: ips.subnetes.io t/db-1-y: Interface net1 of pod db-1 is to be a device of vendor.com/vf, and no container of the pod requests one. Add vendor.com/vf to resources.limits of a container, and recreate the pod."
    Stalled: "True PodsWaiting: ips.subnetes.io t/db-1-y: Interface net1 of pod db-1 is to be a device of vendor.com/vf, and no container of the pod requests one. Add vendor.com/vf to resources.limits of a container, and recreate the pod."
    status:
      pods:
        attached: 1
        pending: 0
        shadowed: 0
