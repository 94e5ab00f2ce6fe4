kind: NetworkConfig
metadata: {name: default}
---
kind: FlowExport
metadata: {name: first, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {protocol: IPFIX, collectors: [{address: 192.0.2.10, port: 4739}], nodeSelector: {matchLabels: {rack: a}}}
---
kind: FlowExport
metadata: {name: second, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {protocol: IPFIX, collectors: [{address: 192.0.2.11, port: 4739}]}
---
kind: FlowExport
metadata: {name: third, creationTimestamp: '2026-01-03T00:00:00Z'}
spec: {protocol: IPFIX, collectors: [{address: 192.0.2.12, port: 4739}], nodeSelector: {matchLabels: {rack: a}}}
---
kind: Node
metadata: {name: n1, labels: {rack: a}}
---
kind: Node
metadata: {name: n2}
---
kind: NodeNetwork
metadata: {name: n1}
status: {flowExports: [{name: first, state: Ready}]}
---
kind: NodeNetwork
metadata: {name: n2}
status: {flowExports: [{name: second, state: Ready}]}
