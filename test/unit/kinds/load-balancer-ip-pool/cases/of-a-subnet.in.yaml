kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: pods}
spec: {vpc: a, cidrs: [10.1.0.0/24]}
---
kind: Subnet
metadata: {name: campus}
spec: {type: External, physical: {providerNetwork: physnet}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1]}
---
kind: LoadBalancerIPPool
metadata: {name: fine}
spec: {subnet: campus}
---
kind: LoadBalancerIPPool
metadata: {name: of-pods}
spec: {subnet: pods}
---
kind: LoadBalancerIPPool
metadata: {name: of-nothing}
spec: {subnet: missing}
---
facts:
  Usage: {campus: {ipv4: {total: '253', used: '2', available: '251'}}}
