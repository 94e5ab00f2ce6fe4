# Claims that ask for more than the namespace may have, than the class has, and than it permits.
kind: NetworkConfig
metadata: {name: default}
---
kind: VpcClass
metadata: {name: standard}
spec:
  ranges: [{cidr: 10.64.0.0/23, prefixLength: 24}]
  limits: {claims: 1, subnets: 2, ipv4Addresses: 1024}
---
kind: Namespace
metadata: {name: shop, labels: {subnetes.io/vpc-class: standard}}
---
kind: VpcClaim
metadata: {name: huge, namespace: shop}
spec: {subnets: [{name: web, prefixLength: 20}]}
---
kind: VpcClaim
metadata: {name: large, namespace: shop}
spec: {subnets: [{name: web, prefixLength: 22}]}
---
kind: VpcClaim
metadata: {name: own, namespace: shop}
spec: {subnets: [{name: web, cidrs: [172.16.0.0/24]}]}
