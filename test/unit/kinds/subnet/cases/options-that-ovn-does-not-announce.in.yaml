kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec:
  vpc: a
  cidrs: [10.1.0.0/24, 'fd01:0:0:1::/64']
  dhcp: {mode: Enabled, ntpServers: [192.0.2.123, '2001:db8::123'], searchDomains: [corp.example, lab.example]}
  routerAdvertisements: {mode: Stateful}
