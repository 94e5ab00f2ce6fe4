kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a, deletionTimestamp: '2026-01-02T00:00:00Z', finalizers: [subnetes.io/in-use]}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
status: {conditions: [{type: Programmed, status: 'True'}]}
---
kind: Subnet
metadata: {name: db}
spec: {vpc: a, cidrs: [10.1.1.0/24]}
status: {conditions: [{type: Programmed, status: 'True'}]}
