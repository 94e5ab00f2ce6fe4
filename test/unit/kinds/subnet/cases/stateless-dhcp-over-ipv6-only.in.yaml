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
  cidrs: ['fd01:0:0:1::/64']
  dhcp: {mode: Enabled, dnsServers: ['fd00:96::a', 10.96.0.10]}
  routerAdvertisements: {mode: Stateless}
