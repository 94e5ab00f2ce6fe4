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
spec:
  clusterServices:
    - name: kube-dns
      namespace: kube-system
---
apiVersion: subnetes.io/v1alpha1
kind: SecurityGroup
metadata:
  name: mill-orders
  namespace: mill
spec:
  ingress:
    - name: tcp-8080
      peers:
        - group: bakery-floor
          namespace: bakery
      ports:
        - port: 8080
          protocol: TCP
  podSelector:
    matchLabels:
      app: orders
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: mill-orders
spec:
  cidrs:
    - 10.12.228.0/24
    - fd00:10:12:8e4::/64
  defaultIngress: Deny
  egress:
    mode: None
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: mill
  podSelector:
    matchLabels:
      app: orders
  retain: StatefulSetsAndVirtualMachines
  vpc: mill
---
apiVersion: subnetes.io/v1alpha1
kind: VpcPeering
metadata:
  name: bakery-mill
spec:
  peer: mill
  vpc: bakery
---
apiVersion: subnetes.io/v1alpha1
kind: SecurityGroup
metadata:
  name: mill-floor
  namespace: mill
spec:
  ingress:
    - name: icmp
      peers:
        - group: bakery-floor
          namespace: bakery
      ports:
        - protocol: ICMP
  podSelector:
    matchExpressions:
      - key: app
        operator: NotIn
        values:
          - orders
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: mill-floor
spec:
  cidrs:
    - 10.12.179.0/24
    - fd00:10:12:19b3::/64
  defaultIngress: Deny
  egress:
    mode: None
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: mill
  podSelector:
    matchExpressions:
      - key: app
        operator: NotIn
        values:
          - orders
  retain: StatefulSetsAndVirtualMachines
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
spec:
  clusterServices:
    - name: kube-dns
      namespace: kube-system
---
apiVersion: subnetes.io/v1alpha1
kind: SecurityGroup
metadata:
  name: bakery-floor
  namespace: bakery
spec:
  ingress: []
  podSelector: {}
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: bakery-floor
spec:
  cidrs:
    - 10.13.179.0/24
    - fd00:10:13:19b3::/64
  defaultIngress: Deny
  egress:
    mode: None
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: bakery
  podSelector: {}
  retain: StatefulSetsAndVirtualMachines
  vpc: bakery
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
