# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: store
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: store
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
  name: campus-200
spec:
  allowedNamespaces:
    from: Selector
    selector:
      matchLabels:
        kubernetes.io/metadata.name: store
  cidrs:
    - 198.18.0.0/24
    - 2001:db8:18::/64
  gateways:
    - 198.18.0.1
    - 2001:db8:18::1
  limits:
    addressesPerNamespace: 3
  physical:
    providerNetwork: campus
    vlan: 200
  type: External
---
apiVersion: subnetes.io/v1alpha1
kind: Gateway
metadata:
  name: store-edge
spec:
  external:
    addresses:
      - 198.18.0.10
      - 2001:db8:18::10
    subnet: campus-200
  vpc: store
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: store-floor
spec:
  cidrs:
    - 10.11.0.0/24
    - fd00:10:11::/64
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: store
  vpc: store
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  name: db-outside
  namespace: store
spec:
  addresses:
    - 198.18.0.50
    - 2001:db8:18::50
  floating: true
  subnet: campus-200
  target:
    kind: Pod
    name: db-0
---
apiVersion: subnetes.io/v1alpha1
kind: LoadBalancerIPPool
metadata:
  name: store-services
spec:
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: store
  subnet: campus-200
---
apiVersion: v1
kind: Service
metadata:
  name: till
  namespace: store
spec:
  ports:
    - port: 80
      targetPort: 8080
  selector:
    app: till
  type: LoadBalancer
---
apiVersion: v1
kind: Pod
metadata:
  name: db-0
  namespace: store
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: store-db-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: till
  name: till-0
  namespace: store
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: store-till-0
  nodeName: n2
  terminationGracePeriodSeconds: 1
