kind: NetworkConfig
metadata: {name: default}
---
kind: Node
metadata: {name: n1, labels: {rack: '1'}}
status: {addresses: [{type: InternalIP, address: 172.30.0.11}]}
---
kind: Vpc
metadata: {name: default}
spec: {nodeAttachment: {}}
---
kind: Subnet
metadata: {name: open}
spec: {vpc: default, cidrs: [10.1.0.0/24], egress: {snat: Disabled}}
status: {conditions: [{type: Accepted, status: 'True'}]}
---
kind: Subnet
metadata: {name: hidden}
spec: {vpc: default, cidrs: [10.2.0.0/24]}
status: {conditions: [{type: Accepted, status: 'True'}]}
---
kind: LoadBalancerIPPool
metadata: {name: public}
spec: {ranges: [198.18.0.1-198.18.0.9]}
---
kind: Service
metadata: {name: web, namespace: t}
spec: {type: LoadBalancer, clusterIPs: [10.96.0.5], externalIPs: [198.18.0.9], ports: [{port: 80}]}
status: {loadBalancer: {ingress: [{ip: 198.18.0.1}]}}
---
kind: Service
metadata: {name: local-without-endpoints, namespace: t}
spec: {type: LoadBalancer, clusterIPs: [10.96.0.6], externalTrafficPolicy: Local, ports: [{port: 80}]}
status: {loadBalancer: {ingress: [{ip: 198.18.0.2}]}}
---
kind: BGPPeer
metadata: {name: fabric}
spec:
  localASN: 65001
  routers: [{address: 172.30.0.1}]
  announce: [{subnet: hidden}, {loadBalancerIPPool: public}, {subnet: open}, {loadBalancerIPPool: missing}]
