# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: depot
---
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: disks
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: depot
spec: {}
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: depot-web
spec:
  cidrs:
    - 10.13.0.0/24
    - fd00:10:13::/64
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: depot
  vpc: depot
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: disks
spec: {}
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: disks-storage
spec:
  allowedNamespaces:
    from: All
  cidrs:
    - 10.13.0.0/24
    - fd00:10:13::/64
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: disks
  vpc: disks
---
apiVersion: subnetes.io/v1alpha1
kind: NetworkAttachment
metadata:
  name: storage
  namespace: depot
spec:
  interface: net1
  podSelector:
    matchLabels:
      app: db
  subnet: disks-storage
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: db
  name: db-0
  namespace: depot
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: depot-db-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  namespace: depot
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: depot-web-0
  nodeName: n2
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: disk-0
  namespace: disks
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: disks-disk-0
  nodeName: n2
  terminationGracePeriodSeconds: 1
