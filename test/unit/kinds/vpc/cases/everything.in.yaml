kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Vpc
metadata: {name: a}
spec:
  nodeAttachment: {}
  staticRoutes:
    - {name: office, destination: 192.168.0.0/16, nextHops: [10.1.0.7, 10.1.0.8]}
    - {name: office6, destination: 'fd99::/48', nextHops: ['fd01::7']}
    - {name: hole, source: 10.1.0.128/25, blackhole: true}
  policyRoutes:
    - {name: no-mail, priority: 10, ports: [{protocol: TCP, port: 25}], action: Drop}
    - {name: firewall, priority: 20, sources: [10.1.0.0/25, 'fd01::/96'], destinations: [203.0.113.0/24], action: Reroute, nextHops: [10.1.0.9]}
    - {name: dns, priority: 30, sources: [10.1.0.0/24], ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53, endPort: 54}], action: Allow}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24, 'fd01::/64']}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 192.0.2.11}]}
---
kind: NodeNetwork
metadata: {name: n1}
status: {attachments: [{vpc: a, interface: ovn0, mac: '0a:58:64:40:00:02', addresses: [100.64.0.2, 'fd00:100:64::2']}]}
