# The peering leaves out the physical network. An address of the other Vpc is somebody else's there, so policies tell the two ways apart.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
---
kind: Vpc
metadata: {name: green}
---
kind: VpcPeering
metadata: {name: red-green}
spec: {vpc: red, peer: green, peerCidrs: [10.3.0.0/24]}
---
kind: ProviderNetwork
metadata: {name: campus}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.2.0.0/24]}
---
kind: Subnet
metadata: {name: green}
spec: {vpc: green, cidrs: [10.3.0.0/24]}
---
kind: Subnet
metadata: {name: floor}
spec: {type: External, vpc: green, cidrs: [192.0.2.0/24], gateways: [192.0.2.1], physical: {providerNetwork: campus}}
---
kind: Namespace
metadata: {name: r, labels: {of: red}}
---
kind: Namespace
metadata: {name: g, labels: {of: green}}
---
kind: Pod
metadata: {name: web, namespace: r}
spec: {nodeName: n1, containers: [{ports: [{name: http, containerPort: 80}]}]}
---
kind: IP
metadata: {name: web, namespace: r}
spec: {subnet: red, addresses: [10.2.0.5], target: {kind: Pod, name: web}}
---
kind: Pod
metadata: {name: camera, namespace: g}
spec: {nodeName: n1, containers: []}
---
kind: IP
metadata: {name: camera, namespace: g}
spec: {subnet: floor, addresses: [192.0.2.50], target: {kind: Pod, name: camera}}
---
kind: IP
metadata: {name: db, namespace: g}
spec: {subnet: green, addresses: [10.3.0.5], target: {kind: Pod, name: db}}
---
kind: NetworkPolicy
metadata: {name: both, namespace: g}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  ingress: [{from: [{namespaceSelector: {matchLabels: {of: red}}}]}]
  egress: [{to: [{namespaceSelector: {matchLabels: {of: red}}}], ports: [{port: http}, {port: 443}]}]
---
kind: NetworkPolicy
metadata: {name: web, namespace: r}
spec:
  podSelector: {}
  ingress: [{from: [{namespaceSelector: {matchLabels: {of: green}}}]}]
