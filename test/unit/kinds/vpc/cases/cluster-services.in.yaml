# An attached Vpc with cluster DNS, a private one that uses it, and lists that don't hold.
kind: NetworkConfig
metadata: {name: default}
spec:
  serviceCidrs: [10.96.0.0/16]
  clusterServices: [{namespace: kube-system, name: kube-dns}]
---
kind: Namespace
metadata: {name: kube-system}
---
kind: Service
metadata: {name: kube-dns, namespace: kube-system}
spec:
  clusterIPs: [10.96.0.10]
  ports: [{name: dns, protocol: UDP, port: 53}]
---
kind: EndpointSlice
metadata: {name: kube-dns-1, namespace: kube-system, labels: {kubernetes.io/service-name: kube-dns}}
addressType: IPv4
ports: [{name: dns, protocol: UDP, port: 53}]
endpoints: [{addresses: [10.244.0.9]}]
---
kind: Service
metadata: {name: hidden, namespace: kube-system}
spec:
  clusterIPs: [None]
  ports: [{port: 80}]
---
kind: Vpc
metadata: {name: home}
spec: {nodeAttachment: {cidrs: [100.64.0.0/16]}}
---
kind: Subnet
metadata: {name: home}
spec: {vpc: home, cidrs: [10.244.0.0/16], default: true}
---
kind: Vpc
metadata: {name: attached}
spec: {nodeAttachment: {cidrs: [100.65.0.0/16], interface: ovn1}}
---
kind: Subnet
metadata: {name: attached}
spec: {vpc: attached, cidrs: [10.245.0.0/16]}
---
kind: Vpc
metadata: {name: private}
---
kind: Vpc
metadata: {name: without}
spec: {clusterServices: []}
---
kind: Vpc
metadata: {name: mistaken}
spec:
  clusterServices:
    - {namespace: kube-system, name: kube-dns}
    - {namespace: kube-system, name: hidden}
---
kind: Vpc
metadata: {name: missing}
spec:
  clusterServices: [{namespace: kube-system, name: nowhere}]
---
kind: Vpc
metadata: {name: covered}
spec:
  clusterServices: [{namespace: kube-system, name: kube-dns}]
---
kind: Subnet
metadata: {name: covered}
spec: {vpc: covered, cidrs: [10.96.0.0/24]}
