kind: NetworkConfig
metadata: {name: default}
spec: {}
---
kind: Vpc
metadata: {name: own-default}
spec:
  nodeAttachment: {cidrs: [100.65.0.0/24, 'fd00:100:65::/112'], interface: ovn1}
  staticRoutes:
    - {name: all, destination: 0.0.0.0/0, nextHops: [100.65.0.9]}
    - {name: net, destination: '2001:db8::/32', blackhole: true}
    - {name: from, source: 'fd00:7::/64', nextHops: ['fd00:100:65::9']}
---
kind: Vpc
metadata: {name: by-source}
spec:
  nodeAttachment: {cidrs: [100.66.0.0/24], interface: ovn2}
  staticRoutes: [{name: all, source: 0.0.0.0/0, nextHops: [100.66.0.9]}]
---
kind: Vpc
metadata: {name: rerouted}
spec:
  nodeAttachment: {cidrs: [100.67.0.0/24], interface: ovn3}
  policyRoutes: [{name: p, priority: 5, destinations: [198.51.100.0/24], action: Reroute, nextHops: [100.67.0.9]}]
---
kind: Vpc
metadata: {name: by-gateway}
---
kind: Vpc
metadata: {name: alone}
---
kind: ProviderNetwork
metadata: {name: ext}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: ext}
spec: {type: External, physical: {providerNetwork: ext}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1]}
---
kind: Gateway
metadata: {name: gw}
spec: {vpc: by-gateway, external: {subnet: ext, addresses: [192.0.2.100]}}
---
kind: IP
metadata: {name: gw, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.100], target: {kind: Gateway, name: gw, uid: uid-of-gw}}
---
kind: Gateway
metadata: {name: without-address}
spec: {vpc: alone, external: {subnet: ext}}
