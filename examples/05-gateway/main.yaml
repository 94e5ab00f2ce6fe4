# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: lab
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: lab
---
apiVersion: subnetes.io/v1alpha1
kind: ProviderNetwork
metadata:
  name: campus
spec:
  uplinks:
    - interface: eth1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: campus-100
spec:
  cidrs:
    - 192.0.2.0/24
    - 2001:db8:2::/64
  excludes:
    - 192.0.2.2-192.0.2.99
  gateways:
    - 192.0.2.1
    - 2001:db8:2::1
  physical:
    providerNetwork: campus
    vlan: 100
  type: External
---
apiVersion: subnetes.io/v1alpha1
kind: Gateway
metadata:
  name: lab-edge
spec:
  external:
    addresses:
      - 192.0.2.100
      - 2001:db8:2::100
      - 192.0.2.101
      - 192.0.2.102
    subnet: campus-100
  placement:
    preferredNodes:
      - n2
      - n3
    replicas: 2
  vpc: lab
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: lab-benches
spec:
  cidrs:
    - 10.5.0.0/24
    - fd00:10:5::/64
  egress:
    gateways:
      - lab-edge
    mode: Centralized
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: lab
  vpc: lab
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: lab-mail
spec:
  cidrs:
    - 10.5.1.0/24
  egress:
    gateways:
      - lab-edge
    mode: Centralized
    snatAddresses:
      - 192.0.2.101
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: lab
  podSelector:
    matchLabels:
      app: mail
  vpc: lab
---
apiVersion: subnetes.io/v1alpha1
kind: Egress
metadata:
  name: lab-orders
spec:
  destinations:
    - 203.0.113.0/24
  gateways:
    - lab-edge
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: lab
  podSelector:
    matchLabels:
      app: orders
  snatAddresses:
    - 192.0.2.102
---
apiVersion: v1
kind: Pod
metadata:
  name: bench-0
  namespace: lab
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: lab-bench-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: bench-1
  namespace: lab
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: lab-bench-1
  nodeName: n2
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: mail
  name: mail-0
  namespace: lab
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: lab-mail-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: orders
  name: orders-0
  namespace: lab
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: lab-orders-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
