kind: Vpc
metadata: {name: a}
---
kind: Subnet
metadata: {name: web}
spec: {vpc: a, cidrs: [10.1.0.0/24], namespaceSelector: {}}
---
kind: Namespace
metadata: {name: t}
---
kind: MirrorSession
metadata: {name: look, namespace: t}
spec: {podSelector: {matchLabels: {app: web}}, sink: {pod: {name: s}}}
---
facts:
  Database: {northbound: {connected: true, schema: 7.18.0, features: []}}
  Clock: {t/look: {startedAt: '2026-01-01T00:00:00Z', expired: false}}
