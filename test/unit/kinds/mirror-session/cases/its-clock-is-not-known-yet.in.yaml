kind: NetworkConfig
metadata: {name: default}
spec: {mirroring: {nodeInterfaces: Allowed, collectors: [192.0.2.0/24, 'fd02::/64']}}
---
kind: Namespace
metadata: {name: t, labels: {team: a}}
---
kind: MirrorSession
metadata: {name: look, namespace: t}
spec: {podSelector: {matchLabels: {app: web}}, sink: {nodeInterface: {}}}
---
facts:
  Database: {northbound: {connected: true, schema: 7.18.0, features: []}}
  Clock: {}
