# Endpoints in an overlay, on a physical network, in a peered Vpc and on no network of ours: the Gateway uses the first alone.
kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: red}
---
kind: Vpc
metadata: {name: blue}
---
kind: VpcPeering
metadata: {name: red-blue}
spec: {vpc: red, peer: blue}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24], namespaceSelector: {}}
---
kind: Subnet
metadata: {name: blue}
spec: {vpc: blue, cidrs: [10.2.0.0/24], namespaceSelector: {}, podSelector: {matchLabels: {vpc: blue}}}
---
kind: ProviderNetwork
metadata: {name: physnet}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: campus}
spec: {type: External, vpc: red, physical: {providerNetwork: physnet}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1], namespaceSelector: {}, podSelector: {matchLabels: {place: wire}}}
---
kind: Gateway
metadata: {name: edge}
spec: {vpc: red, external: {subnet: campus, addresses: [192.0.2.100]}}
---
kind: IP
metadata: {name: gateway-edge-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: campus, addresses: ['192.0.2.100'], target: {kind: Gateway, name: edge, uid: uid-of-edge}, reclaimPolicy: Delete}
---
kind: LoadBalancerIPPool
metadata: {name: campus}
spec: {subnet: campus}
---
kind: Namespace
metadata: {name: t}
---
kind: Pod
metadata: {name: a, namespace: t}
---
kind: Pod
metadata: {name: wired, namespace: t, labels: {place: wire}}
---
kind: Pod
metadata: {name: far, namespace: t, labels: {vpc: blue}}
---
kind: IP
metadata: {name: a-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: red, addresses: [10.1.0.5], target: {kind: Pod, name: a, uid: uid-of-t-a}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: wired-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: campus, addresses: [192.0.2.150], target: {kind: Pod, name: wired, uid: uid-of-t-wired}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: far-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: blue, addresses: [10.2.0.5], target: {kind: Pod, name: far, uid: uid-of-t-far}, node: n1, reclaimPolicy: Delete}
---
kind: Service
metadata: {name: mixed, namespace: t}
spec: {type: LoadBalancer, clusterIPs: [10.96.0.10], ports: [{port: 80, protocol: TCP}]}
---
kind: IP
metadata: {name: service-mixed-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: campus, addresses: [192.0.2.50], target: {kind: Service, name: mixed, uid: uid-of-t-mixed}, reclaimPolicy: Delete}
---
kind: EndpointSlice
metadata: {name: mixed-4, namespace: t, labels: {kubernetes.io/service-name: mixed}}
addressType: IPv4
ports: [{port: 8080, protocol: TCP}]
endpoints:
- {addresses: [10.1.0.5], conditions: {ready: true}, nodeName: n1, targetRef: {kind: Pod, namespace: t, name: a, uid: uid-of-t-a}}
- {addresses: [192.0.2.150], conditions: {ready: true}, nodeName: n1, targetRef: {kind: Pod, namespace: t, name: wired, uid: uid-of-t-wired}}
- {addresses: [10.2.0.5], conditions: {ready: true}, nodeName: n1, targetRef: {kind: Pod, namespace: t, name: far, uid: uid-of-t-far}}
- {addresses: [198.51.100.7], conditions: {ready: true}}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}, northbound: {connected: true, schema: 7.18.0, features: [nat-match]}}
