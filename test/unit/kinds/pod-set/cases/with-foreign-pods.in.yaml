# Pods on foreign nodes are in an address set. One that claims an address outside of its node's range is not, nor is one that has ended.
kind: NetworkConfig
metadata: {name: default}
spec: {hybridOverlay: {agent: Flannel}}
status:
  hybridOverlay: {subnet: default, vni: 4096, port: 4789, nodeCidrs: [], peers: [{name: w1, address: 192.0.2.21, mac: "02:00:00:00:00:21", cidrs: [10.244.21.0/24]}]}
---
{kind: Namespace, metadata: {name: shop}}
---
{kind: Vpc, metadata: {name: default}, spec: {nodeAttachment: {}}}
---
{kind: Subnet, metadata: {name: default}, spec: {vpc: default, cidrs: [10.244.0.0/16], default: true}}
---
{kind: Pod, metadata: {name: web, namespace: shop, labels: {app: web}}, spec: {nodeName: w1, containers: [{ports: [{name: http, containerPort: 8080}]}]}, status: {podIP: 10.244.21.5}}
---
{kind: Pod, metadata: {name: liar, namespace: shop, labels: {app: web}}, spec: {nodeName: w1}, status: {podIP: 10.244.1.5}}
---
{kind: Pod, metadata: {name: done, namespace: shop, labels: {app: web}}, spec: {nodeName: w1}, status: {podIP: 10.244.21.6, phase: Succeeded}}
---
kind: NetworkPolicy
metadata: {name: to-web, namespace: shop}
spec: {podSelector: {matchLabels: {app: db}}, egress: [{to: [{podSelector: {matchLabels: {app: web}}}], ports: [{port: http}]}]}
