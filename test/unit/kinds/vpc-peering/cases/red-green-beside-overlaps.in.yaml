# red and green are joined, while blue has red's range. A peering of blue and green would bring that range twice.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: red}
---
kind: Vpc
metadata: {name: green}
spec: {nodeAttachment: {cidrs: [100.65.0.0/24]}}
---
kind: Vpc
metadata: {name: blue}
---
kind: Vpc
metadata: {name: empty}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24, "fd01::/64"]}
---
kind: Subnet
metadata: {name: green}
spec: {vpc: green, cidrs: [10.3.0.0/24, "fd03::/64"]}
---
kind: Subnet
metadata: {name: green-hidden}
spec: {vpc: green, cidrs: [10.4.0.0/24]}
---
kind: Subnet
metadata: {name: blue}
spec: {vpc: blue, cidrs: [10.1.0.0/24]}
---
kind: VpcPeering
metadata: {name: red-green, creationTimestamp: "2026-01-01T00:00:00Z"}
spec: {vpc: red, peer: green, peerCidrs: [10.3.0.0/25, "fd03::/64"]}
---
kind: VpcPeering
metadata: {name: blue-green, creationTimestamp: "2026-01-02T00:00:00Z"}
spec: {vpc: blue, peer: green}
---
kind: VpcPeering
metadata: {name: green-red, creationTimestamp: "2026-01-03T00:00:00Z"}
spec: {vpc: green, peer: red}
---
kind: VpcPeering
metadata: {name: red-empty}
spec: {vpc: red, peer: empty}
---
kind: VpcPeering
metadata: {name: red-nowhere}
spec: {vpc: red, peer: nowhere}
