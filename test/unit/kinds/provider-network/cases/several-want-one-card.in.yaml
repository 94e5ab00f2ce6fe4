kind: NetworkConfig
metadata: {name: default}
---
# Loses its card on n1, where another has it already, and on n2, where another is older; keeps n3.
kind: ProviderNetwork
metadata: {name: a-partly, creationTimestamp: '2026-03-01T00:00:00Z'}
spec: {uplinks: [{interface: eth1}]}
---
kind: ProviderNetwork
metadata: {name: b-incumbent-on-n1, creationTimestamp: '2026-05-01T00:00:00Z'}
spec: {uplinks: [{interface: eth1, nodeSelector: {matchLabels: {n: '1'}}}]}
---
kind: ProviderNetwork
metadata: {name: c-older, creationTimestamp: '2026-02-01T00:00:00Z'}
spec: {uplinks: [{interface: eth1, nodeSelector: {matchLabels: {n: '2'}}}]}
---
# Nothing is left to it.
kind: ProviderNetwork
metadata: {name: d-loser, creationTimestamp: '2026-04-01T00:00:00Z'}
spec: {uplinks: [{interface: eth1, nodeSelector: {matchExpressions: [{key: n, operator: In, values: ['2', '3']}]}}]}
---
# Another card: no conflict.
kind: ProviderNetwork
metadata: {name: e-other-card, creationTimestamp: '2026-06-01T00:00:00Z'}
spec: {uplinks: [{interface: eth2, nodeSelector: {matchLabels: {n: '1'}}}]}
---
kind: Node
metadata: {name: n1, labels: {n: '1'}}
---
kind: NodeNetwork
metadata: {name: n1}
status:
  providerNetworks:
    - {name: a-partly, interface: eth1, state: InterfaceInUse, message: eth1 is the uplink of providernetworks.subnetes.io b-incumbent-on-n1.}
    - {name: b-incumbent-on-n1, interface: eth1, bridge: br-92eac3f0a0e1, state: Ready}
    - {name: e-other-card, interface: eth2, bridge: br-e-other-card, state: Ready}
---
kind: Node
metadata: {name: n2, labels: {n: '2'}}
---
kind: Node
metadata: {name: n3, labels: {n: '3'}}
---
kind: NodeNetwork
metadata: {name: n3}
status:
  providerNetworks:
    - {name: a-partly, interface: eth1, bridge: br-a-partly, state: Ready}
    - {name: d-loser, interface: eth1, state: InterfaceInUse, message: eth1 is the uplink of providernetworks.subnetes.io a-partly.}
