# The fault that the agent of n2 reports stays visible.
kind: NetworkConfig
metadata: {name: default}
spec: {serviceCidrs: [10.96.0.0/16]}
---
kind: Node
metadata: {name: n1}
status: {conditions: [{type: Ready, status: "False"}]}
---
kind: NodeNetwork
metadata: {name: n1}
---
kind: Node
metadata: {name: n2}
status: {conditions: [{type: Ready, status: "False"}]}
---
kind: NodeNetwork
metadata: {name: n2}
status: {conditions: [{type: Ready, status: "False", reason: FirewallBlocks}]}
