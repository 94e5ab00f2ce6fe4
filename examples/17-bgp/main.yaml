# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  name: kiosk
---
apiVersion: v1
kind: Service
metadata:
  name: news
  namespace: kiosk
spec:
  loadBalancerIP: 198.19.1.80
  ports:
    - port: 80
      targetPort: 8080
  selector:
    app: news
  type: LoadBalancer
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: news
  name: news-0
  namespace: kiosk
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: kiosk-news-0
  nodeName: n2
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: harbour
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: harbour
---
apiVersion: subnetes.io/v1alpha1
kind: ProviderNetwork
metadata:
  name: routed
spec:
  uplinks:
    - routed: true
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: routed-outside
spec:
  allowedNamespaces:
    from: Selector
    selector:
      matchLabels:
        kubernetes.io/metadata.name: harbour
  cidrs:
    - 198.19.2.0/24
  gateways:
    - 198.19.2.1
  physical:
    providerNetwork: routed
  type: External
---
apiVersion: subnetes.io/v1alpha1
kind: Gateway
metadata:
  name: harbour-edge
spec:
  external:
    addresses:
      - 198.19.2.10
    subnet: routed-outside
  placement:
    preferredNodes:
      - n1
  vpc: harbour
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: harbour-yard
spec:
  cidrs:
    - 10.17.0.0/24
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: harbour
  vpc: harbour
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  name: stock-outside
  namespace: harbour
spec:
  addresses:
    - 198.19.2.50
  floating: true
  subnet: routed-outside
  target:
    kind: Pod
    name: stock-0
---
apiVersion: v1
kind: Pod
metadata:
  name: stock-0
  namespace: harbour
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: harbour-stock-0
  nodeName: n3
  terminationGracePeriodSeconds: 1
---
apiVersion: subnetes.io/v1alpha1
kind: LoadBalancerIPPool
metadata:
  name: kiosk
spec:
  cidrs:
    - 198.19.1.0/24
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: kiosk
---
apiVersion: subnetes.io/v1alpha1
kind: BGPPeer
metadata:
  name: fabric
spec:
  announce:
    - loadBalancerIPPool: kiosk
    - subnet: routed-outside
  localASN: 65001
  routers:
    - address: 172.30.0.254
      asn: 65000
