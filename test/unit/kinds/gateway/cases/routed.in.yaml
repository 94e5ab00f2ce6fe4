# Both halves of the Subnet lead to the node.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: ProviderNetwork
metadata: {name: routed}
spec: {uplinks: [{routed: true}]}
---
kind: Subnet
metadata: {name: outside}
spec: {type: External, physical: {providerNetwork: routed}, cidrs: [192.0.2.0/24, 'fd02::/64'], gateways: [192.0.2.1, 'fd02::1']}
---
kind: Gateway
metadata: {name: edge}
spec: {vpc: a, external: {subnet: outside, addresses: [192.0.2.100, 'fd02::100']}}
---
kind: IP
metadata: {name: edge-4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: outside, addresses: ['192.0.2.100'], target: {kind: Gateway, name: edge, uid: uid-of-edge}}
---
kind: IP
metadata: {name: edge-6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: outside, addresses: ['fd02::100'], target: {kind: Gateway, name: edge, uid: uid-of-edge}}
---
kind: Gateway
metadata: {name: watchful}
spec: {vpc: a, external: {subnet: outside, bfd: Enabled}}
