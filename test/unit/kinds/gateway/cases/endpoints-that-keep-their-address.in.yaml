# Clients connect to pod a directly, and those in 128.0.0.0/2 to pod b. Only what pod b sends to others is translated.
kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16, 'fd96::/112']}
---
kind: Vpc
metadata: {name: red}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24, 'fd00:1::/64'], namespaceSelector: {}, egress: {mode: Centralized, gateways: [edge], snat: Disabled}}
---
kind: Subnet
metadata: {name: partly}
spec: {vpc: red, cidrs: [10.2.0.0/24], egress: {mode: Centralized, gateways: [edge], snatExceptions: [128.0.0.0/2]}}
---
kind: ProviderNetwork
metadata: {name: physnet}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: campus}
spec: {type: External, physical: {providerNetwork: physnet}, cidrs: [192.0.2.0/24, 'fd02::/64'], gateways: [192.0.2.1, 'fd02::1']}
---
kind: Gateway
metadata: {name: edge}
spec: {vpc: red, external: {subnet: campus, addresses: [192.0.2.100, 'fd02::100']}}
---
kind: IP
metadata: {name: gateway-edge-v4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: campus, addresses: ['192.0.2.100'], target: {kind: Gateway, name: edge, uid: uid-of-edge}, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: gateway-edge-v6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: campus, addresses: ['fd02::100'], target: {kind: Gateway, name: edge, uid: uid-of-edge}, reclaimPolicy: Delete}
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
kind: IP
metadata: {name: a-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: red, addresses: [10.1.0.5, 'fd00:1::5'], target: {kind: Pod, name: a, uid: uid-of-t-a}, node: n1, reclaimPolicy: Delete}
---
kind: Pod
metadata: {name: b, namespace: t}
---
kind: IP
metadata: {name: b-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: partly, addresses: [10.2.0.5], target: {kind: Pod, name: b, uid: uid-of-t-b}, node: n1, reclaimPolicy: Delete}
---
kind: Service
metadata: {name: web, namespace: t}
spec: {type: LoadBalancer, clusterIPs: [10.96.0.10, 'fd96::10'], ports: [{port: 80, protocol: TCP}]}
---
kind: IP
metadata: {name: service-web-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: campus, addresses: [192.0.2.50, 'fd02::50'], target: {kind: Service, name: web, uid: uid-of-t-web}, reclaimPolicy: Delete}
---
kind: EndpointSlice
metadata: {name: web-4, namespace: t, labels: {kubernetes.io/service-name: web}}
addressType: IPv4
ports: [{port: 8080, protocol: TCP}]
endpoints:
- {addresses: [10.1.0.5], conditions: {ready: true}, nodeName: n1, targetRef: {kind: Pod, namespace: t, name: a, uid: uid-of-t-a}}
- {addresses: [10.2.0.5], conditions: {ready: true}, nodeName: n1, targetRef: {kind: Pod, namespace: t, name: b, uid: uid-of-t-b}}
---
kind: EndpointSlice
metadata: {name: web-6, namespace: t, labels: {kubernetes.io/service-name: web}}
addressType: IPv6
ports: [{port: 8080, protocol: TCP}]
endpoints:
- {addresses: ['fd00:1::5'], conditions: {ready: true}, nodeName: n1, targetRef: {kind: Pod, namespace: t, name: a, uid: uid-of-t-a}}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}, northbound: {connected: true, schema: 7.18.0, features: [nat-match]}}
