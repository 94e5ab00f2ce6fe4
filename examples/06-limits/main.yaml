# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/default-subnet: never
  name: studio
---
apiVersion: subnetes.io/v1alpha1
kind: QoSPolicy
metadata:
  name: render
  namespace: studio
spec:
  egress:
    dscp: 8
    rate: 10M
  ingress:
    rate: 20M
  podSelector:
    matchLabels:
      app: render
  rules:
    - cidrs:
        - 10.6.0.200/32
      direction: Egress
      name: archive
      unlimited: true
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: studio
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: studio-floor
spec:
  cidrs:
    - 10.6.0.0/24
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: studio
  qos:
    egress:
      rate: 30M
    ingress:
      rate: 30M
  vpc: studio
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  name: archive-0
  namespace: studio
spec:
  addresses:
    - 10.6.0.200
  subnet: studio-floor
  target:
    kind: Pod
    name: archive-0
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: render
  name: render-0
  namespace: studio
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: studio-render-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: edit
  name: edit-0
  namespace: studio
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: studio-edit-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: edit
  name: edit-1
  namespace: studio
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: studio-edit-1
  nodeName: n2
  terminationGracePeriodSeconds: 1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: archive
  name: archive-0
  namespace: studio
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: studio-archive-0
  nodeName: n2
  terminationGracePeriodSeconds: 1
