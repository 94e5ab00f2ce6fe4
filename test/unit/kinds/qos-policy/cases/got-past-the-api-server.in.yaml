kind: NetworkConfig
metadata: {name: default}
---
kind: QoSPolicy
metadata: {name: slow, namespace: t}
spec: {podSelector: {}, ingress: {rate: 20 Mbit}}
