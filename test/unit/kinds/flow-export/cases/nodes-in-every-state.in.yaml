kind: NetworkConfig
metadata: {name: default}
---
kind: FlowExport
metadata: {name: audit}
spec: {protocol: IPFIX, collectors: [{address: 192.0.2.10, port: 4739}]}
---
kind: FlowExport
metadata: {name: broken}
spec: {protocol: sFlow, collectors: [{address: 192.0.2.10, port: 6343}]}
---
kind: FlowExport
metadata: {name: nowhere}
spec: {protocol: NetFlow, collectors: [{address: 192.0.2.10, port: 2055}], nodeSelector: {matchLabels: {rack: z}}}
---
kind: Node
metadata: {name: n1}
---
kind: Node
metadata: {name: n2}
---
kind: NodeNetwork
metadata: {name: n1}
status: {flowExports: [{name: audit, state: Ready}, {name: broken, state: Failed, message: It has one already.}]}
---
kind: NodeNetwork
metadata: {name: n2}
