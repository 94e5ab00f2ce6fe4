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
    Ready: "True NotRequested: No selected pod has asked for the interface. Create a NetworkAttachmentDefinition with \"type\": \"subnetes\" and \"attachment\": \"backup\", and name it in the pods' annotation k8s.v1.cni.cncf.io/networks."
    status:
      pods:
        attached: 0
        pending: 0
        shadowed: 0
