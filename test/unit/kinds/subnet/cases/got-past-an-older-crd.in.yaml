kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: host-bits}
spec: {vpc: a, cidrs: [10.1.0.5/24]}
---
kind: Subnet
metadata: {name: nonsense}
spec: {vpc: a, cidrs: [ten]}
---
kind: Subnet
metadata: {name: two-of-one-family}
spec: {vpc: a, cidrs: [10.2.0.0/24, 10.3.0.0/24]}
---
kind: Subnet
metadata: {name: gateway-elsewhere}
spec: {vpc: a, cidrs: [10.4.0.0/24], gateways: [10.5.0.1]}
---
kind: Subnet
metadata: {name: bad-exclude}
spec: {vpc: a, cidrs: ['fd01::/64'], excludes: [ten]}
