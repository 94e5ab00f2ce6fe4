kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
status: {attachments: [{vpc: a, interface: ovn0, mac: '0a:58:64:40:00:02', addresses: [100.64.0.2]}]}
