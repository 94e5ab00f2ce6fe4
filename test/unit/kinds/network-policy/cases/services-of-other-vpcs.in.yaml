# In a private Vpc with cluster DNS a rule that allows the DNS pods allows the Service. The API server stays out of reach.
kind: NetworkConfig
metadata: {name: default}
spec:
  clusterServices: [{namespace: kube-system, name: kube-dns}, {namespace: default, name: kubernetes}]
---
kind: Namespace
metadata: {name: kube-system}
---
kind: Namespace
metadata: {name: t}
---
kind: Service
metadata: {name: kube-dns, namespace: kube-system}
spec:
  clusterIPs: [10.96.0.10]
  ports: [{name: dns, protocol: UDP, port: 53}, {name: metrics, protocol: TCP, port: 9153}]
---
kind: EndpointSlice
metadata: {name: kube-dns-1, namespace: kube-system, labels: {kubernetes.io/service-name: kube-dns}}
addressType: IPv4
ports: [{name: dns, protocol: UDP, port: 1053}, {name: metrics, protocol: TCP, port: 9153}]
endpoints: [{addresses: [10.244.0.9], targetRef: {kind: Pod, namespace: kube-system, name: coredns}}]
---
kind: Pod
metadata: {name: coredns, namespace: kube-system, labels: {k8s-app: kube-dns}}
spec: {nodeName: n1, containers: [{ports: [{name: dns, protocol: UDP, containerPort: 1053}]}]}
---
kind: Service
metadata: {name: kubernetes, namespace: default}
spec:
  clusterIPs: [10.96.0.1]
  ports: [{name: https, port: 443}]
---
kind: EndpointSlice
metadata: {name: kubernetes, namespace: default, labels: {kubernetes.io/service-name: kubernetes}}
addressType: IPv4
ports: [{name: https, port: 6443}]
endpoints: [{addresses: [192.0.2.1]}]
---
kind: Vpc
metadata: {name: home}
spec: {nodeAttachment: {}}
---
kind: Subnet
metadata: {name: home}
spec: {vpc: home, cidrs: [10.244.0.0/16], default: true}
---
kind: IP
metadata: {name: coredns, namespace: kube-system}
spec: {subnet: home, addresses: [10.244.0.9], target: {kind: Pod, name: coredns}}
status: {uid: uid-of-kube-system-coredns, node: n1}
---
kind: Vpc
metadata: {name: shop}
---
kind: Subnet
metadata: {name: shop}
spec: {vpc: shop, cidrs: [10.1.0.0/24]}
---
kind: IP
metadata: {name: web, namespace: t}
spec: {subnet: shop, addresses: [10.1.0.5], target: {kind: Pod, name: web}}
---
kind: NetworkPolicy
metadata: {name: only-names, namespace: t}
spec:
  podSelector: {}
  policyTypes: [Egress]
  egress:
    - to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}]
      ports: [{protocol: UDP, port: dns}]
