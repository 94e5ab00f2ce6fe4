# A Subnet of the admin has all of its range.
kind: NetworkConfig
metadata: {name: default}
---
kind: VpcClass
metadata: {name: standard}
spec:
  ranges: [{cidr: 10.64.0.0/23, prefixLength: 24}]
  limits: {claims: 1, subnets: 2, ipv4Addresses: 1024}
---
kind: Vpc
metadata: {name: red}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.64.0.0/16]}
