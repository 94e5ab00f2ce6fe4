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
kind: IP
metadata: {name: first, namespace: t, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {subnet: web, addresses: [10.1.0.20, 'fd01::20'], mac: '0a:00:00:00:00:20'}
---
kind: IP
metadata: {name: second, namespace: t, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {subnet: web, addresses: [10.1.0.21, 'fd01::21'], mac: '0a:00:00:00:00:20'}
---
kind: IP
metadata: {name: router, namespace: t}
spec: {subnet: web, addresses: [10.1.0.22, 'fd01::22'], mac: '0a:58:0a:01:00:01'}
