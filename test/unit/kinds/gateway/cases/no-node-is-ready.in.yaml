# It is the API server that hears nobody: what carries traffic goes on.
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
spec: {type: External, physical: {providerNetwork: physnet}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1]}
---
kind: Node
metadata: {name: n1}
status: {conditions: [{type: Ready, status: Unknown}]}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: chassis-n1, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: Ready}]}
---
kind: Node
metadata: {name: n2}
status: {conditions: [{type: Ready, status: 'False'}]}
---
kind: NodeNetwork
metadata: {name: n2}
status: {chassis: chassis-n2, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: Ready}]}
---
kind: Gateway
metadata: {name: g}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.100']}, placement: {replicas: 2, preferredNodes: [n2]}}
---
kind: IP
metadata: {name: gateway-100, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.100'], target: {kind: Gateway, name: g, uid: uid-of-g}, reclaimPolicy: Delete}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}}
  GatewayPort:
    gateway/g/external: {chassis: chassis-n2}
