rows: {}
reports:
  NetworkAttachment/t/fine:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True NoMatchingPods: No pod of this namespace matches podSelector. New pods that do get the interface."
    status:
      pods:
        attached: 0
        pending: 0
        shadowed: 0
  NetworkAttachment/t/missing:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Service missing (spec.services) not found. Create it without a selector, or remove the entry."
    Programmed: True Programmed
    Ready: "False RefNotFound: Service missing (spec.services) not found. Create it without a selector, or remove the entry."
    Stalled: "True RefNotFound: Service missing (spec.services) not found. Create it without a selector, or remove the entry."
    status:
      pods:
        attached: 0
        pending: 0
        shadowed: 0
  NetworkAttachment/t/selecting:
    Accepted: True Accepted
    ResolvedRefs: "False ServiceHasEndpoints: Service selecting (spec.services) has a selector, so Kubernetes leads it to eth0. Create the Service again without spec.selector: this NetworkAttachment selects the pods."
    Programmed: True Programmed
    Ready: "False ServiceHasEndpoints: Service selecting (spec.services) has a selector, so Kubernetes leads it to eth0. Create the Service again without spec.selector: this NetworkAttachment selects the pods."
    Stalled: "True ServiceHasEndpoints: Service selecting (spec.services) has a selector, so Kubernetes leads it to eth0. Create the Service again without spec.selector: this NetworkAttachment selects the pods."
    status:
      pods:
        attached: 0
        pending: 0
        shadowed: 0
