# OVN-Kubernetes' agent has answered on one Windows node and not on the other. Our nodes' adjacent ranges are joined.
kind: NetworkConfig
metadata: {name: default}
spec:
  hybridOverlay: {agent: OVNKubernetes, endpoints: [{name: rack, address: 192.0.2.70, mac: "02:00:00:00:07:01", cidrs: [10.244.200.0/24]}]}
---
{kind: Vpc, metadata: {name: default}, spec: {nodeAttachment: {}}}
---
{kind: Subnet, metadata: {name: default}, spec: {vpc: default, cidrs: [10.244.0.0/16], default: true}}
---
{kind: Node, metadata: {name: n1}, spec: {podCIDR: 10.244.0.0/24}}
---
{kind: Node, metadata: {name: n2}, spec: {podCIDR: "fd00::/64", podCIDRs: ["fd00::/64", 10.244.1.0/24]}}
---
kind: Node
metadata:
  name: w1
  labels: {kubernetes.io/os: windows}
  annotations: {k8s.ovn.org/hybrid-overlay-node-subnet: 10.244.21.0/24, k8s.ovn.org/hybrid-overlay-distributed-router-gateway-mac: 00-15-5D-0A-0B-0C}
spec: {podCIDR: 10.244.21.0/24}
status: {addresses: [{type: InternalIP, address: 192.0.2.21}]}
---
kind: Node
metadata: {name: w2, labels: {kubernetes.io/os: windows}}
spec: {podCIDR: 10.244.22.0/24}
status: {addresses: [{type: InternalIP, address: 192.0.2.22}]}
---
facts:
  Database: {northbound: {connected: true, schema: 7.3.0, features: [acl-tiers]}}
