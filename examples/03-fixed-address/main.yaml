# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: ledger
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: ledger
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: ledger-members
spec:
  cidrs:
    - 10.3.0.0/24
    - fd00:10:3::/64
  excludes:
    - 10.3.0.2-10.3.0.9
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: ledger
  pools:
    - name: readers
      podSelector:
        matchLabels:
          app: reader
      ranges:
        - 10.3.0.200-10.3.0.209
  vpc: ledger
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  name: ledger-0
  namespace: ledger
spec:
  addresses:
    - 10.3.0.10
    - fd00:10:3::10
  mac: 0a:00:00:00:03:10
  subnet: ledger-members
  target:
    kind: Pod
    name: ledger-0
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  name: ledger-1
  namespace: ledger
spec:
  addresses:
    - 10.3.0.11
  subnet: ledger-members
  target:
    kind: Pod
    name: ledger-1
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  name: spare
  namespace: ledger
spec:
  addresses:
    - 10.3.0.20
  subnet: ledger-members
---
apiVersion: v1
kind: Pod
metadata:
  name: ledger-0
  namespace: ledger
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: ledger-ledger-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: ledger-1
  namespace: ledger
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: ledger-ledger-1
  nodeName: n2
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: reader
  name: reader
  namespace: ledger
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: ledger-reader
  nodeName: n2
  terminationGracePeriodSeconds: 1
