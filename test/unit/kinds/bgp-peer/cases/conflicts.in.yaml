# The oldest was edited to another number and another's router. What the nodes run stays. n2 has a number of its own.
kind: NetworkConfig
metadata: {name: default}
---
kind: Node
metadata: {name: n1, labels: {rack: '1'}}
status: {addresses: [{type: InternalIP, address: 172.30.0.11}]}
---
kind: Node
metadata: {name: n2, labels: {rack: '2'}}
status: {addresses: [{type: InternalIP, address: 172.30.0.12}]}
---
kind: BGPPeer
metadata: {name: edited, creationTimestamp: '2025-01-01T00:00:00Z'}
spec: {localASN: 65009, routers: [{address: 172.30.0.2}]}
---
kind: BGPPeer
metadata: {name: greedy, creationTimestamp: '2025-01-02T00:00:00Z'}
spec: {localASN: 65001, nodeSelector: {matchLabels: {rack: '1'}}, routers: [{address: 172.30.0.1}]}
---
kind: BGPPeer
metadata: {name: incumbent}
spec: {localASN: 65001, routers: [{address: 172.30.0.1}]}
---
kind: NodeNetwork
metadata: {name: n1}
status:
  bgp:
    localASN: 65001
    sessions:
      - {peer: incumbent, router: 172.30.0.1, state: Established}
      - {peer: edited, router: 172.30.0.2, state: Established}
---
kind: NodeNetwork
metadata: {name: n2}
spec: {bgp: {localASN: 65102}}
status:
  bgp:
    localASN: 65102
    sessions:
      - {peer: incumbent, router: 172.30.0.1, state: Established}
      - {peer: edited, router: 172.30.0.2, state: Established}
