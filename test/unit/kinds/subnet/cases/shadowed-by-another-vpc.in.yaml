kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Vpc
metadata: {name: b}
---
kind: Namespace
metadata: {name: t, labels: {team: t}}
---
kind: Namespace
metadata: {name: u}
---
kind: Subnet
metadata: {name: first}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {matchLabels: {team: t}}, priority: 100}
---
kind: Subnet
metadata: {name: second}
spec: {vpc: b, cidrs: [10.1.0.0/24], namespaceSelector: {matchLabels: {team: t}}}
---
kind: Subnet
metadata: {name: rest}
spec: {vpc: a, cidrs: [10.3.0.0/24], default: true}
