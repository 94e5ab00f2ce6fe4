kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
spec: {nodeAttachment: {}}
---
kind: Namespace
metadata: {name: t, labels: {kubernetes.io/metadata.name: t}}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24, 'fd01:0:0:1::/64']}
---
kind: Subnet
metadata: {name: db}
spec:
  vpc: a
  cidrs: [10.1.1.0/24, 'fd01:0:0:2::/64']
  gateways: [10.1.1.254, 'fd01:0:0:2::fe']
  mtu: 1342
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: t}}
  isolation: {mode: Private, allowFrom: [{subnet: web}, {cidr: 10.8.0.0/16}, {cidr: 'fd08::/32'}]}
  dhcp:
    mode: Enabled
    leaseSeconds: 600
    dnsServers: [10.96.0.10, 10.96.0.11, 'fd00:96::a']
    searchDomains: [t.svc.cluster.local, svc.cluster.local]
    ntpServers: [10.96.0.123]
  routerAdvertisements: {mode: Stateful, minIntervalSeconds: 10, maxIntervalSeconds: 30}
---
facts:
  Usage:
    db: {ipv4: {total: '253', used: '2', available: '251', lastAllocated: 10.1.1.3}, ipv6: {total: '18446744073709551486', used: '2', available: '18446744073709551484'}}
