# Its addresses are in the rows of the NetworkConfig.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: NodeNames, metadata: { name: n1 }, spec: { names: { api.example.org: [198.51.100.7] } } }
