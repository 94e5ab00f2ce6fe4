kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec:
  vpc: a
  cidrs: [10.1.0.0/24]
  namespaceSelector: {}
  pools:
    - {name: batch, ranges: [10.1.0.100-10.1.0.119], namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: t}}, podSelector: {matchLabels: {app: batch}}}
---
kind: Namespace
metadata: {name: t, labels: {kubernetes.io/metadata.name: t}}
---
kind: Namespace
metadata: {name: u, labels: {kubernetes.io/metadata.name: u}}
---
kind: Pod
metadata: {name: batch-0, namespace: t, labels: {app: batch}}
---
kind: Pod
metadata: {name: web-0, namespace: t, labels: {app: web}}
---
# The pool selects the pod.
kind: IP
metadata: {name: selected, namespace: t}
spec: {subnet: web, addresses: [10.1.0.100], target: {kind: Pod, name: batch-0}}
---
# It selects the namespace of a reservation.
kind: IP
metadata: {name: reserved, namespace: t}
spec: {subnet: web, addresses: [10.1.0.101]}
---
kind: IP
metadata: {name: other-pod, namespace: t}
spec: {subnet: web, addresses: [10.1.0.102], target: {kind: Pod, name: web-0}}
---
kind: IP
metadata: {name: other-namespace, namespace: u}
spec: {subnet: web, addresses: [10.1.0.103]}
---
kind: IP
metadata: {name: was-there-before, namespace: u}
spec: {subnet: web, addresses: [10.1.0.104]}
status: {conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
