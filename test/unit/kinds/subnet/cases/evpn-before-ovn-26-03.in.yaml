kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: wide}
spec: {vpc: a, cidrs: [10.1.0.0/24, 'fd01::/64'], excludes: [10.1.0.128-10.1.0.193, 'fd01::9'], evpn: {vni: 100}}
---
facts:
  Database: {northbound: {connected: true, schema: 7.11.0, features: [nat-match]}}
