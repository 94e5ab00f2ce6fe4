kind: NetworkConfig
metadata: {name: default}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 172.30.0.11}]}
---
kind: NodeNetwork
metadata: {name: n1}
status: {bgp: {localASN: 65001, sessions: [{peer: fabric, router: 172.30.0.1, state: Established}]}}
---
kind: Service
metadata: {name: web, namespace: t}
spec: {type: LoadBalancer, clusterIPs: [10.96.0.5], ports: [{port: 80}]}
status: {loadBalancer: {ingress: [{ip: 172.30.0.11}, {ip: 198.18.0.1}]}}
---
kind: BGPPeer
metadata: {name: fabric}
spec:
  localASN: 65001
  routers: [{address: 172.30.0.1}]
  announce: [{cidr: 0.0.0.0/0}]
