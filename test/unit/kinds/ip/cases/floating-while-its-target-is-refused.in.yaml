# The pod's Subnet was changed to something invalid. What leads to the pod stays in force.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24], excludes: [10.1.0.300]}
---
kind: Subnet
metadata: {name: campus}
spec: {type: External, physical: {providerNetwork: physnet}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1], allowedNamespaces: {from: All}}
---
kind: Namespace
metadata: {name: t}
---
kind: Pod
metadata: {name: db, namespace: t}
---
kind: IP
metadata: {name: db-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: red, addresses: [10.1.0.5], target: {kind: Pod, name: db, uid: uid-of-t-db}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: leads, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.150], target: {kind: Pod, name: db}}
status: {ipv4: 192.0.2.150, gateway: edge, translatedTo: [10.1.0.5], conditions: [{type: Accepted, status: 'True', reason: Accepted, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}, {type: Programmed, status: 'True', reason: Programmed, message: '', observedGeneration: 1, lastTransitionTime: '2026-01-01T00:00:00Z'}]}
