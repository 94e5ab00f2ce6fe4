rows: {}
reports:
  NetworkAttachment/t/storage:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True InForce
    status:
      pods:
        attached: 1
        pending: 0
        shadowed: 0
  NetworkAttachment/t/backup:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True NotRequested: No selected pod has asked for the interface. With Multus installed, write backup in a pod's annotation k8s.v1.cni.cncf.io/networks, or as multus.networkName in a VirtualMachine."
    status:
      pods:
        attached: 0
        pending: 0
        shadowed: 0
