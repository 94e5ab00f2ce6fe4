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
kind: Gateway
metadata: {name: used, deletionTimestamp: '2026-02-01T00:00:00Z', finalizers: [subnetes.io/in-use]}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.100, 'fd02::100']}, placement: {replicas: 1}}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], egress: {mode: Centralized, gateways: [used]}}
status: {conditions: [{type: Programmed, status: 'True'}]}
---
kind: Gateway
metadata: {name: unused, deletionTimestamp: '2026-02-01T00:00:00Z', finalizers: [subnetes.io/in-use]}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.101, 'fd02::101']}, placement: {replicas: 1}}
---
kind: Gateway
metadata: {name: serving, deletionTimestamp: '2026-02-01T00:00:00Z', finalizers: [subnetes.io/in-use]}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.102, 'fd02::102']}, placement: {replicas: 1}}
---
kind: Service
metadata: {name: web, namespace: t}
spec: {type: LoadBalancer, clusterIP: 10.96.0.9, clusterIPs: [10.96.0.9], ipFamilies: [IPv4], ports: [{name: http, port: 80, protocol: TCP, targetPort: 8080}]}
---
kind: IP
metadata: {name: service-web, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.110, 'fd02::110'], target: {kind: Service, name: web, uid: uid-of-t-web}, reclaimPolicy: Delete}
status: {gateway: serving}
---
kind: EndpointSlice
metadata: {name: web, namespace: t, labels: {kubernetes.io/service-name: web}}
addressType: IPv4
ports: [{name: http, port: 8080, protocol: TCP}]
endpoints: [{addresses: [10.1.0.5], conditions: {ready: true}, nodeName: n1, targetRef: {kind: Pod, namespace: t, name: a, uid: uid-of-t-a}}]
---
kind: Namespace
metadata: {name: t}
---
kind: Pod
metadata: {name: a, namespace: t}
---
kind: IP
metadata: {name: a-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: web, addresses: [10.1.0.5], target: {kind: Pod, name: a, uid: uid-of-t-a}, node: n1, reclaimPolicy: Delete}
---
kind: LoadBalancerIPPool
metadata: {name: ext}
spec: {subnet: ext}
---
kind: IP
metadata: {name: gateway-serving-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::102'], target: {kind: Gateway, name: serving, uid: uid-of-serving}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-serving-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.102'], target: {kind: Gateway, name: serving, uid: uid-of-serving}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-used-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.100'], target: {kind: Gateway, name: used, uid: uid-of-used}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-used-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::100'], target: {kind: Gateway, name: used, uid: uid-of-used}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-unused-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['192.0.2.101'], target: {kind: Gateway, name: unused, uid: uid-of-unused}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-unused-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::101'], target: {kind: Gateway, name: unused, uid: uid-of-unused}, reclaimPolicy: Delete}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}}
  GatewayPort: {gateway/used/external: {chassis: chassis-n1}}
