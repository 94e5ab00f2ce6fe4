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
kind: Node
metadata: {name: n1, labels: {edge: 'true'}}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: chassis-n1, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: Ready}]}
---
kind: Node
metadata: {name: denied, labels: {edge: 'true', denied: 'true'}}
---
kind: NodeNetwork
metadata: {name: denied}
spec: {gateway: Denied}
status: {chassis: chassis-denied, providerNetworks: [{name: physnet, state: Ready}]}
---
kind: Node
metadata: {name: dead, labels: {dead: 'true'}}
status: {conditions: [{type: Ready, status: Unknown}]}
---
kind: NodeNetwork
metadata: {name: dead}
status: {chassis: chassis-dead, providerNetworks: [{name: physnet, state: Ready}]}
---
kind: Node
metadata: {name: without-uplink, labels: {uplink: 'false'}}
---
kind: NodeNetwork
metadata: {name: without-uplink}
status: {chassis: chassis-without-uplink}
---
kind: Node
metadata: {name: without-card, labels: {uplink: 'false'}}
---
kind: NodeNetwork
metadata: {name: without-card}
status: {chassis: chassis-without-card, providerNetworks: [{name: physnet, state: InterfaceNotFound}]}
---
kind: Node
metadata: {name: without-agent, labels: {agent: 'false'}}
---
kind: Gateway
metadata: {name: all}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.100', 'fd02::100']}, placement: {replicas: 3}}
---
kind: IP
metadata: {name: gateway-all-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.100'], target: {kind: Gateway, name: all, uid: uid-of-all}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-all-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::100'], target: {kind: Gateway, name: all, uid: uid-of-all}, reclaimPolicy: Delete}
---
kind: Gateway
metadata: {name: selects-nobody}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.101', 'fd02::101']}, placement: {nodeSelector: {matchLabels: {no: 'node'}}}}
---
kind: IP
metadata: {name: gateway-selects-nobody-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.101'], target: {kind: Gateway, name: selects-nobody, uid: uid-of-selects-nobody}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-selects-nobody-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::101'], target: {kind: Gateway, name: selects-nobody, uid: uid-of-selects-nobody}, reclaimPolicy: Delete}
---
kind: Gateway
metadata: {name: denied}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.102', 'fd02::102']}, placement: {nodeSelector: {matchLabels: {denied: 'true'}}}}
---
kind: IP
metadata: {name: gateway-denied-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.102'], target: {kind: Gateway, name: denied, uid: uid-of-denied}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-denied-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::102'], target: {kind: Gateway, name: denied, uid: uid-of-denied}, reclaimPolicy: Delete}
---
kind: Gateway
metadata: {name: dead}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.103', 'fd02::103']}, placement: {nodeSelector: {matchLabels: {dead: 'true'}}}}
---
kind: IP
metadata: {name: gateway-dead-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.103'], target: {kind: Gateway, name: dead, uid: uid-of-dead}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-dead-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::103'], target: {kind: Gateway, name: dead, uid: uid-of-dead}, reclaimPolicy: Delete}
---
kind: Gateway
metadata: {name: without-uplink}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.104', 'fd02::104']}, placement: {nodeSelector: {matchLabels: {uplink: 'false'}}}}
---
kind: IP
metadata: {name: gateway-without-uplink-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.104'], target: {kind: Gateway, name: without-uplink, uid: uid-of-without-uplink}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-without-uplink-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::104'], target: {kind: Gateway, name: without-uplink, uid: uid-of-without-uplink}, reclaimPolicy: Delete}
---
kind: Gateway
metadata: {name: without-agent}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.105', 'fd02::105']}, placement: {nodeSelector: {matchLabels: {agent: 'false'}}}}
---
kind: IP
metadata: {name: gateway-without-agent-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.105'], target: {kind: Gateway, name: without-agent, uid: uid-of-without-agent}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-without-agent-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::105'], target: {kind: Gateway, name: without-agent, uid: uid-of-without-agent}, reclaimPolicy: Delete}
---
kind: Gateway
metadata: {name: nobody-has-claimed-it}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.106', 'fd02::106']}, placement: {replicas: 1}}
---
kind: IP
metadata: {name: gateway-nobody-has-claimed-it-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.106'], target: {kind: Gateway, name: nobody-has-claimed-it, uid: uid-of-nobody-has-claimed-it}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-nobody-has-claimed-it-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::106'], target: {kind: Gateway, name: nobody-has-claimed-it, uid: uid-of-nobody-has-claimed-it}, reclaimPolicy: Delete}
---
kind: Gateway
metadata: {name: claimed-by-the-dead}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.107', 'fd02::107']}, placement: {replicas: 1}}
---
kind: IP
metadata: {name: gateway-claimed-by-the-dead-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.107'], target: {kind: Gateway, name: claimed-by-the-dead, uid: uid-of-claimed-by-the-dead}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-claimed-by-the-dead-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::107'], target: {kind: Gateway, name: claimed-by-the-dead, uid: uid-of-claimed-by-the-dead}, reclaimPolicy: Delete}
---
kind: Gateway
metadata: {name: claimed-by-one-that-leaves}
spec: {vpc: a, external: {subnet: ext, addresses: ['192.0.2.108', 'fd02::108']}, placement: {replicas: 1}}
---
kind: IP
metadata: {name: gateway-claimed-by-one-that-leaves-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.108'], target: {kind: Gateway, name: claimed-by-one-that-leaves, uid: uid-of-claimed-by-one-that-leaves}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-claimed-by-one-that-leaves-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::108'], target: {kind: Gateway, name: claimed-by-one-that-leaves, uid: uid-of-claimed-by-one-that-leaves}, reclaimPolicy: Delete}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}}
  GatewayPort:
    gateway/all/external: {chassis: chassis-n1}
    gateway/nobody-has-claimed-it/external: {}
    gateway/dead/external: {chassis: chassis-dead}
    gateway/claimed-by-the-dead/external: {chassis: chassis-dead}
    gateway/claimed-by-one-that-leaves/external: {chassis: chassis-denied}
