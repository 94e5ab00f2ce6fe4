kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
spec: {staticRoutes: [{name: out, destination: 0.0.0.0/0, nextHops: [10.9.0.1]}]}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
