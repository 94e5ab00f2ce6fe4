# Only the agents read it.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: NodeKey, metadata: { name: n1 }, spec: { address: 192.0.2.11, keys: [] } }
