# OVN 23.03 takes no ranges in arp_proxy.
{kind: NetworkConfig, metadata: {name: default}, spec: {hybridOverlay: {agent: Flannel}}}
---
{kind: Vpc, metadata: {name: default}, spec: {nodeAttachment: {}}}
---
{kind: Subnet, metadata: {name: default}, spec: {vpc: default, cidrs: [10.244.0.0/16], default: true}}
---
facts:
  Database: {northbound: {connected: true, schema: 7.0.0, features: []}}
