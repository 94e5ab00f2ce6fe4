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
  cidrs: [10.1.0.0/29, fd00:1::/64]
  pools: [{name: db, ranges: [10.1.0.5-10.1.0.6, 'fd00:1::10'], podSelector: {}}]
---
facts:
  Usage:
    web:
      ipv4: {total: '3', used: '3', available: '0', lastAllocated: 10.1.0.4}
      ipv6: {total: '18446744073709551485', used: '3', available: '18446744073709551482'}
      pools: [{name: db, ipv4: {total: '2', used: '0', available: '2'}, ipv6: {total: '1', used: '0', available: '1'}}]
