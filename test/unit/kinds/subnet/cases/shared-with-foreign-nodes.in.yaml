# The router answers ARP for the ranges of connected peers, and each node's pods send there through their own node.
kind: NetworkConfig
metadata: {name: default}
spec: {hybridOverlay: {agent: Flannel}}
status:
  hybridOverlay:
    subnet: default
    vni: 4096
    port: 4789
    nodeCidrs: [10.244.1.0/24]
    peers:
      - {name: endpoint/rack, address: 192.0.2.70, mac: "02:00:00:00:07:01", cidrs: [10.244.200.0/24]}
      - {name: w1, address: 192.0.2.21, mac: "02:00:00:00:00:21", cidrs: [10.244.21.0/24]}
---
{kind: Node, metadata: {name: n1}, spec: {podCIDR: 10.244.1.0/24}}
---
{kind: NodeNetwork, metadata: {name: n1}, status: {attachments: [{vpc: default, interface: ovn0, mac: "0a:58:64:40:00:02", addresses: [100.64.0.2]}]}}
---
{kind: Vpc, metadata: {name: default}, spec: {nodeAttachment: {}}}
---
{kind: Subnet, metadata: {name: default}, spec: {vpc: default, cidrs: [10.244.0.0/16], default: true}}
