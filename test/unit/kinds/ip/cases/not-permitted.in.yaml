kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], allowedNamespaces: {from: None}}
---
kind: Namespace
metadata: {name: t}
---
kind: IP
metadata: {name: spare, namespace: t}
spec: {subnet: web, addresses: [10.1.0.5]}
---
kind: Pod
metadata: {name: p, namespace: t, uid: p-uid}
spec: {nodeName: n1}
status: {phase: Running}
---
kind: IP
metadata: {name: p-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.6], mac: '0a:58:0a:01:00:15', target: {kind: Pod, name: p, uid: p-uid}, node: n1, reclaimPolicy: Delete}
