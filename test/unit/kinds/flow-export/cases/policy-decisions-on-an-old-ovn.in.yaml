kind: NetworkConfig
metadata: {name: default}
---
kind: FlowExport
metadata: {name: first}
spec: {protocol: IPFIX, content: PolicyDecisions, collectors: [{address: 192.0.2.10, port: 4739}]}
---
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
status: {flowExports: [{name: first, state: Ready}]}
