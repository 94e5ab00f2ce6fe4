# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: shop
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: shop
spec:
  nodeAttachment:
    cidrs:
      - 100.65.0.0/16
      - fd00:100:65::/112
    interface: ovn1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: shop-web
spec:
  cidrs:
    - 10.2.0.0/24
    - fd00:10:2::/64
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: shop
  vpc: shop
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: shop-db
spec:
  cidrs:
    - 10.2.1.0/24
    - fd00:10:2:1::/64
  isolation:
    allowFrom:
      - subnet: shop-web
    mode: Private
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: shop
  podSelector:
    matchLabels:
      app: db
  vpc: shop
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: shop-batch
spec:
  cidrs:
    - 10.2.2.0/24
    - fd00:10:2:2::/64
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: shop
  podSelector:
    matchLabels:
      app: batch
  vpc: shop
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: web
  name: web-0
  namespace: shop
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: shop-web-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: web
  name: web-1
  namespace: shop
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: shop-web-1
  nodeName: n2
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: db
  name: db-0
  namespace: shop
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: shop-db-0
  nodeName: n2
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: db
  name: db-1
  namespace: shop
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: shop-db-1
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: batch
  name: batch-0
  namespace: shop
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: shop-batch-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
