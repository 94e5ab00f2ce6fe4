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
metadata: {name: a-outside, namespace: t}
spec: {subnet: web, addresses: [10.2.0.5]}
---
kind: IP
metadata: {name: b-router, namespace: t}
spec: {subnet: web, addresses: [10.1.0.1]}
---
kind: IP
metadata: {name: c-network, namespace: t}
spec: {subnet: web, addresses: [10.1.0.0]}
---
kind: IP
metadata: {name: d-broadcast, namespace: t}
spec: {subnet: web, addresses: [10.1.0.255]}
---
kind: IP
metadata: {name: e-anycast, namespace: t}
spec: {subnet: web, addresses: ['fd01::']}
---
kind: IP
metadata: {name: f-high-anycast, namespace: t}
spec: {subnet: web, addresses: ['fd01::ffff:ffff:ffff:fffe']}
---
kind: IP
metadata: {name: g-not-canonical, namespace: t}
spec: {subnet: web, addresses: ['FD01::0005', 10.1.0.77]}
---
kind: IP
metadata: {name: h-no-address, namespace: t}
spec: {subnet: web, addresses: [ten]}
---
kind: IP
metadata: {name: i-two-of-one-family, namespace: t}
spec: {subnet: web, addresses: [10.1.0.78, 10.1.0.79]}
