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
kind: Node
metadata: {name: n3, labels: {rack: '3'}}
status: {addresses: [{type: InternalIP, address: 172.30.0.13}]}
---
kind: BGPPeer
metadata: {name: fabric}
spec: {localASN: 65001, routers: [{address: 172.30.0.1}, {interface: eth2}]}
---
kind: NodeNetwork
metadata: {name: n1}
status:
  bgp:
    localASN: 65001
    sessions:
      - {peer: fabric, router: 172.30.0.1, state: Established, learnt: 2}
      - {peer: fabric, router: eth2, state: Established, learnt: 1}
---
kind: NodeNetwork
metadata: {name: n2}
status:
  bgp:
    localASN: 65001
    sessions:
      - {peer: fabric, router: 172.30.0.1, state: Established, learnt: 2}
      - {peer: fabric, router: eth2, state: Down, reason: InterfaceNotFound, message: The node has no NIC eth2.}
