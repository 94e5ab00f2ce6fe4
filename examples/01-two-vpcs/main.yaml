# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: red
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: red
spec:
  clusterServices:
    - name: kube-dns
      namespace: kube-system
    - name: kubernetes
      namespace: default
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: red-web
spec:
  cidrs:
    - 10.1.0.0/24
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: red
  vpc: red
---
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: blue
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: blue
spec:
  clusterServices:
    - name: kube-dns
      namespace: kube-system
    - name: kubernetes
      namespace: default
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: blue-web
spec:
  cidrs:
    - 10.1.0.0/24
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: blue
  vpc: blue
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  namespace: red
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: red-web-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1
  namespace: red
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: red-web-1
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: web-2
  namespace: red
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: red-web-2
  nodeName: n2
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: web-0
  namespace: blue
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: blue-web-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: web-1
  namespace: blue
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: blue-web-1
  nodeName: n2
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: web-2
  namespace: blue
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: blue-web-2
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  name: web-3
  namespace: blue
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: blue-web-3
  nodeName: n2
  terminationGracePeriodSeconds: 1
