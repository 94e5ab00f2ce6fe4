# Members of groups in the whole Vpc receive multicast, also where policies limit what pods send.
kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: media}
spec:
  nodeAttachment: {cidrs: [100.65.0.0/24]}
  multicast: Joined
