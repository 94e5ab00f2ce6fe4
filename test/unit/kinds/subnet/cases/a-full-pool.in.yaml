kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec:
  vpc: a
  cidrs: [10.1.0.0/24]
  pools:
    - {name: batch, ranges: [10.1.0.100-10.1.0.119], podSelector: {matchLabels: {app: batch}}}
    - {name: db, ranges: [10.1.0.120-10.1.0.129], podSelector: {matchLabels: {app: db}}}
---
facts:
  Usage:
    web:
      ipv4: {total: '223', used: '50', available: '173', lastAllocated: 10.1.0.51}
      pools:
        - {name: batch, ipv4: {total: '20', used: '20', available: '0', lastAllocated: 10.1.0.119}}
        - {name: db, ipv4: {total: '10', used: '3', available: '7', lastAllocated: 10.1.0.122}}
