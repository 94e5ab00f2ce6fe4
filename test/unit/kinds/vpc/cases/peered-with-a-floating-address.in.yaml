# The load balancer of a floating address also answers pods of a peered Vpc, if they reach the pod behind it. blue does not.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
---
kind: Vpc
metadata: {name: green}
---
kind: Vpc
metadata: {name: blue}
---
kind: VpcPeering
metadata: {name: red-green}
spec: {vpc: red, peer: green}
---
kind: VpcPeering
metadata: {name: red-blue}
spec: {vpc: red, peer: blue, cidrs: [10.1.0.128/25]}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24]}
---
kind: ProviderNetwork
metadata: {name: physnet}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: campus}
spec: {type: External, physical: {providerNetwork: physnet}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1], allowedNamespaces: {from: All}}
---
kind: Gateway
metadata: {name: edge}
spec: {vpc: red, external: {subnet: campus, addresses: [192.0.2.100]}}
---
kind: IP
metadata: {name: gateway-edge-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: campus, addresses: ['192.0.2.100'], target: {kind: Gateway, name: edge, uid: uid-of-edge}, reclaimPolicy: Delete}
---
kind: Namespace
metadata: {name: t}
---
kind: Pod
metadata: {name: db, namespace: t}
---
kind: IP
metadata: {name: db-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: red, addresses: [10.1.0.5], target: {kind: Pod, name: db, uid: uid-of-t-db}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: leads, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.150], target: {kind: Pod, name: db}}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}}
