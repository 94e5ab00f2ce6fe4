kind: NetworkConfig
metadata: {name: default}
---
kind: ProviderNetwork
metadata: {name: ext}
spec:
  uplinks:
    - {interface: eth1, nodeSelector: {matchLabels: {edge: 'true'}}}
    - {interface: eth9, nodeSelector: {matchExpressions: [{key: rack, operator: In, values: [b, c]}]}}
---
# The first entry that selects it counts.
kind: Node
metadata: {name: connected, labels: {edge: 'true', rack: b}}
---
kind: NodeNetwork
metadata: {name: connected}
status: {providerNetworks: [{name: ext, interface: eth1, bridge: br-ext, state: Ready}]}
---
# Its own setting goes before all entries, and connects a node that none selects.
kind: Node
metadata: {name: by-its-own-setting}
---
kind: NodeNetwork
metadata: {name: by-its-own-setting}
spec: {providerNetworks: [{name: ext, interface: eno2}]}
status: {providerNetworks: [{name: ext, interface: eno2, bridge: br-ext, state: Ready}]}
---
kind: Node
metadata: {name: without-the-card, labels: {rack: c}}
---
kind: NodeNetwork
metadata: {name: without-the-card}
status: {providerNetworks: [{name: ext, interface: eth9, state: InterfaceNotFound, message: The node has no network card eth9. Correct the name.}]}
---
kind: Node
metadata: {name: rolled-back, labels: {rack: c}}
---
kind: NodeNetwork
metadata: {name: rolled-back}
status: {providerNetworks: [{name: ext, interface: eth9, bridge: br-ext, state: RolledBack, message: Behind br-ext the node no longer heard 192.0.2.1.}]}
---
# What its agent says is of the card before the change of the spec.
kind: Node
metadata: {name: on-its-way, labels: {rack: b}}
---
kind: NodeNetwork
metadata: {name: on-its-way}
status: {providerNetworks: [{name: ext, interface: eth1, bridge: br-ext, state: Ready}]}
---
kind: Node
metadata: {name: without-an-agent, labels: {edge: 'true'}}
---
kind: Node
metadata: {name: not-selected, labels: {rack: a}}
---
kind: NodeNetwork
metadata: {name: not-selected}
---
kind: Node
metadata: {name: without-a-link, labels: {edge: 'true'}}
---
kind: NodeNetwork
metadata: {name: without-a-link}
status: {providerNetworks: [{name: ext, interface: eth1, bridge: br-ext, state: LinkDown, message: The network card eth1 has no link.}]}
