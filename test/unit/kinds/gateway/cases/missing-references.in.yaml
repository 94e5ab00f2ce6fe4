kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: ProviderNetwork
metadata: {name: physnet}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: ext}
spec: {type: External, physical: {providerNetwork: physnet, vlan: 100}, cidrs: [192.0.2.0/24, 'fd02::/64'], gateways: [192.0.2.1, 'fd02::1'], excludes: [192.0.2.2-192.0.2.99]}
---
kind: Gateway
metadata: {name: no-vpc}
spec: {vpc: b, external: {subnet: ext}}
---
kind: Gateway
metadata: {name: no-subnet}
spec: {vpc: a, external: {subnet: other}}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
---
kind: Gateway
metadata: {name: not-external}
spec: {vpc: a, external: {subnet: web}}
---
kind: Subnet
metadata: {name: nowhere}
spec: {type: External, physical: {providerNetwork: missing}, cidrs: [198.51.100.0/24], gateways: [198.51.100.1]}
---
kind: Gateway
metadata: {name: no-provider-network}
spec: {vpc: a, external: {subnet: nowhere}}
---
kind: Vpc
metadata: {name: going, deletionTimestamp: '2026-02-01T00:00:00Z'}
---
kind: Gateway
metadata: {name: of-a-vpc-that-goes}
spec: {vpc: going, external: {subnet: ext}}
---
kind: Subnet
metadata: {name: going, deletionTimestamp: '2026-02-01T00:00:00Z'}
spec: {type: External, physical: {providerNetwork: physnet}, cidrs: [203.0.113.0/24], gateways: [203.0.113.1]}
---
kind: Gateway
metadata: {name: on-a-subnet-that-goes}
spec: {vpc: a, external: {subnet: going}}
---
kind: Vpc
metadata: {name: same-as-outside}
---
kind: Subnet
metadata: {name: same-as-outside}
spec: {vpc: same-as-outside, cidrs: [192.0.2.128/25]}
---
kind: Gateway
metadata: {name: same-inside-and-outside}
spec: {vpc: same-as-outside, external: {subnet: ext}}
