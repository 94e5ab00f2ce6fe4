kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/29], default: true, isolation: {mode: Private}}
---
facts:
  Usage: {web: {ipv4: {total: '5', used: '5', available: '0', lastAllocated: 10.1.0.6}}}
