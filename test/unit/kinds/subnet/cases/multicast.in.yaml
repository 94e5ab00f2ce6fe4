# The switches ask for members as the router: with the addresses of its port.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: media}
spec: {multicast: Joined}
---
kind: Subnet
metadata: {name: media}
spec: {vpc: media, cidrs: [10.1.0.0/24, "fd01::/64"]}
---
kind: ProviderNetwork
metadata: {name: campus}
spec: {uplinks: [{interface: eth1}]}
---
# On a physical network the router there asks: a second one with its address would confuse the hosts.
kind: Subnet
metadata: {name: wire, uid: wire-uid}
spec: {type: External, vpc: media, physical: {providerNetwork: campus}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1], namespaceSelector: {}}
---
kind: IP
metadata: {name: subnet-wire-x, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: wire, addresses: [192.0.2.4], target: {kind: Subnet, name: wire, uid: wire-uid}, reclaimPolicy: Delete}
