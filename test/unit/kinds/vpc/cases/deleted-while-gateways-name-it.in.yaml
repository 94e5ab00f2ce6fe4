kind: NetworkConfig
metadata: {name: default}
spec: {}
---
kind: Vpc
metadata: {name: a, deletionTimestamp: '2026-01-02T00:00:00Z', finalizers: [subnetes.io/in-use]}
---
kind: Vpc
metadata: {name: b, deletionTimestamp: '2026-01-02T00:00:00Z', finalizers: [subnetes.io/in-use]}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: b, cidrs: [10.1.0.0/24]}
status: {conditions: [{type: Programmed, status: 'True'}]}
---
kind: Gateway
metadata: {name: gw-a}
spec: {vpc: a, external: {subnet: ext}}
status: {conditions: [{type: Programmed, status: 'True'}]}
---
kind: Gateway
metadata: {name: gw-b1}
spec: {vpc: b, external: {subnet: ext}}
status: {conditions: [{type: Programmed, status: 'True'}]}
---
kind: Gateway
metadata: {name: gw-b2}
spec: {vpc: b, external: {subnet: ext}}
status: {conditions: [{type: Programmed, status: 'True'}]}
