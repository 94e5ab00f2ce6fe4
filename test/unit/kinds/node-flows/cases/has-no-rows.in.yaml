# It carries reports from an agent to the controller.
{ kind: NetworkConfig, metadata: { name: default }, spec: {} }
---
{ kind: NodeFlows, metadata: { name: n1 }, spec: { intervalMilliseconds: 250 } }
