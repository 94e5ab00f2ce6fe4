kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
spec: {nodeAttachment: {}}
---
kind: Vpc
metadata: {name: b}
spec: {nodeAttachment: {interface: ovn1, cidrs: [100.65.0.0/16]}}
---
kind: Vpc
metadata: {name: plain}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 192.0.2.11}, {type: Hostname, address: n1}, {type: InternalIP, address: '2001:db8::11'}]}
---
kind: Node
metadata: {name: n2}
status: {addresses: [{type: InternalIP, address: 192.0.2.12}]}
---
kind: NodeNetwork
metadata: {name: n1}
status:
  chassis: 5f3a-n1
  attachments:
    - {vpc: a, interface: ovn0, mac: '0a:58:64:40:00:02', addresses: [100.64.0.2, 'fd00:100:64::2']}
    - {vpc: b, interface: ovn1, mac: '0a:58:64:41:00:02', addresses: [100.65.0.2]}
---
kind: NodeNetwork
metadata: {name: n2}
status:
  attachments:
    - {vpc: a, interface: ovn0, mac: '0a:58:64:40:00:03', addresses: [100.64.0.3, 'fd00:100:64::3']}
