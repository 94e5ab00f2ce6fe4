kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
---
kind: FlowExport
metadata: {name: first, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {protocol: IPFIX, collectors: [{address: 192.0.2.10, port: 4739}]}
---
kind: FlowExport
metadata: {name: misspelt, creationTimestamp: '2026-01-03T00:00:00Z'}
spec: {protocol: IPFIX, collectors: [{address: 192.0.2.10, port: 4739}], vpcs: [red, gren]}
---
kind: FlowExport
metadata: {name: red, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {protocol: IPFIX, collectors: [{address: 192.0.2.10, port: 4739}], vpcs: [red]}
---
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
status: {flowExports: [{name: first, state: Ready}, {name: misspelt, state: Ready}, {name: red, state: Ready}]}
---
kind: FlowExport
metadata: {name: nowhere, creationTimestamp: '2026-01-04T00:00:00Z'}
spec: {protocol: sFlow, collectors: [{address: 192.0.2.10, port: 6343}], vpcs: [blue, green]}
