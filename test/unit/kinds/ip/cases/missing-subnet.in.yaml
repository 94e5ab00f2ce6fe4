kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Namespace
metadata: {name: t}
---
kind: IP
metadata: {name: spare, namespace: t}
spec: {subnet: web, addresses: [10.1.0.5]}
