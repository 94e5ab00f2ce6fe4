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
kind: Subnet
metadata: {name: web}
spec: {vpc: b, cidrs: [10.1.0.0/24]}
---
kind: Subnet
metadata: {name: db}
spec: {vpc: a, cidrs: [10.2.0.0/24], isolation: {mode: Private, allowFrom: [{subnet: web}]}}
