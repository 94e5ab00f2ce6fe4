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
metadata: {name: spare, namespace: t}
spec: {subnet: web, addresses: [10.1.0.99]}
status: {ipv4: 10.1.0.31, ipv6: 'fd01::31'}
