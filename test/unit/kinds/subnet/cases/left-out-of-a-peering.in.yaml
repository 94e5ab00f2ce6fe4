# Only the Subnet "peered" has load balancers for the external addresses of Vpc a. Replies to "unpeered" would have no route.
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
kind: Node
metadata: {name: n1}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: n1, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: Ready}]}
---
kind: Subnet
metadata: {name: ext}
spec: {type: External, physical: {providerNetwork: physnet, vlan: 100}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1], allowedNamespaces: {from: All}}
---
kind: Gateway
metadata: {name: out}
spec: {vpc: a, external: {subnet: ext}, placement: {replicas: 1}}
---
kind: IP
metadata: {name: gateway-out, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.100], target: {kind: Gateway, name: out, uid: uid-of-out}, reclaimPolicy: Delete}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {}}
---
kind: Namespace
metadata: {name: t}
---
kind: Pod
metadata: {name: p, namespace: t, uid: p-uid}
spec: {nodeName: n1}
---
kind: IP
metadata: {name: p, namespace: t}
spec: {subnet: web, addresses: [10.1.0.10], target: {kind: Pod, name: p}}
status: {uid: p-uid, node: n1}
---
kind: IP
metadata: {name: public, namespace: t}
spec: {subnet: ext, floating: true, addresses: [192.0.2.50], target: {kind: Pod, name: p}}
---
kind: Service
metadata: {name: site, namespace: t}
spec: {type: LoadBalancer, clusterIP: 10.96.0.9, clusterIPs: [10.96.0.9], ports: [{port: 80, protocol: TCP}]}
status: {loadBalancer: {ingress: [{ip: 203.0.113.9}]}}
---
kind: EndpointSlice
metadata: {name: site, namespace: t, labels: {kubernetes.io/service-name: site}}
addressType: IPv4
ports: [{port: 80, protocol: TCP}]
endpoints: [{addresses: [10.1.0.10], nodeName: n1, targetRef: {kind: Pod, namespace: t, name: p, uid: p-uid}}]
---
kind: Vpc
metadata: {name: b}
---
kind: Subnet
metadata: {name: peered}
spec: {vpc: b, cidrs: [10.2.0.0/24]}
---
kind: Subnet
metadata: {name: unpeered}
spec: {vpc: b, cidrs: [10.3.0.0/24]}
---
kind: VpcPeering
metadata: {name: a-b}
spec: {vpc: a, peer: b, peerCidrs: [10.2.0.0/24]}
