kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
---
kind: IP
metadata: {name: spare, namespace: t}
spec: {subnet: web, addresses: [10.1.0.5]}
