kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24, 'fd01::/64'], namespaceSelector: {}, dhcp: {mode: Enabled}}
---
kind: Namespace
metadata: {name: t}
---
kind: Node
metadata: {name: n1}
---
kind: Pod
metadata: {name: db-0, namespace: t, uid: db-0-uid}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: db-0, namespace: t}
spec: {subnet: web, addresses: [10.1.0.30], target: {kind: Pod, name: db-0}}
status: {ipv4: 10.1.0.30, ipv6: 'fd01::30', mac: '0a:58:0a:01:00:1e', uid: db-0-uid, node: n1}
