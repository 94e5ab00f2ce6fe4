# A namespace may have two addresses of the External Subnet. The youngest of three waits.
kind: NetworkConfig
metadata: {name: default}
---
kind: Subnet
metadata: {name: campus}
spec: {type: External, physical: {providerNetwork: physnet}, cidrs: [192.0.2.0/24], gateways: [192.0.2.1], allowedNamespaces: {from: All}, limits: {addressesPerNamespace: 2}}
---
kind: Namespace
metadata: {name: t}
---
kind: IP
metadata: {name: one, namespace: t, creationTimestamp: '2026-01-01T00:00:00Z'}
spec: {subnet: campus, floating: true, addresses: [192.0.2.150]}
---
kind: IP
metadata: {name: two, namespace: t, creationTimestamp: '2026-01-02T00:00:00Z'}
spec: {subnet: campus, floating: true, addresses: [192.0.2.151]}
---
kind: IP
metadata: {name: three, namespace: t, creationTimestamp: '2026-01-03T00:00:00Z'}
spec: {subnet: campus, floating: true, addresses: [192.0.2.152]}
