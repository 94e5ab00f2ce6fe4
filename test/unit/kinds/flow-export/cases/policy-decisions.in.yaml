kind: NetworkConfig
metadata: {name: default}
---
kind: FlowExport
metadata: {name: first, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {protocol: IPFIX, content: PolicyDecisions, sampling: 10, collectors: [{address: 192.0.2.10, port: 4739}]}
---
kind: FlowExport
metadata: {name: second, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {protocol: IPFIX, content: PolicyDecisions, collectors: [{address: 192.0.2.11, port: 4739}]}
---
kind: FlowExport
metadata: {name: traffic, creationTimestamp: '2026-01-03T00:00:00Z'}
spec: {protocol: IPFIX, collectors: [{address: 192.0.2.12, port: 4739}]}
---
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
status: {flowExports: [{name: first, state: Ready}, {name: traffic, state: Ready}]}
---
facts:
  Database: {northbound: {connected: true, schema: 7.11.0, features: [acl-samples]}}
