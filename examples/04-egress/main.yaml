# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: office
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: office
spec:
  nodeAttachment:
    cidrs:
      - 100.66.0.0/16
      - fd00:100:66::/112
    interface: ovn2
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: office-desks
spec:
  cidrs:
    - 10.4.0.0/24
    - fd00:10:4::/64
  egress:
    mode: Distributed
    snatExceptions:
      - 172.20.0.0/16
      - fd20::/16
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: office
  vpc: office
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: office-safe
spec:
  cidrs:
    - 10.4.1.0/24
    - fd00:10:4:1::/64
  egress:
    mode: None
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: office
  podSelector:
    matchLabels:
      app: safe
  vpc: office
---
apiVersion: v1
kind: Pod
metadata:
  name: desk-0
  namespace: office
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: office-desk-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: desk-1
  namespace: office
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: office-desk-1
  nodeName: n2
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: safe
  name: safe-0
  namespace: office
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: office-safe-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
