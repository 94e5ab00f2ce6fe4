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
spec: {type: External, physical: {providerNetwork: physnet, vlan: 100}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1]}
---
kind: Node
metadata: {name: n1, labels: {dark: 'true'}}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: chassis-n1, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: LinkDown}]}
---
kind: Node
metadata: {name: n2}
---
kind: NodeNetwork
metadata: {name: n2}
status: {chassis: chassis-n2, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: Ready}]}
---
kind: Node
metadata: {name: n3}
---
kind: NodeNetwork
metadata: {name: n3}
status: {chassis: chassis-n3, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: Ready}]}
---
kind: Gateway
metadata: {name: another-took-over}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.100']}, placement: {replicas: 2, preferredNodes: [n1, n2, n3]}}
---
kind: IP
metadata: {name: gateway-100, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.100'], target: {kind: Gateway, name: another-took-over, uid: uid-of-another-took-over}, reclaimPolicy: Delete}
---
kind: Gateway
metadata: {name: nobody-took-over-yet}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.101']}, placement: {replicas: 1, preferredNodes: [n1, n2, n3]}}
---
kind: IP
metadata: {name: gateway-101, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.101'], target: {kind: Gateway, name: nobody-took-over-yet, uid: uid-of-nobody-took-over-yet}, reclaimPolicy: Delete}
---
kind: Gateway
metadata: {name: stands-elsewhere}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.102']}, placement: {replicas: 1, preferredNodes: [n3, n1]}}
---
kind: IP
metadata: {name: gateway-102, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.102'], target: {kind: Gateway, name: stands-elsewhere, uid: uid-of-stands-elsewhere}, reclaimPolicy: Delete}
---
kind: Gateway
metadata: {name: nobody-can}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.103']}, placement: {nodeSelector: {matchLabels: {dark: 'true'}}}}
---
kind: IP
metadata: {name: gateway-103, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.103'], target: {kind: Gateway, name: nobody-can, uid: uid-of-nobody-can}, reclaimPolicy: Delete}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}}
  GatewayPort:
    gateway/another-took-over/external: {chassis: chassis-n2}
    gateway/nobody-took-over-yet/external: {chassis: chassis-n1}
    gateway/stands-elsewhere/external: {chassis: chassis-n3}
    gateway/nobody-can/external: {chassis: chassis-n1}
