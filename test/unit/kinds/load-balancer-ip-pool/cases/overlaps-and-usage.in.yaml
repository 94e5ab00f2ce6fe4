kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: default}
spec: {nodeAttachment: {cidrs: [100.64.0.0/16]}}
---
kind: Subnet
metadata: {name: default}
spec: {vpc: default, cidrs: [10.1.0.0/24]}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 192.0.2.11}]}
---
kind: LoadBalancerIPPool
metadata: {name: fine}
spec: {cidrs: [203.0.113.0/30, "2001:db8::/64"]}
---
kind: LoadBalancerIPPool
metadata: {name: node}
spec: {ranges: [192.0.2.10-192.0.2.12]}
---
kind: LoadBalancerIPPool
metadata: {name: pods}
spec: {ranges: [10.1.0.200]}
---
kind: LoadBalancerIPPool
metadata: {name: services}
spec: {cidrs: [10.96.7.0/24]}
---
kind: LoadBalancerIPPool
metadata: {name: second, creationTimestamp: '2026-02-01T00:00:00Z'}
spec: {ranges: [203.0.113.2]}
---
kind: Service
metadata: {name: web, namespace: t}
spec: {type: LoadBalancer, clusterIPs: [10.96.0.10], ports: [{port: 80}]}
status:
  loadBalancer: {ingress: [{ip: 203.0.113.1}, {ip: '2001:db8::7'}]}
