# A Gateway whose floating addresses are translated by the nodes of their pods, where that works.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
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
spec: {vpc: red, external: {subnet: campus, addresses: [192.0.2.100]}, floatingAddresses: Distributed}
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
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 203.0.113.11}], conditions: [{type: Ready, status: 'True'}]}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: n1, providerNetworks: [{name: physnet, interface: eth1, bridge: br-physnet, state: Ready}]}
---
kind: Node
metadata: {name: n2}
status: {addresses: [{type: InternalIP, address: 203.0.113.12}], conditions: [{type: Ready, status: 'True'}]}
---
kind: NodeNetwork
metadata: {name: n2}
status: {chassis: n2}
---
kind: Pod
metadata: {name: db, namespace: t}
---
kind: IP
metadata: {name: db-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: red, addresses: [10.1.0.5], target: {kind: Pod, name: db, uid: uid-of-t-db}, node: n1, reclaimPolicy: Delete}
---
# Translated on its own node.
kind: IP
metadata: {name: to-db, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.155], target: {kind: Pod, name: db}}
---
kind: Pod
metadata: {name: far, namespace: t}
---
kind: IP
metadata: {name: far-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: red, addresses: [10.1.0.6], target: {kind: Pod, name: far, uid: uid-of-t-far}, node: n2, reclaimPolicy: Delete}
---
# Its node is not connected to the physical network.
kind: IP
metadata: {name: to-far, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.156], target: {kind: Pod, name: far}}
---
kind: Pod
metadata: {name: web, namespace: t}
---
kind: IP
metadata: {name: web-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: red, addresses: [10.1.0.7], target: {kind: Pod, name: web, uid: uid-of-t-web}, node: n1, reclaimPolicy: Delete}
---
# It answers for a Service of the Gateway.
kind: IP
metadata: {name: to-web, namespace: t}
spec: {subnet: campus, floating: true, addresses: [192.0.2.157], target: {kind: Pod, name: web}}
---
kind: Service
metadata: {name: mail, namespace: t}
spec: {type: LoadBalancer, clusterIPs: [10.96.0.11], ports: [{port: 25, protocol: TCP}], loadBalancerIP: 192.0.2.100}
---
kind: EndpointSlice
metadata: {name: mail, namespace: t, labels: {kubernetes.io/service-name: mail}}
addressType: IPv4
ports: [{port: 2525, protocol: TCP}]
endpoints:
- {addresses: [10.1.0.7], conditions: {ready: true}, nodeName: n1, targetRef: {kind: Pod, namespace: t, name: web, uid: uid-of-t-web}}
---
facts:
  Database: {southbound: {connected: true, schema: 20.27.0}, northbound: {connected: true, schema: 7.18.0, features: [nat-match]}}
  GatewayPort:
    gateway/edge/external: {chassis: n1}
