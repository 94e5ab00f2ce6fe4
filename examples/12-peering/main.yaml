# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: mill
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: mill
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: mill-floor
spec:
  cidrs:
    - 10.12.0.0/24
    - fd00:10:12::/64
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: mill
  vpc: mill
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: mill-machines
spec:
  cidrs:
    - 10.12.1.0/24
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: mill
  podSelector:
    matchLabels:
      kind: machine
  vpc: mill
---
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: bakery
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: bakery
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: bakery-floor
spec:
  cidrs:
    - 10.13.0.0/24
    - fd00:10:13::/64
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: bakery
  vpc: bakery
---
apiVersion: subnetes.io/v1alpha1
kind: VpcPeering
metadata:
  name: mill-bakery
spec:
  cidrs:
    - 10.12.0.0/24
    - fd00:10:12::/64
  peer: bakery
  vpc: mill
---
apiVersion: v1
kind: Service
metadata:
  name: orders
  namespace: mill
spec:
  ports:
    - port: 80
      targetPort: 8080
  selector:
    app: orders
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders-of-the-bakery
  namespace: mill
spec:
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: bakery
  podSelector:
    matchLabels:
      app: orders
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: orders
  name: orders-0
  namespace: mill
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: mill-orders-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: miller-0
  namespace: mill
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: mill-miller-0
  nodeName: n2
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: baker-0
  namespace: bakery
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: bakery-baker-0
  nodeName: n2
  terminationGracePeriodSeconds: 1
