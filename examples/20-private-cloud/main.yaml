# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: branch
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: branch
spec:
  staticRoutes:
    - destination: 192.168.7.0/24
      forwarding: true
      name: vpn
      nextHops:
        - 10.220.0.100
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: branch-floor
spec:
  cidrs:
    - 10.220.0.0/24
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: branch
  virtualIPs:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: branch
  vpc: branch
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  name: router
  namespace: branch
spec:
  addresses:
    - 10.220.0.100
  subnet: branch-floor
  virtual:
    podSelector:
      matchLabels:
        app: router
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
  name: campus-220
spec:
  allowedNamespaces:
    from: Selector
    selector:
      matchLabels:
        kubernetes.io/metadata.name: branch
  cidrs:
    - 198.18.220.0/24
  gateways:
    - 198.18.220.1
  physical:
    providerNetwork: campus
    vlan: 220
  type: External
---
apiVersion: subnetes.io/v1alpha1
kind: Gateway
metadata:
  name: branch-edge
spec:
  external:
    subnet: campus-220
  qos:
    egress:
      rate: 100M
  vpc: branch
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  name: router-outside
  namespace: branch
spec:
  addresses:
    - 198.18.220.50
  floating: true
  qos:
    egress:
      rate: 10M
  subnet: campus-220
  target:
    kind: IP
    name: router
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: branch-wire
spec:
  allowedNamespaces:
    from: Selector
    selector:
      matchLabels:
        kubernetes.io/metadata.name: branch
  type: Unmanaged
---
apiVersion: subnetes.io/v1alpha1
kind: NetworkAttachment
metadata:
  name: wire
  namespace: branch
spec:
  interface: net1
  podSelector: {}
  subnet: branch-wire
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: router
  name: router-0
  namespace: branch
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: branch-router-0
  initContainers:
    - command:
        - sh
        - -c
        - ip address replace 10.220.0.100 dev eth0 && ip address replace 192.168.7.1 dev lo && ip address replace 172.20.0.1/24 dev net1
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: setup
      securityContext:
        capabilities:
          add:
            - NET_ADMIN
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: desk-0
  namespace: branch
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: branch-desk-0
  initContainers:
    - command:
        - sh
        - -c
        - ip address replace 172.20.0.2/24 dev net1
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: setup
      securityContext:
        capabilities:
          add:
            - NET_ADMIN
  nodeName: n2
  terminationGracePeriodSeconds: 1
