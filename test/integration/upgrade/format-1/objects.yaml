# What the first format stored while the ten examples ran on three nodes: written by its API server and its programs.
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: blue
  resourceVersion: '498'
  uid: e1428de3-4d60-4093-b92d-e188a80599fe
spec: {}
status:
  attachedNodes: 0
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  gateways: 0
  observedGeneration: 1
  router: vpc/blue
  subnets: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  creationTimestamp: '2026-12-18T17:34:10Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: default
  resourceVersion: '387'
  uid: c29db440-6bcc-4f4c-925c-b980ea44d047
spec:
  nodeAttachment:
    interface: ovn0
status:
  attachedNodes: 3
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:11Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  gateways: 0
  joinCidrs:
  - 100.64.0.0/16
  - fd00:100:64::/112
  observedGeneration: 1
  router: vpc/default
  subnets: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  creationTimestamp: '2026-12-18T17:34:20Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: lab
  resourceVersion: '629'
  uid: f6ce73b9-b1ff-4200-b157-48f9347bc72e
spec: {}
status:
  attachedNodes: 0
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:21Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  gateways: 1
  observedGeneration: 1
  router: vpc/lab
  subnets: 2
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: ledger
  resourceVersion: '559'
  uid: d257bd1f-4f52-4520-8bf4-76cf6c65b109
spec: {}
status:
  attachedNodes: 0
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  gateways: 0
  observedGeneration: 1
  router: vpc/ledger
  subnets: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: office
  resourceVersion: '562'
  uid: 77cfc870-334f-4d59-b995-5f8e73aed25a
spec:
  nodeAttachment:
    cidrs:
    - 100.66.0.0/16
    - fd00:100:66::/112
    interface: ovn2
status:
  attachedNodes: 3
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:21Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  gateways: 0
  joinCidrs:
  - 100.66.0.0/16
  - fd00:100:66::/112
  observedGeneration: 1
  router: vpc/office
  subnets: 2
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  creationTimestamp: '2026-12-18T17:34:17Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: red
  resourceVersion: '1631'
  uid: 211d1bbb-2157-458b-85bc-f81c482f6b93
spec: {}
status:
  attachedNodes: 0
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:17Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:17Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:17Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  gateways: 0
  observedGeneration: 1
  router: vpc/red
  subnets: 2
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: shop
  resourceVersion: '513'
  uid: de90a268-108e-48c8-a255-c07f9bca14f7
spec:
  nodeAttachment:
    cidrs:
    - 100.65.0.0/16
    - fd00:100:65::/112
    interface: ovn1
status:
  attachedNodes: 3
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  gateways: 0
  joinCidrs:
  - 100.65.0.0/16
  - fd00:100:65::/112
  observedGeneration: 1
  router: vpc/shop
  subnets: 3
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: studio
  resourceVersion: '666'
  uid: 6c639839-55ee-422c-b2e4-d24786bafb27
spec: {}
status:
  attachedNodes: 0
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  gateways: 0
  observedGeneration: 1
  router: vpc/studio
  subnets: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: blue-web
  resourceVersion: '521'
  uid: dfdb0168-127d-4511-a5e9-48b01f5cbad9
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.1.0.0/24
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: Auto
    snat: Enabled
  isolation:
    mode: Open
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: blue
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: blue
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways: []
    mode: None
  gateways:
  - 10.1.0.1
  ipv4:
    available: '249'
    lastAllocated: 10.1.0.5
    total: '253'
    used: '4'
  logicalSwitch: subnet/blue-web
  mtu: 1442
  namespaces:
    serving: 1
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:21Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: campus-100
  resourceVersion: '789'
  uid: ca21e145-a9e8-4d7d-b790-e621f4d893fb
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 192.0.2.0/24
  - 2001:db8:2::/64
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: Auto
    snat: Enabled
  excludes:
  - 192.0.2.2-192.0.2.99
  gateways:
  - 192.0.2.1
  - 2001:db8:2::1
  isolation:
    mode: Open
  physical:
    providerNetwork: campus
    vlan: 100
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: External
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:24Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  gateways:
  - 192.0.2.1
  - 2001:db8:2::1
  ipv4:
    available: '153'
    total: '155'
    used: '2'
  ipv6:
    available: '18446744073709551485'
    total: '18446744073709551486'
    used: '1'
  logicalSwitch: subnet/campus-100
  mtu: 1442
  namespaces:
    serving: 0
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:10Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: default
  resourceVersion: '1401'
  uid: 065f4b59-fdb7-4bf2-970a-c68af8baad06
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.244.0.0/16
  - fd00:10:244::/64
  default: true
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: Auto
    snat: Enabled
  isolation:
    mode: Open
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: default
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:11Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways: []
    mode: Distributed
  gateways:
  - 10.244.0.1
  - fd00:10:244::1
  ipv4:
    available: '65516'
    lastAllocated: 10.244.0.22
    total: '65533'
    used: '17'
  ipv6:
    available: '18446744073709551469'
    lastAllocated: fd00:10:244::16
    total: '18446744073709551486'
    used: '17'
  logicalSwitch: subnet/default
  mtu: 1442
  namespaces:
    serving: 11
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: lab-benches
  resourceVersion: '1552'
  uid: 506b56eb-b7ed-4915-964b-2a61d470d71d
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.5.0.0/24
  - fd00:10:5::/64
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    gateways:
    - lab-edge
    mode: Centralized
    snat: Enabled
  isolation:
    mode: Open
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: lab
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: lab
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:24Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:35:52Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways:
    - lab-edge
    mode: Centralized
  gateways:
  - 10.5.0.1
  - fd00:10:5::1
  ipv4:
    available: '251'
    lastAllocated: 10.5.0.3
    total: '253'
    used: '2'
  ipv6:
    available: '18446744073709551484'
    lastAllocated: fd00:10:5::3
    total: '18446744073709551486'
    used: '2'
  logicalSwitch: subnet/lab-benches
  mtu: 1442
  namespaces:
    serving: 1
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: lab-mail
  resourceVersion: '1554'
  uid: da00ab71-df82-49ba-bfa9-9b449f35f501
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.5.1.0/24
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    gateways:
    - lab-edge
    mode: Centralized
    snat: Enabled
    snatAddresses:
    - 192.0.2.101
  isolation:
    mode: Open
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: lab
  podSelector:
    matchLabels:
      app: mail
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: lab
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:24Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:35:52Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways:
    - lab-edge
    mode: Centralized
  gateways:
  - 10.5.1.1
  ipv4:
    available: '252'
    lastAllocated: 10.5.1.2
    total: '253'
    used: '1'
  logicalSwitch: subnet/lab-mail
  mtu: 1442
  namespaces:
    serving: 1
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: ledger-members
  resourceVersion: '573'
  uid: c08c4650-f262-4f17-9a92-25d8f7e5a91e
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.3.0.0/24
  - fd00:10:3::/64
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: Auto
    snat: Enabled
  excludes:
  - 10.3.0.2-10.3.0.9
  isolation:
    mode: Open
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: ledger
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: ledger
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways: []
    mode: None
  gateways:
  - 10.3.0.1
  - fd00:10:3::1
  ipv4:
    available: '241'
    lastAllocated: 10.3.0.12
    total: '245'
    used: '4'
  ipv6:
    available: '18446744073709551482'
    lastAllocated: fd00:10:3::4
    total: '18446744073709551486'
    used: '4'
  logicalSwitch: subnet/ledger-members
  mtu: 1442
  namespaces:
    serving: 1
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: office-desks
  resourceVersion: '569'
  uid: 667c7609-0f92-4191-9874-1e22b01b42e4
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.4.0.0/24
  - fd00:10:4::/64
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: Distributed
    snat: Enabled
    snatExceptions:
    - 172.20.0.0/16
    - fd20::/16
  isolation:
    mode: Open
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: office
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: office
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:21Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways: []
    mode: Distributed
  gateways:
  - 10.4.0.1
  - fd00:10:4::1
  ipv4:
    available: '251'
    lastAllocated: 10.4.0.3
    total: '253'
    used: '2'
  ipv6:
    available: '18446744073709551484'
    lastAllocated: fd00:10:4::3
    total: '18446744073709551486'
    used: '2'
  logicalSwitch: subnet/office-desks
  mtu: 1442
  namespaces:
    serving: 1
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: office-safe
  resourceVersion: '566'
  uid: c0c8ea8b-0eb5-4555-bb5e-bd42dc36e887
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.4.1.0/24
  - fd00:10:4:1::/64
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: None
    snat: Enabled
  isolation:
    mode: Open
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: office
  podSelector:
    matchLabels:
      app: safe
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: office
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:21Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:21Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:21Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:21Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways: []
    mode: None
  gateways:
  - 10.4.1.1
  - fd00:10:4:1::1
  ipv4:
    available: '252'
    lastAllocated: 10.4.1.2
    total: '253'
    used: '1'
  ipv6:
    available: '18446744073709551485'
    lastAllocated: fd00:10:4:1::2
    total: '18446744073709551486'
    used: '1'
  logicalSwitch: subnet/office-safe
  mtu: 1442
  namespaces:
    serving: 1
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:36:11Z'
  generation: 1
  name: red-more
  resourceVersion: '1632'
  uid: fd8fef78-3a92-4b24-bf76-5a7b8e874329
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.1.0.128/25
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: Auto
    snat: Enabled
  isolation:
    mode: Open
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: red
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:36:11Z'
    message: 10.1.0.128/25 overlaps 10.1.0.0/24 of subnets.subnetes.io red-web, which has it already. Choose another range, or delete red-web.
    observedGeneration: 1
    reason: Overlap
    status: 'False'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:36:11Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:36:11Z'
    message: Nothing of it is in the database.
    observedGeneration: 1
    reason: Withheld
    status: 'False'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:36:11Z'
    message: 10.1.0.128/25 overlaps 10.1.0.0/24 of subnets.subnetes.io red-web, which has it already. Choose another range, or delete red-web.
    observedGeneration: 1
    reason: Overlap
    status: 'False'
    type: Ready
  - lastTransitionTime: '2026-12-18T17:36:11Z'
    message: 10.1.0.128/25 overlaps 10.1.0.0/24 of subnets.subnetes.io red-web, which has it already. Choose another range, or delete red-web.
    observedGeneration: 1
    reason: Overlap
    status: 'True'
    type: Stalled
  logicalSwitch: subnet/red-more
  namespaces:
    serving: 0
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:17Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: red-web
  resourceVersion: '492'
  uid: 8b9f2118-d3a5-409b-a3b2-b2ea5a9c6bc1
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.1.0.0/24
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: Auto
    snat: Enabled
  isolation:
    mode: Open
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: red
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: red
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:18Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways: []
    mode: None
  gateways:
  - 10.1.0.1
  ipv4:
    available: '250'
    lastAllocated: 10.1.0.4
    total: '253'
    used: '3'
  logicalSwitch: subnet/red-web
  mtu: 1442
  namespaces:
    serving: 1
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: shop-batch
  resourceVersion: '561'
  uid: da6a74c8-b61f-4421-9ada-f0b38b598284
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.2.2.0/24
  - fd00:10:2:2::/64
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: Auto
    snat: Enabled
  isolation:
    mode: Open
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: shop
  podSelector:
    matchLabels:
      app: batch
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: shop
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways: []
    mode: Distributed
  gateways:
  - 10.2.2.1
  - fd00:10:2:2::1
  ipv4:
    available: '252'
    lastAllocated: 10.2.2.2
    total: '253'
    used: '1'
  ipv6:
    available: '18446744073709551485'
    lastAllocated: fd00:10:2:2::2
    total: '18446744073709551486'
    used: '1'
  logicalSwitch: subnet/shop-batch
  mtu: 1442
  namespaces:
    serving: 1
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: shop-db
  resourceVersion: '563'
  uid: 900b4b83-f00c-4c39-b57a-68318d77c384
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.2.1.0/24
  - fd00:10:2:1::/64
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: Auto
    snat: Enabled
  isolation:
    allowFrom:
    - subnet: shop-web
    mode: Private
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: shop
  podSelector:
    matchLabels:
      app: db
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: shop
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways: []
    mode: Distributed
  gateways:
  - 10.2.1.1
  - fd00:10:2:1::1
  ipv4:
    available: '251'
    lastAllocated: 10.2.1.3
    total: '253'
    used: '2'
  ipv6:
    available: '18446744073709551484'
    lastAllocated: fd00:10:2:1::3
    total: '18446744073709551486'
    used: '2'
  logicalSwitch: subnet/shop-db
  mtu: 1442
  namespaces:
    serving: 1
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: shop-web
  resourceVersion: '528'
  uid: 0042d853-b307-4a50-87fd-355037fa6686
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.2.0.0/24
  - fd00:10:2::/64
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: Auto
    snat: Enabled
  isolation:
    mode: Open
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: shop
  priority: 500
  qos:
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: shop
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:19Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways: []
    mode: Distributed
  gateways:
  - 10.2.0.1
  - fd00:10:2::1
  ipv4:
    available: '251'
    lastAllocated: 10.2.0.3
    total: '253'
    used: '2'
  ipv6:
    available: '18446744073709551484'
    lastAllocated: fd00:10:2::3
    total: '18446744073709551486'
    used: '2'
  logicalSwitch: subnet/shop-web
  mtu: 1442
  namespaces:
    serving: 1
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: studio-floor
  resourceVersion: '787'
  uid: 0e58f519-5e1f-4e91-a226-7fd2a653967e
spec:
  allowedNamespaces:
    from: Served
  cidrs:
  - 10.6.0.0/24
  dhcp:
    leaseSeconds: 3600
    mode: Disabled
  egress:
    mode: Auto
    snat: Enabled
  isolation:
    mode: Open
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: studio
  priority: 500
  qos:
    egress:
      rate: 30M
    ingress:
      rate: 30M
    marking: Allowed
  retain: Never
  routerAdvertisements:
    mode: Disabled
  type: Overlay
  vpc: studio
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  egress:
    gateways: []
    mode: None
  gateways:
  - 10.6.0.1
  ipv4:
    available: '249'
    lastAllocated: 10.6.0.4
    total: '253'
    used: '4'
  logicalSwitch: subnet/studio-floor
  mtu: 1442
  namespaces:
    serving: 1
    shadowed: []
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: guest-0-rnu5ybqcm7
  namespace: bank
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: guest-0
    uid: 942be0d0-4127-4ec7-9871-3989527c74ea
  resourceVersion: '882'
  uid: a954a9b9-388c-4441-b831-fed02a0cea6e
spec:
  addresses:
  - 10.244.0.10
  - fd00:10:244::a
  interface: eth0
  mac: 0a:58:0a:f4:00:0a
  node: n1
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: guest-0
    uid: 942be0d0-4127-4ec7-9871-3989527c74ea
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.10
  ipv6: fd00:10:244::a
  mac: 0a:58:0a:f4:00:0a
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: bank.guest-0-rnu5ybqcm7
  uid: 942be0d0-4127-4ec7-9871-3989527c74ea
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: teller-0-3xhnvijhm2
  namespace: bank
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: teller-0
    uid: af5b8035-9498-4281-9b85-920cdf53ef9e
  resourceVersion: '894'
  uid: f1969e77-fed1-49b3-8f03-87a894862090
spec:
  addresses:
  - 10.244.0.9
  - fd00:10:244::9
  interface: eth0
  mac: 0a:58:0a:f4:00:09
  node: n1
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: teller-0
    uid: af5b8035-9498-4281-9b85-920cdf53ef9e
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.9
  ipv6: fd00:10:244::9
  mac: 0a:58:0a:f4:00:09
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: bank.teller-0-3xhnvijhm2
  uid: af5b8035-9498-4281-9b85-920cdf53ef9e
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: vault-0-tmwlipfm2j
  namespace: bank
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: vault-0
    uid: f0d0379a-734d-4bc0-8aed-2663434bd797
  resourceVersion: '826'
  uid: 5498690e-dc8b-43ed-a9fb-3d6841db7351
spec:
  addresses:
  - 10.244.0.8
  - fd00:10:244::8
  interface: eth0
  mac: 0a:58:0a:f4:00:08
  node: n2
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: vault-0
    uid: f0d0379a-734d-4bc0-8aed-2663434bd797
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.8
  ipv6: fd00:10:244::8
  mac: 0a:58:0a:f4:00:08
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: bank.vault-0-tmwlipfm2j
  uid: f0d0379a-734d-4bc0-8aed-2663434bd797
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-0-uuap63wfsg
  namespace: blue
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-0
    uid: b5c33552-5599-4c8c-aa8b-964ac79a09ee
  resourceVersion: '759'
  uid: c7b602ab-58c1-4f4a-ad59-413ad708bf7f
spec:
  addresses:
  - 10.1.0.2
  interface: eth0
  mac: 0a:58:0a:01:00:02
  node: n1
  reclaimPolicy: Delete
  subnet: blue-web
  target:
    kind: Pod
    name: web-0
    uid: b5c33552-5599-4c8c-aa8b-964ac79a09ee
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.1.0.2
  mac: 0a:58:0a:01:00:02
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: blue.web-0-uuap63wfsg
  uid: b5c33552-5599-4c8c-aa8b-964ac79a09ee
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-1-wx3kdqdmh7
  namespace: blue
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-1
    uid: 0a417e2b-9727-40d2-b737-74bad87a51bc
  resourceVersion: '728'
  uid: 7907fd0d-6819-4998-8c16-3ebd8c3570d6
spec:
  addresses:
  - 10.1.0.3
  interface: eth0
  mac: 0a:58:0a:01:00:03
  node: n2
  reclaimPolicy: Delete
  subnet: blue-web
  target:
    kind: Pod
    name: web-1
    uid: 0a417e2b-9727-40d2-b737-74bad87a51bc
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.1.0.3
  mac: 0a:58:0a:01:00:03
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: blue.web-1-wx3kdqdmh7
  uid: 0a417e2b-9727-40d2-b737-74bad87a51bc
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-2-ss4wllhkey
  namespace: blue
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-2
    uid: 5e466442-a6ef-4fc1-b742-35b58982236e
  resourceVersion: '776'
  uid: 9df629eb-128d-458e-b1c1-8d87322b1eef
spec:
  addresses:
  - 10.1.0.4
  interface: eth0
  mac: 0a:58:0a:01:00:04
  node: n1
  reclaimPolicy: Delete
  subnet: blue-web
  target:
    kind: Pod
    name: web-2
    uid: 5e466442-a6ef-4fc1-b742-35b58982236e
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.1.0.4
  mac: 0a:58:0a:01:00:04
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: blue.web-2-ss4wllhkey
  uid: 5e466442-a6ef-4fc1-b742-35b58982236e
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-3-7paivid55v
  namespace: blue
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-3
    uid: ad6e617e-94e9-4d2b-82cd-1f3e9e88532d
  resourceVersion: '749'
  uid: 8d0ead9e-7ea7-42df-9192-da51192a9a9c
spec:
  addresses:
  - 10.1.0.5
  interface: eth0
  mac: 0a:58:0a:01:00:05
  node: n2
  reclaimPolicy: Delete
  subnet: blue-web
  target:
    kind: Pod
    name: web-3
    uid: ad6e617e-94e9-4d2b-82cd-1f3e9e88532d
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.1.0.5
  mac: 0a:58:0a:01:00:05
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: blue.web-3-7paivid55v
  uid: ad6e617e-94e9-4d2b-82cd-1f3e9e88532d
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: guest-0-ois6u53b6k
  namespace: cafe
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: guest-0
    uid: e9109c96-7d25-4f6c-82c9-24d953f2a9bb
  resourceVersion: '881'
  uid: cbc40302-42f4-4d05-863b-fa0d193a0f70
spec:
  addresses:
  - 10.244.0.7
  - fd00:10:244::7
  interface: eth0
  mac: 0a:58:0a:f4:00:07
  node: n1
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: guest-0
    uid: e9109c96-7d25-4f6c-82c9-24d953f2a9bb
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.7
  ipv6: fd00:10:244::7
  mac: 0a:58:0a:f4:00:07
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: cafe.guest-0-ois6u53b6k
  uid: e9109c96-7d25-4f6c-82c9-24d953f2a9bb
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:35:15Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-6dffb59987-58tbm-fxgps537xg
  namespace: cafe
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-6dffb59987-58tbm
    uid: 762e0d62-3c01-4afd-989f-deddac11fd41
  resourceVersion: '1227'
  uid: cfb50048-76ea-4ba8-bdcb-d7759a19de30
spec:
  addresses:
  - 10.244.0.19
  - fd00:10:244::13
  interface: eth0
  mac: 0a:58:0a:f4:00:13
  node: n1
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: web-6dffb59987-58tbm
    uid: 762e0d62-3c01-4afd-989f-deddac11fd41
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:35:15Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:35:15Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:35:15Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:35:15Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.19
  ipv6: fd00:10:244::13
  mac: 0a:58:0a:f4:00:13
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: cafe.web-6dffb59987-58tbm-fxgps537xg
  uid: 762e0d62-3c01-4afd-989f-deddac11fd41
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-6dffb59987-tv9xr-r23mhtxeod
  namespace: cafe
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-6dffb59987-tv9xr
    uid: 45ed97e9-7efe-4395-9306-ffd7f559c6a1
  resourceVersion: '846'
  uid: cfc6c601-ac0d-420a-a6d8-3e2203cbf7f1
spec:
  addresses:
  - 10.244.0.6
  - fd00:10:244::6
  interface: eth0
  mac: 0a:58:0a:f4:00:06
  node: n2
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: web-6dffb59987-tv9xr
    uid: 45ed97e9-7efe-4395-9306-ffd7f559c6a1
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.6
  ipv6: fd00:10:244::6
  mac: 0a:58:0a:f4:00:06
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: cafe.web-6dffb59987-tv9xr-r23mhtxeod
  uid: 45ed97e9-7efe-4395-9306-ffd7f559c6a1
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:23Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: client-0-uc3xoeq2id
  namespace: clinic
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: client-0
    uid: 882fc0f2-c0ad-43f0-b480-f2ccabedf419
  resourceVersion: '822'
  uid: 89afce62-ecf3-46fa-a3e4-c2e11ee0b636
spec:
  addresses:
  - 10.244.0.3
  - fd00:10:244::3
  interface: eth0
  mac: 0a:58:0a:f4:00:03
  node: n2
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: client-0
    uid: 882fc0f2-c0ad-43f0-b480-f2ccabedf419
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.3
  ipv6: fd00:10:244::3
  mac: 0a:58:0a:f4:00:03
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: clinic.client-0-uc3xoeq2id
  uid: 882fc0f2-c0ad-43f0-b480-f2ccabedf419
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:23Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: other-0-skcns2yphg
  namespace: clinic
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: other-0
    uid: 5016bac7-a964-44bc-a790-aabcb0d63dab
  resourceVersion: '871'
  uid: a7365bdb-3cde-47f8-9f1c-9b22da70bf07
spec:
  addresses:
  - 10.244.0.4
  - fd00:10:244::4
  interface: eth0
  mac: 0a:58:0a:f4:00:04
  node: n1
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: other-0
    uid: 5016bac7-a964-44bc-a790-aabcb0d63dab
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:32Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:32Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:32Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:32Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.4
  ipv6: fd00:10:244::4
  mac: 0a:58:0a:f4:00:04
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: clinic.other-0-skcns2yphg
  uid: 5016bac7-a964-44bc-a790-aabcb0d63dab
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:23Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-0-2xi2ixa4pc
  namespace: clinic
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-0
    uid: 50ee30fe-c049-408b-a6b7-d97dceea8121
  resourceVersion: '859'
  uid: 4c5e9fe7-2de4-49ec-b735-adc3144b49e8
spec:
  addresses:
  - 10.244.0.2
  - fd00:10:244::2
  interface: eth0
  mac: 0a:58:0a:f4:00:02
  node: n1
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: web-0
    uid: 50ee30fe-c049-408b-a6b7-d97dceea8121
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.2
  ipv6: fd00:10:244::2
  mac: 0a:58:0a:f4:00:02
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: clinic.web-0-2xi2ixa4pc
  uid: 50ee30fe-c049-408b-a6b7-d97dceea8121
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:36Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: hello-1-cpd7vs7woq
  namespace: default
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: hello-1
    uid: ccf4348e-e903-4186-a77e-11c1dac437d2
  resourceVersion: '1071'
  uid: 0856caea-4eee-4c39-9473-61a05dc0e2bb
spec:
  addresses:
  - 10.244.0.15
  - fd00:10:244::f
  interface: eth0
  mac: 0a:58:0a:f4:00:0f
  node: n1
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: hello-1
    uid: ccf4348e-e903-4186-a77e-11c1dac437d2
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:41Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:41Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:41Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:41Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.15
  ipv6: fd00:10:244::f
  mac: 0a:58:0a:f4:00:0f
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: default.hello-1-cpd7vs7woq
  uid: ccf4348e-e903-4186-a77e-11c1dac437d2
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:36Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: hello-2-stpqmnydda
  namespace: default
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: hello-2
    uid: decdb9a0-bdc7-44db-97f7-fc0f2ef493e2
  resourceVersion: '1038'
  uid: 25cbefd9-03ef-470d-a4bb-e393dba707e6
spec:
  addresses:
  - 10.244.0.16
  - fd00:10:244::10
  interface: eth0
  mac: 0a:58:0a:f4:00:10
  node: n2
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: hello-2
    uid: decdb9a0-bdc7-44db-97f7-fc0f2ef493e2
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:39Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:39Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:39Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:39Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.16
  ipv6: fd00:10:244::10
  mac: 0a:58:0a:f4:00:10
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: default.hello-2-stpqmnydda
  uid: decdb9a0-bdc7-44db-97f7-fc0f2ef493e2
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:36Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: coredns-5f4545564b-kxkq8-3g5holkqm6
  namespace: kube-system
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: coredns-5f4545564b-kxkq8
    uid: 61d670c5-5f87-449c-9d0c-a5297d29590f
  resourceVersion: '1019'
  uid: d2d53919-38b9-4476-8fd3-53866e97b9bf
spec:
  addresses:
  - 10.244.0.17
  - fd00:10:244::11
  interface: eth0
  mac: 0a:58:0a:f4:00:11
  node: n3
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: coredns-5f4545564b-kxkq8
    uid: 61d670c5-5f87-449c-9d0c-a5297d29590f
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:38Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:38Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:38Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:38Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.17
  ipv6: fd00:10:244::11
  mac: 0a:58:0a:f4:00:11
  mtu: 1442
  node: n3
  observedGeneration: 1
  port: kube-system.coredns-5f4545564b-kxkq8-3g5holkqm6
  uid: 61d670c5-5f87-449c-9d0c-a5297d29590f
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:37Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: coredns-5f4545564b-vjxh5-7idmeztdj6
  namespace: kube-system
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: coredns-5f4545564b-vjxh5
    uid: 5a2aaa78-4330-4e46-a6cb-bb7f53d5d249
  resourceVersion: '1072'
  uid: 0a89e613-8be1-407c-a002-5e32c4fd6b88
spec:
  addresses:
  - 10.244.0.18
  - fd00:10:244::12
  interface: eth0
  mac: 0a:58:0a:f4:00:12
  node: n2
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: coredns-5f4545564b-vjxh5
    uid: 5a2aaa78-4330-4e46-a6cb-bb7f53d5d249
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:41Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:41Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:41Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:41Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.18
  ipv6: fd00:10:244::12
  mac: 0a:58:0a:f4:00:12
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: kube-system.coredns-5f4545564b-vjxh5-7idmeztdj6
  uid: 5a2aaa78-4330-4e46-a6cb-bb7f53d5d249
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: bench-0-lxeronzfaf
  namespace: lab
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: bench-0
    uid: e3850a3e-90eb-4d81-b752-2db7f0dd2d5d
  resourceVersion: '857'
  uid: 7deb5734-73ec-4b27-bc39-427398ac0f89
spec:
  addresses:
  - 10.5.0.2
  - fd00:10:5::2
  interface: eth0
  mac: 0a:58:0a:05:00:02
  node: n1
  reclaimPolicy: Delete
  subnet: lab-benches
  target:
    kind: Pod
    name: bench-0
    uid: e3850a3e-90eb-4d81-b752-2db7f0dd2d5d
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.5.0.2
  ipv6: fd00:10:5::2
  mac: 0a:58:0a:05:00:02
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: lab.bench-0-lxeronzfaf
  uid: e3850a3e-90eb-4d81-b752-2db7f0dd2d5d
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: bench-1-ttzhvjfubc
  namespace: lab
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: bench-1
    uid: 6298e296-b70c-4caf-9a1f-60e11ba119a1
  resourceVersion: '797'
  uid: e502d876-daaa-419b-bf26-02fd732404d9
spec:
  addresses:
  - 10.5.0.3
  - fd00:10:5::3
  interface: eth0
  mac: 0a:58:0a:05:00:03
  node: n2
  reclaimPolicy: Delete
  subnet: lab-benches
  target:
    kind: Pod
    name: bench-1
    uid: 6298e296-b70c-4caf-9a1f-60e11ba119a1
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.5.0.3
  ipv6: fd00:10:5::3
  mac: 0a:58:0a:05:00:03
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: lab.bench-1-ttzhvjfubc
  uid: 6298e296-b70c-4caf-9a1f-60e11ba119a1
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: mail-0-5zuuxryxi4
  namespace: lab
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: mail-0
    uid: cff5a032-5e11-44e1-8653-4c486f019f93
  resourceVersion: '816'
  uid: 37e556d4-c3da-4f12-b81c-ce4a09088b2c
spec:
  addresses:
  - 10.5.1.2
  interface: eth0
  mac: 0a:58:0a:05:01:02
  node: n1
  reclaimPolicy: Delete
  subnet: lab-mail
  target:
    kind: Pod
    name: mail-0
    uid: cff5a032-5e11-44e1-8653-4c486f019f93
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:29Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:29Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:29Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:29Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.5.1.2
  mac: 0a:58:0a:05:01:02
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: lab.mail-0-5zuuxryxi4
  uid: cff5a032-5e11-44e1-8653-4c486f019f93
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: ledger-0
  namespace: ledger
  resourceVersion: '827'
  uid: 633617ee-ff67-481f-bd15-55712eb02b17
spec:
  addresses:
  - 10.3.0.10
  - fd00:10:3::10
  interface: eth0
  mac: 0a:00:00:00:03:10
  reclaimPolicy: Retain
  subnet: ledger-members
  target:
    kind: Pod
    name: ledger-0
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.3.0.10
  ipv6: fd00:10:3::10
  mac: 0a:00:00:00:03:10
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: ledger.ledger-0
  uid: ee88275c-e62b-4991-b32c-9a0e940d1fdc
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: ledger-1
  namespace: ledger
  resourceVersion: '750'
  uid: 4293893b-1197-4916-8da2-97fa2941e8d9
spec:
  addresses:
  - 10.3.0.11
  interface: eth0
  reclaimPolicy: Retain
  subnet: ledger-members
  target:
    kind: Pod
    name: ledger-1
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.3.0.11
  ipv6: fd00:10:3::2
  mac: 0a:58:0a:03:00:0b
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: ledger.ledger-1
  uid: ecbf6bd5-e0ae-455f-8d94-494362e7cd05
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: reader-ansp5rdh2r
  namespace: ledger
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: reader
    uid: f4f3e218-011b-44c1-a0da-feb93554bf43
  resourceVersion: '801'
  uid: 5e223435-a4b1-4658-bd17-c22a6109e22b
spec:
  addresses:
  - 10.3.0.12
  - fd00:10:3::4
  interface: eth0
  mac: 0a:58:0a:03:00:0c
  node: n2
  reclaimPolicy: Delete
  subnet: ledger-members
  target:
    kind: Pod
    name: reader
    uid: f4f3e218-011b-44c1-a0da-feb93554bf43
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.3.0.12
  ipv6: fd00:10:3::4
  mac: 0a:58:0a:03:00:0c
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: ledger.reader-ansp5rdh2r
  uid: f4f3e218-011b-44c1-a0da-feb93554bf43
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  generation: 1
  name: spare
  namespace: ledger
  resourceVersion: '541'
  uid: afd17537-b38b-44e6-9587-e56b249dc601
spec:
  addresses:
  - 10.3.0.20
  interface: eth0
  reclaimPolicy: Retain
  subnet: ledger-members
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:20Z'
    message: The addresses are kept; nobody uses them now.
    observedGeneration: 1
    reason: Reserved
    status: 'True'
    type: Ready
  ipv4: 10.3.0.20
  ipv6: fd00:10:3::3
  mac: 0a:58:0a:03:00:14
  mtu: 1442
  observedGeneration: 1
  port: ledger.spare
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:26Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: desk-0-564baa3urx
  namespace: lobby
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: desk-0
    uid: 13efafc2-532f-42a4-bf65-6111f8ec7a60
  resourceVersion: '908'
  uid: 609109b7-f45c-4b27-af7f-0345e18b2966
spec:
  addresses:
  - 10.244.0.14
  - fd00:10:244::e
  interface: eth0
  mac: 0a:58:0a:f4:00:0e
  node: n1
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: desk-0
    uid: 13efafc2-532f-42a4-bf65-6111f8ec7a60
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:35Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:35Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:35Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:35Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.14
  ipv6: fd00:10:244::e
  mac: 0a:58:0a:f4:00:0e
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: lobby.desk-0-564baa3urx
  uid: 13efafc2-532f-42a4-bf65-6111f8ec7a60
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:26Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: scraper-0-s3gxtepjwm
  namespace: metrics
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: scraper-0
    uid: c1a8600f-08f0-4fc6-883e-89095b3f7ea0
  resourceVersion: '895'
  uid: 3a0eeda0-ea8f-4905-a98c-d04fc7a51c74
spec:
  addresses:
  - 10.244.0.13
  - fd00:10:244::d
  interface: eth0
  mac: 0a:58:0a:f4:00:0d
  node: n1
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: scraper-0
    uid: c1a8600f-08f0-4fc6-883e-89095b3f7ea0
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:34Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:34Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:34Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:34Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.13
  ipv6: fd00:10:244::d
  mac: 0a:58:0a:f4:00:0d
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: metrics.scraper-0-s3gxtepjwm
  uid: c1a8600f-08f0-4fc6-883e-89095b3f7ea0
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:20Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: desk-0-u4dgdhkj34
  namespace: office
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: desk-0
    uid: 50d36b1e-8259-49f0-ade6-0953567b58e8
  resourceVersion: '855'
  uid: fb9fd5c0-8f53-436a-a43c-5ed703d172b7
spec:
  addresses:
  - 10.4.0.2
  - fd00:10:4::2
  interface: eth0
  mac: 0a:58:0a:04:00:02
  node: n1
  reclaimPolicy: Delete
  subnet: office-desks
  target:
    kind: Pod
    name: desk-0
    uid: 50d36b1e-8259-49f0-ade6-0953567b58e8
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.4.0.2
  ipv6: fd00:10:4::2
  mac: 0a:58:0a:04:00:02
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: office.desk-0-u4dgdhkj34
  uid: 50d36b1e-8259-49f0-ade6-0953567b58e8
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:20Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: desk-1-x3jaznttyd
  namespace: office
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: desk-1
    uid: 9ef8166a-1e48-47a9-9e46-d307d52ad977
  resourceVersion: '781'
  uid: 60365999-a4ba-4b80-a39a-b09b17e634e9
spec:
  addresses:
  - 10.4.0.3
  - fd00:10:4::3
  interface: eth0
  mac: 0a:58:0a:04:00:03
  node: n2
  reclaimPolicy: Delete
  subnet: office-desks
  target:
    kind: Pod
    name: desk-1
    uid: 9ef8166a-1e48-47a9-9e46-d307d52ad977
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.4.0.3
  ipv6: fd00:10:4::3
  mac: 0a:58:0a:04:00:03
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: office.desk-1-x3jaznttyd
  uid: 9ef8166a-1e48-47a9-9e46-d307d52ad977
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:20Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: safe-0-7hfkeqissa
  namespace: office
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: safe-0
    uid: 3cf2f1d8-ebe8-442f-89f2-9d6cfe749fea
  resourceVersion: '799'
  uid: e9f0d862-512a-4d77-aa0a-ec1c81bfd785
spec:
  addresses:
  - 10.4.1.2
  - fd00:10:4:1::2
  interface: eth0
  mac: 0a:58:0a:04:01:02
  node: n1
  reclaimPolicy: Delete
  subnet: office-safe
  target:
    kind: Pod
    name: safe-0
    uid: 3cf2f1d8-ebe8-442f-89f2-9d6cfe749fea
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.4.1.2
  ipv6: fd00:10:4:1::2
  mac: 0a:58:0a:04:01:02
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: office.safe-0-7hfkeqissa
  uid: 3cf2f1d8-ebe8-442f-89f2-9d6cfe749fea
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:25Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: belt-0-xby7p62sac
  namespace: plant
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: belt-0
    uid: 0a197330-f5de-4458-b8bc-9b0995be30ff
  resourceVersion: '900'
  uid: 1e2acfc9-ef6e-40c0-8c18-a413db97861e
spec:
  addresses:
  - 10.244.0.12
  - fd00:10:244::c
  interface: eth0
  mac: 0a:58:0a:f4:00:0c
  node: n1
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: belt-0
    uid: 0a197330-f5de-4458-b8bc-9b0995be30ff
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:34Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:34Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:34Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:34Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.12
  ipv6: fd00:10:244::c
  mac: 0a:58:0a:f4:00:0c
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: plant.belt-0-xby7p62sac
  uid: 0a197330-f5de-4458-b8bc-9b0995be30ff
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:25Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: press-0-sypspv777m
  namespace: plant
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: press-0
    uid: bc791e0a-50c5-4392-8672-07dfc4ab0c53
  resourceVersion: '849'
  uid: bc4c6c77-b3ce-44c2-8ebd-6d9c13cd816a
spec:
  addresses:
  - 10.244.0.11
  - fd00:10:244::b
  interface: eth0
  mac: 0a:58:0a:f4:00:0b
  node: n2
  reclaimPolicy: Delete
  subnet: default
  target:
    kind: Pod
    name: press-0
    uid: bc791e0a-50c5-4392-8672-07dfc4ab0c53
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.244.0.11
  ipv6: fd00:10:244::b
  mac: 0a:58:0a:f4:00:0b
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: plant.press-0-sypspv777m
  uid: bc791e0a-50c5-4392-8672-07dfc4ab0c53
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-0-66sjhytuyw
  namespace: red
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-0
    uid: 5b0b45cf-2c67-470b-bcc8-9eb3f8d3959f
  resourceVersion: '700'
  uid: f9049687-ffee-4da4-a6f3-7db117ade024
spec:
  addresses:
  - 10.1.0.2
  interface: eth0
  mac: 0a:58:0a:01:00:02
  node: n1
  reclaimPolicy: Delete
  subnet: red-web
  target:
    kind: Pod
    name: web-0
    uid: 5b0b45cf-2c67-470b-bcc8-9eb3f8d3959f
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:24Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:24Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:24Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:24Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.1.0.2
  mac: 0a:58:0a:01:00:02
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: red.web-0-66sjhytuyw
  uid: 5b0b45cf-2c67-470b-bcc8-9eb3f8d3959f
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-1-f2ksgrogf3
  namespace: red
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-1
    uid: 88b94c13-2321-4004-baee-fcd52052c3cd
  resourceVersion: '665'
  uid: a1324a58-a680-48a7-9f33-f76d14bd4514
spec:
  addresses:
  - 10.1.0.3
  interface: eth0
  mac: 0a:58:0a:01:00:03
  node: n1
  reclaimPolicy: Delete
  subnet: red-web
  target:
    kind: Pod
    name: web-1
    uid: 88b94c13-2321-4004-baee-fcd52052c3cd
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.1.0.3
  mac: 0a:58:0a:01:00:03
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: red.web-1-f2ksgrogf3
  uid: 88b94c13-2321-4004-baee-fcd52052c3cd
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-2-rivodq5qgn
  namespace: red
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-2
    uid: 5f1adde1-9779-4ed6-92aa-9579fc0d4a20
  resourceVersion: '741'
  uid: 17f4de3d-8990-44bc-815c-c70d2e0809f5
spec:
  addresses:
  - 10.1.0.4
  interface: eth0
  mac: 0a:58:0a:01:00:04
  node: n2
  reclaimPolicy: Delete
  subnet: red-web
  target:
    kind: Pod
    name: web-2
    uid: 5f1adde1-9779-4ed6-92aa-9579fc0d4a20
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:25Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.1.0.4
  mac: 0a:58:0a:01:00:04
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: red.web-2-rivodq5qgn
  uid: 5f1adde1-9779-4ed6-92aa-9579fc0d4a20
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: batch-0-fj3rlbtz6j
  namespace: shop
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: batch-0
    uid: 0c9cfc97-9715-482d-ae54-fee81ba5f269
  resourceVersion: '794'
  uid: c4c4bc68-f9f1-4ff7-bfbd-0adfa2b03663
spec:
  addresses:
  - 10.2.2.2
  - fd00:10:2:2::2
  interface: eth0
  mac: 0a:58:0a:02:02:02
  node: n1
  reclaimPolicy: Delete
  subnet: shop-batch
  target:
    kind: Pod
    name: batch-0
    uid: 0c9cfc97-9715-482d-ae54-fee81ba5f269
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:28Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.2.2.2
  ipv6: fd00:10:2:2::2
  mac: 0a:58:0a:02:02:02
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: shop.batch-0-fj3rlbtz6j
  uid: 0c9cfc97-9715-482d-ae54-fee81ba5f269
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: db-0-hsako2znq6
  namespace: shop
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: db-0
    uid: 2ec3fdee-deee-414e-81d2-2a9c58338999
  resourceVersion: '755'
  uid: a0d9065a-7e93-42cc-a036-dd242783a51a
spec:
  addresses:
  - 10.2.1.2
  - fd00:10:2:1::2
  interface: eth0
  mac: 0a:58:0a:02:01:02
  node: n2
  reclaimPolicy: Delete
  subnet: shop-db
  target:
    kind: Pod
    name: db-0
    uid: 2ec3fdee-deee-414e-81d2-2a9c58338999
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.2.1.2
  ipv6: fd00:10:2:1::2
  mac: 0a:58:0a:02:01:02
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: shop.db-0-hsako2znq6
  uid: 2ec3fdee-deee-414e-81d2-2a9c58338999
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: db-1-m6fi4fwnlb
  namespace: shop
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: db-1
    uid: 6cced2e4-fac0-47a4-836c-97e7e2c08282
  resourceVersion: '788'
  uid: 2a929e80-c5b6-49f0-a71c-6fcf82fb786f
spec:
  addresses:
  - 10.2.1.3
  - fd00:10:2:1::3
  interface: eth0
  mac: 0a:58:0a:02:01:03
  node: n1
  reclaimPolicy: Delete
  subnet: shop-db
  target:
    kind: Pod
    name: db-1
    uid: 6cced2e4-fac0-47a4-836c-97e7e2c08282
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.2.1.3
  ipv6: fd00:10:2:1::3
  mac: 0a:58:0a:02:01:03
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: shop.db-1-m6fi4fwnlb
  uid: 6cced2e4-fac0-47a4-836c-97e7e2c08282
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-0-yu3fluhufr
  namespace: shop
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-0
    uid: 680daf32-41e9-4100-bbe6-bebf9e559ce6
  resourceVersion: '779'
  uid: 71e02000-159a-4af2-8403-d93204717876
spec:
  addresses:
  - 10.2.0.2
  - fd00:10:2::2
  interface: eth0
  mac: 0a:58:0a:02:00:02
  node: n1
  reclaimPolicy: Delete
  subnet: shop-web
  target:
    kind: Pod
    name: web-0
    uid: 680daf32-41e9-4100-bbe6-bebf9e559ce6
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:27Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.2.0.2
  ipv6: fd00:10:2::2
  mac: 0a:58:0a:02:00:02
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: shop.web-0-yu3fluhufr
  uid: 680daf32-41e9-4100-bbe6-bebf9e559ce6
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: web-1-fgsrt6ckqt
  namespace: shop
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: web-1
    uid: 2b8bd53d-65fc-430b-a558-14179956c436
  resourceVersion: '763'
  uid: e7f98a82-4995-4a64-8bc5-2a9dc7c2ede3
spec:
  addresses:
  - 10.2.0.3
  - fd00:10:2::3
  interface: eth0
  mac: 0a:58:0a:02:00:03
  node: n2
  reclaimPolicy: Delete
  subnet: shop-web
  target:
    kind: Pod
    name: web-1
    uid: 2b8bd53d-65fc-430b-a558-14179956c436
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:26Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.2.0.3
  ipv6: fd00:10:2::3
  mac: 0a:58:0a:02:00:03
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: shop.web-1-fgsrt6ckqt
  uid: 2b8bd53d-65fc-430b-a558-14179956c436
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: archive-0
  namespace: studio
  resourceVersion: '1128'
  uid: f8ee61bf-75f6-4d69-bd67-bb8efd6371f1
spec:
  addresses:
  - 10.6.0.200
  interface: eth0
  reclaimPolicy: Retain
  subnet: studio-floor
  target:
    kind: Pod
    name: archive-0
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:33Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:44Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.6.0.200
  mac: 0a:58:0a:06:00:c8
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: studio.archive-0
  uid: 26faee47-4f69-4801-84b8-fcb45b296105
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:23Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: edit-0-cbolm7m5o4
  namespace: studio
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: edit-0
    uid: 3f42a64a-b9e7-45e1-a9fe-ed29f5f4f17c
  resourceVersion: '839'
  uid: 4ce56ffc-f05b-46e3-9c72-e9d836a0f89e
spec:
  addresses:
  - 10.6.0.3
  interface: eth0
  mac: 0a:58:0a:06:00:03
  node: n1
  reclaimPolicy: Delete
  subnet: studio-floor
  target:
    kind: Pod
    name: edit-0
    uid: 3f42a64a-b9e7-45e1-a9fe-ed29f5f4f17c
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:30Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.6.0.3
  mac: 0a:58:0a:06:00:03
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: studio.edit-0-cbolm7m5o4
  uid: 3f42a64a-b9e7-45e1-a9fe-ed29f5f4f17c
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:23Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: edit-1-bsx7xxmpss
  namespace: studio
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: edit-1
    uid: 5643e1ea-8846-416d-91f6-2e86b159f933
  resourceVersion: '817'
  uid: 649d7087-fda5-4cd9-ab89-0160f174b63c
spec:
  addresses:
  - 10.6.0.4
  interface: eth0
  mac: 0a:58:0a:06:00:04
  node: n2
  reclaimPolicy: Delete
  subnet: studio-floor
  target:
    kind: Pod
    name: edit-1
    uid: 5643e1ea-8846-416d-91f6-2e86b159f933
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:29Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:29Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:29Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:29Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.6.0.4
  mac: 0a:58:0a:06:00:04
  mtu: 1442
  node: n2
  observedGeneration: 1
  port: studio.edit-1-bsx7xxmpss
  uid: 5643e1ea-8846-416d-91f6-2e86b159f933
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:23Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: render-0-cbkxbheu22
  namespace: studio
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: render-0
    uid: 84c8ea11-5159-4c11-a247-bca7e8a12804
  resourceVersion: '856'
  uid: 6631d699-4591-44a5-ba44-8a897692a610
spec:
  addresses:
  - 10.6.0.2
  interface: eth0
  mac: 0a:58:0a:06:00:02
  node: n1
  reclaimPolicy: Delete
  subnet: studio-floor
  target:
    kind: Pod
    name: render-0
    uid: 84c8ea11-5159-4c11-a247-bca7e8a12804
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:31Z'
    message: ''
    observedGeneration: 1
    reason: PortUp
    status: 'True'
    type: Ready
  ipv4: 10.6.0.2
  mac: 0a:58:0a:06:00:02
  mtu: 1442
  node: n1
  observedGeneration: 1
  port: studio.render-0-cbkxbheu22
  uid: 84c8ea11-5159-4c11-a247-bca7e8a12804
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: gateway-lab-edge-d4yqodmtno
  namespace: subnetes-system
  ownerReferences:
  - apiVersion: subnetes.io/v1alpha1
    kind: Gateway
    name: lab-edge
    uid: f435f3b1-192d-4725-98b4-e3e5fcd7d1f2
  resourceVersion: '614'
  uid: 57185e50-8ec8-4ccf-9fb1-72a3a2bba31f
spec:
  addresses:
  - 2001:db8:2::100
  interface: eth0
  reclaimPolicy: Delete
  subnet: campus-100
  target:
    kind: Gateway
    name: lab-edge
    uid: f435f3b1-192d-4725-98b4-e3e5fcd7d1f2
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: The address is that of gateways.subnetes.io lab-edge.
    observedGeneration: 1
    reason: Reserved
    status: 'True'
    type: Ready
  ipv6: 2001:db8:2::100
  mac: 0a:59:28:82:2a:aa
  mtu: 1442
  observedGeneration: 1
  port: gateway/lab-edge/external
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: gateway-lab-edge-eivtscdnme
  namespace: subnetes-system
  ownerReferences:
  - apiVersion: subnetes.io/v1alpha1
    kind: Gateway
    name: lab-edge
    uid: f435f3b1-192d-4725-98b4-e3e5fcd7d1f2
  resourceVersion: '649'
  uid: c0fd2bc7-8e72-4dec-aea8-d2d34012f9f7
spec:
  addresses:
  - 192.0.2.101
  interface: eth0
  reclaimPolicy: Delete
  subnet: campus-100
  target:
    kind: Gateway
    name: lab-edge
    uid: f435f3b1-192d-4725-98b4-e3e5fcd7d1f2
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: The address is that of gateways.subnetes.io lab-edge.
    observedGeneration: 1
    reason: Reserved
    status: 'True'
    type: Ready
  ipv4: 192.0.2.101
  mac: 0a:58:c0:00:02:65
  mtu: 1442
  observedGeneration: 1
  port: gateway/lab-edge/external
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  labels:
    subnetes.io/managed-by: controller
  name: gateway-lab-edge-pxta2leb6a
  namespace: subnetes-system
  ownerReferences:
  - apiVersion: subnetes.io/v1alpha1
    kind: Gateway
    name: lab-edge
    uid: f435f3b1-192d-4725-98b4-e3e5fcd7d1f2
  resourceVersion: '611'
  uid: 4adfd6d4-8cc9-4941-b6b0-28b1fca7fa33
spec:
  addresses:
  - 192.0.2.100
  interface: eth0
  reclaimPolicy: Delete
  subnet: campus-100
  target:
    kind: Gateway
    name: lab-edge
    uid: f435f3b1-192d-4725-98b4-e3e5fcd7d1f2
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: The address is that of gateways.subnetes.io lab-edge.
    observedGeneration: 1
    reason: Reserved
    status: 'True'
    type: Ready
  ipv4: 192.0.2.100
  mac: 0a:58:c0:00:02:64
  mtu: 1442
  observedGeneration: 1
  port: gateway/lab-edge/external
---
apiVersion: subnetes.io/v1alpha1
kind: Gateway
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: lab-edge
  resourceVersion: '1553'
  uid: f435f3b1-192d-4725-98b4-e3e5fcd7d1f2
spec:
  external:
    addresses:
    - 192.0.2.100
    - 2001:db8:2::100
    - 192.0.2.101
    subnet: campus-100
  placement:
    preferredNodes:
    - n2
    - n3
    replicas: 2
  priority: 500
  vpc: lab
status:
  activeNode: n2
  addresses:
  - 192.0.2.100
  - 2001:db8:2::100
  - 192.0.2.101
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:23Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:24Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:35:52Z'
    message: ''
    observedGeneration: 1
    reason: Active
    status: 'True'
    type: Ready
  nodes:
  - name: n2
    state: Active
  - name: n3
    state: Standby
  observedGeneration: 1
  standby: 1
  subnets: 2
---
apiVersion: subnetes.io/v1alpha1
kind: QoSPolicy
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  generation: 1
  name: render
  namespace: studio
  resourceVersion: '1591'
  uid: e4e86f55-4499-4989-a0c5-eec4249a0d10
spec:
  egress:
    dscp: 8
    rate: 10M
  ingress:
    rate: 20M
  podSelector:
    matchLabels:
      app: render
  priority: 500
  rules:
  - cidrs:
    - 10.6.0.200/32
    direction: Egress
    name: archive
    unlimited: true
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: InForce
    status: 'True'
    type: Ready
  observedGeneration: 1
  pods:
    selected: 2
    shadowed: 0
---
apiVersion: subnetes.io/v1alpha1
kind: MirrorSession
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  generation: 1
  name: look
  namespace: clinic
  resourceVersion: '1628'
  uid: 6218da24-1ad9-4cb7-8a4d-3eb4ae12cebd
spec:
  direction: Both
  expiresAfterSeconds: 600
  podSelector:
    matchLabels:
      app: web
  sink:
    nodeInterface:
      name: mirror0
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:22Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:36:09Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:36:09Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:36:10Z'
    message: ''
    observedGeneration: 1
    reason: Mirroring
    status: 'True'
    type: Ready
  expiresAt: '2026-12-18T17:44:22Z'
  mechanism: OpenVSwitch
  nodeCount: 1
  nodes:
  - n1
  observedGeneration: 1
  pods: 1
  sink: mirror0 on the nodes
  startedAt: '2026-12-18T17:34:22Z'
---
apiVersion: subnetes.io/v1alpha1
kind: ProviderNetwork
metadata:
  creationTimestamp: '2026-12-18T17:34:21Z'
  finalizers:
  - subnetes.io/in-use
  generation: 1
  name: campus
  resourceVersion: '1131'
  uid: cfc0a0bd-5194-49ab-a525-345e6f376e99
spec:
  uplinks:
  - interface: eth1
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:21Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:21Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:21Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:44Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  failing: []
  nodes:
    ready: 3
    total: 3
  observedGeneration: 1
---
apiVersion: subnetes.io/v1alpha1
kind: NodeNetwork
metadata:
  creationTimestamp: '2026-12-18T17:34:10Z'
  generation: 1
  name: n1
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: n1
    uid: b360690a-5a12-4874-a543-3a14b7c66cb0
  resourceVersion: '1627'
  uid: 4eac2f9c-ffb8-4a97-b3fc-90ffb19dc3f8
spec: {}
status:
  attachments:
  - addresses:
    - 100.64.0.2
    - fd00:100:64::2
    gateways:
    - 100.64.0.1
    - fd00:100:64::1
    interface: ovn0
    mac: 0a:58:64:40:00:02
    vpc: default
  - addresses:
    - 100.65.0.2
    - fd00:100:65::2
    gateways:
    - 100.65.0.1
    - fd00:100:65::1
    interface: ovn1
    mac: 0a:58:64:41:00:02
    vpc: shop
  - addresses:
    - 100.66.0.4
    - fd00:100:66::4
    gateways:
    - 100.66.0.1
    - fd00:100:66::1
    interface: ovn2
    mac: 0a:58:64:42:00:04
    vpc: office
  bridges:
  - br-campus
  - br-int
  - br-phy
  chassis: n1
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:13Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  datapath: Userspace
  mirrors:
  - session: clinic/look
    state: Ready
  observedGeneration: 1
  ports: 24
  providerNetworks:
  - bridge: br-campus
    interface: eth1
    name: campus
    state: Ready
  tunnel:
    address: 172.30.0.11
    encapsulation: Geneve
    mtu: 1442
  versions:
    agent: 0.1.0
    kernel: 6.18.44-fc-v3296
    openvswitch: 3.5.0
    ovn: 25.03.0
---
apiVersion: subnetes.io/v1alpha1
kind: NodeNetwork
metadata:
  creationTimestamp: '2026-12-18T17:34:10Z'
  generation: 1
  name: n2
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: n2
    uid: 49e2b103-67b0-486e-aa32-e67b01d8017b
  resourceVersion: '1351'
  uid: 736afd75-7c62-4af2-9553-105c1779e662
spec: {}
status:
  attachments:
  - addresses:
    - 100.64.0.3
    - fd00:100:64::3
    gateways:
    - 100.64.0.1
    - fd00:100:64::1
    interface: ovn0
    mac: 0a:58:64:40:00:03
    vpc: default
  - addresses:
    - 100.65.0.3
    - fd00:100:65::3
    gateways:
    - 100.65.0.1
    - fd00:100:65::1
    interface: ovn1
    mac: 0a:58:64:41:00:03
    vpc: shop
  - addresses:
    - 100.66.0.3
    - fd00:100:66::3
    gateways:
    - 100.66.0.1
    - fd00:100:66::1
    interface: ovn2
    mac: 0a:58:64:42:00:03
    vpc: office
  bridges:
  - br-campus
  - br-int
  - br-phy
  chassis: n2
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:13Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  datapath: Userspace
  observedGeneration: 1
  ports: 17
  providerNetworks:
  - bridge: br-campus
    interface: eth1
    name: campus
    state: Ready
  tunnel:
    address: 172.30.0.12
    encapsulation: Geneve
    mtu: 1442
  versions:
    agent: 0.1.0
    kernel: 6.18.44-fc-v3296
    openvswitch: 3.5.0
    ovn: 25.03.0
---
apiVersion: subnetes.io/v1alpha1
kind: NodeNetwork
metadata:
  creationTimestamp: '2026-12-18T17:34:10Z'
  generation: 1
  name: n3
  ownerReferences:
  - apiVersion: v1
    kind: Node
    name: n3
    uid: 506c46fe-5d9b-42d3-a2a9-dd37e1c3e040
  resourceVersion: '1404'
  uid: b2971d9e-9017-4870-b4cf-c4b18634b9eb
spec: {}
status:
  attachments:
  - addresses:
    - 100.64.0.4
    - fd00:100:64::4
    gateways:
    - 100.64.0.1
    - fd00:100:64::1
    interface: ovn0
    mac: 0a:58:64:40:00:04
    vpc: default
  - addresses:
    - 100.65.0.4
    - fd00:100:65::4
    gateways:
    - 100.65.0.1
    - fd00:100:65::1
    interface: ovn1
    mac: 0a:58:64:41:00:04
    vpc: shop
  - addresses:
    - 100.66.0.2
    - fd00:100:66::2
    gateways:
    - 100.66.0.1
    - fd00:100:66::1
    interface: ovn2
    mac: 0a:58:64:42:00:02
    vpc: office
  bridges:
  - br-campus
  - br-int
  - br-phy
  chassis: n3
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 1
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:13Z'
    message: ''
    observedGeneration: 1
    reason: Ready
    status: 'True'
    type: Ready
  datapath: Userspace
  observedGeneration: 1
  ports: 1
  providerNetworks:
  - bridge: br-campus
    interface: eth1
    name: campus
    state: Ready
  tunnel:
    address: 172.30.0.13
    encapsulation: Geneve
    mtu: 1442
  versions:
    agent: 0.1.0
    kernel: 6.18.44-fc-v3296
    openvswitch: 3.5.0
    ovn: 25.03.0
---
apiVersion: subnetes.io/v1alpha1
kind: NetworkConfig
metadata:
  creationTimestamp: '2026-12-18T17:34:09Z'
  generation: 2
  name: default
  resourceVersion: '1622'
  uid: c18ad136-c675-4c39-9833-1c309d061865
spec:
  bfd:
    minRxMilliseconds: 300
    minTxMilliseconds: 300
    multiplier: 3
  encapsulation: Geneve
  joinCidrs:
  - 100.64.0.0/16
  - fd00:100:64::/112
  mirroring:
    nodeInterfaces: Allowed
  podCidrs:
  - 10.244.0.0/16
  - fd00:10:244::/64
  quarantineSeconds: 30
  serviceCidrs:
  - 10.96.0.0/16
  - fd00:10:96::/112
status:
  conditions:
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 2
    reason: Accepted
    status: 'True'
    type: Accepted
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 2
    reason: ResolvedRefs
    status: 'True'
    type: ResolvedRefs
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 2
    reason: Programmed
    status: 'True'
    type: Programmed
  - lastTransitionTime: '2026-12-18T17:34:10Z'
    message: ''
    observedGeneration: 2
    reason: Ready
    status: 'True'
    type: Ready
  databaseSchema: 7.11.0
  defaultsCreated: true
  observedGeneration: 2
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  labels:
    kubernetes.io/metadata.name: bank
  name: bank
  resourceVersion: '690'
  uid: e0095a8a-8fe5-4195-842a-d358fc1cd37d
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:17Z'
  labels:
    kubernetes.io/metadata.name: blue
  name: blue
  resourceVersion: '426'
  uid: 612de560-99f0-49d7-8667-62608dcc38f3
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:23Z'
  labels:
    kubernetes.io/metadata.name: cafe
  name: cafe
  resourceVersion: '645'
  uid: d6ff81a4-5643-4869-b429-f31285c0b10b
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  labels:
    kubernetes.io/metadata.name: clinic
  name: clinic
  resourceVersion: '605'
  uid: 4eef37b0-3b75-450e-bac8-11be19a7e25d
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:01Z'
  labels:
    kubernetes.io/metadata.name: default
  name: default
  resourceVersion: '34'
  uid: c53e4474-c1fd-43e9-9224-038fa06dfabd
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:01Z'
  labels:
    kubernetes.io/metadata.name: kube-node-lease
  name: kube-node-lease
  resourceVersion: '37'
  uid: fa5ddb28-18f0-412c-8e9b-1269c5183dfe
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:01Z'
  labels:
    kubernetes.io/metadata.name: kube-public
  name: kube-public
  resourceVersion: '32'
  uid: 1e7dbbc2-4125-462f-9d8b-9c59865146bd
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:01Z'
  labels:
    kubernetes.io/metadata.name: kube-system
  name: kube-system
  resourceVersion: '4'
  uid: 106b56b9-4c02-4ec9-afce-39a23c192233
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:20Z'
  labels:
    kubernetes.io/metadata.name: lab
  name: lab
  resourceVersion: '526'
  uid: 3af329e5-609c-4ffc-bb2a-80d3f53b692a
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  labels:
    kubernetes.io/metadata.name: ledger
  name: ledger
  resourceVersion: '480'
  uid: 66db9f8b-296c-4391-8412-9b6b671a5d4e
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  labels:
    kubernetes.io/metadata.name: lobby
  name: lobby
  resourceVersion: '717'
  uid: 0fb49829-728f-4ea3-9ce7-e285d3b63af4
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  labels:
    kubernetes.io/metadata.name: metrics
  name: metrics
  resourceVersion: '713'
  uid: 98dd507b-6659-454a-9dac-9cf8d1d314ec
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  labels:
    kubernetes.io/metadata.name: office
  name: office
  resourceVersion: '497'
  uid: 72d0b1f3-b7c0-4cb3-b046-fd081a2e3860
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  labels:
    kubernetes.io/metadata.name: plant
  name: plant
  resourceVersion: '710'
  uid: 6b1ceb3b-4499-45ac-b646-2c910147aba5
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:17Z'
  labels:
    kubernetes.io/metadata.name: red
  name: red
  resourceVersion: '419'
  uid: 34341da3-33ad-4952-a7ba-6d37d793bac1
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  labels:
    kubernetes.io/metadata.name: shop
  name: shop
  resourceVersion: '459'
  uid: 21707cec-f15f-46d3-b79f-6257e3891cc1
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  labels:
    kubernetes.io/metadata.name: studio
  name: studio
  resourceVersion: '589'
  uid: 26473a9d-4740-4fbb-b0a2-7e033987a2cd
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Namespace
metadata:
  creationTimestamp: '2026-12-18T17:34:03Z'
  labels:
    app.kubernetes.io/part-of: subnetes
    kubernetes.io/metadata.name: subnetes-system
    pod-security.kubernetes.io/enforce: privileged
  name: subnetes-system
  resourceVersion: '269'
  uid: b42f4126-7a08-4521-a4d0-895be95846bd
spec:
  finalizers:
  - kubernetes
status:
  phase: Active
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  generation: 1
  labels:
    app: guest
  name: guest-0
  namespace: bank
  resourceVersion: '1410'
  uid: 942be0d0-4127-4ec7-9871-3989527c74ea
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-vjcpx
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: bank-guest-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-vjcpx
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:37Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:24Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:41Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:41Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:24Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://c1097ae7eb700f9ff689c2520800f5b22efe79604559aa2eae86a0e36fad3139
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:41Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-vjcpx
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.10
  podIPs:
  - ip: 10.244.0.10
  - ip: fd00:10:244::a
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:24Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  generation: 1
  labels:
    app: teller
  name: teller-0
  namespace: bank
  resourceVersion: '1462'
  uid: af5b8035-9498-4281-9b85-920cdf53ef9e
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-mz4mq
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: bank-teller-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-mz4mq
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:24Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:41Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:41Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:24Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://63efe97386afbea90f4851be14554bdfb11f5999f525314723fcec4c3da1536e
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:41Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-mz4mq
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.9
  podIPs:
  - ip: 10.244.0.9
  - ip: fd00:10:244::9
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:24Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  generation: 1
  labels:
    app: vault
  name: vault-0
  namespace: bank
  resourceVersion: '1570'
  uid: f0d0379a-734d-4bc0-8aed-2663434bd797
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /healthz
        port: 8080
        scheme: HTTP
      periodSeconds: 1
      successThreshold: 1
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-7c76n
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: bank-vault-0
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-7c76n
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:33Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:24Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:53Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:53Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:24Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://6cfc8665ff77e79d2c9748186dbfc83baaf1a3789fc14158861315720147d087
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:34Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-7c76n
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.8
  podIPs:
  - ip: 10.244.0.8
  - ip: fd00:10:244::8
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:24Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  generation: 1
  name: web-0
  namespace: blue
  resourceVersion: '1592'
  uid: b5c33552-5599-4c8c-aa8b-964ac79a09ee
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-9g9df
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: blue-web-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-9g9df
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:28Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:29Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:29Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://57a24b4caab9668415ec45876eba3eb3da7a87833b30ae082efc0174f017d3fc
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:29Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-9g9df
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.1.0.2
  podIPs:
  - ip: 10.1.0.2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  generation: 1
  name: web-1
  namespace: blue
  resourceVersion: '1423'
  uid: 0a417e2b-9727-40d2-b737-74bad87a51bc
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-jm4mx
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: blue-web-1
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-jm4mx
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:27Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:29Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:29Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://3b54e4dba74fc5c306394b009cc855cf3b4be50ad3826b3871f66cc35b919c14
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:29Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-jm4mx
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.1.0.3
  podIPs:
  - ip: 10.1.0.3
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  generation: 1
  name: web-2
  namespace: blue
  resourceVersion: '1427'
  uid: 5e466442-a6ef-4fc1-b742-35b58982236e
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-qgfvn
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: blue-web-2
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-qgfvn
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:28Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:30Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:30Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://4f9cf0725c3ec643cb40751c652f9fd8ae2b6e82fe5a61416bc45f5c965f10f0
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:30Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-qgfvn
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.1.0.4
  podIPs:
  - ip: 10.1.0.4
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  generation: 1
  name: web-3
  namespace: blue
  resourceVersion: '1469'
  uid: ad6e617e-94e9-4d2b-82cd-1f3e9e88532d
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2k8hs
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: blue-web-3
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-2k8hs
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:28Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:31Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:31Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://768b949e4e4d2337e0edcc285cf05dea30e833c6d40dec823be0675b05ac140e
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:31Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2k8hs
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.1.0.5
  podIPs:
  - ip: 10.1.0.5
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  generation: 1
  name: guest-0
  namespace: cafe
  resourceVersion: '1602'
  uid: e9109c96-7d25-4f6c-82c9-24d953f2a9bb
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-k8h7h
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: cafe-guest-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-k8h7h
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:24Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:41Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:41Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:24Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://0c2d1a1cb08974fa8b5c4600b4b017de864866855ac3b9350edcaec57e1e8a3d
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:41Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-k8h7h
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.7
  podIPs:
  - ip: 10.244.0.7
  - ip: fd00:10:244::7
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:24Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:35:15Z'
  generateName: web-6dffb59987-
  generation: 1
  labels:
    app: web
    pod-template-hash: 6dffb59987
  name: web-6dffb59987-58tbm
  namespace: cafe
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: ReplicaSet
    name: web-6dffb59987
    uid: dd72c077-88f3-4cf9-b401-b0f0ee1af03f
  resourceVersion: '1285'
  uid: 762e0d62-3c01-4afd-989f-deddac11fd41
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /healthz
        port: 8080
        scheme: HTTP
      periodSeconds: 1
      successThreshold: 1
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-9flrx
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-9flrx
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:16Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:15Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:16Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:16Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:15Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://5f3acbc961adc103810b560c8f2c341f7e9051719d766d2cb940776a6177e1d4
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:35:16Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-9flrx
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.19
  podIPs:
  - ip: 10.244.0.19
  - ip: fd00:10:244::13
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:35:15Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:23Z'
  generateName: web-6dffb59987-
  generation: 1
  labels:
    app: web
    pod-template-hash: 6dffb59987
  name: web-6dffb59987-tv9xr
  namespace: cafe
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: ReplicaSet
    name: web-6dffb59987
    uid: dd72c077-88f3-4cf9-b401-b0f0ee1af03f
  resourceVersion: '1564'
  uid: 45ed97e9-7efe-4395-9306-ffd7f559c6a1
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /healthz
        port: 8080
        scheme: HTTP
      periodSeconds: 1
      successThreshold: 1
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-h26kq
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-h26kq
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:33Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:24Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:53Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:53Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:23Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://38e34b03410e121d8980e64de845fcb47e22e0976462b21e2fbab91d332ab54a
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:34Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-h26kq
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.6
  podIPs:
  - ip: 10.244.0.6
  - ip: fd00:10:244::6
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:24Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  generation: 1
  labels:
    app: client
  name: client-0
  namespace: clinic
  resourceVersion: '1483'
  uid: 882fc0f2-c0ad-43f0-b480-f2ccabedf419
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-ld5h5
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: clinic-client-0
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-ld5h5
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:33Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:23Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:23Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://2ed1baa6787f3e2a0d9d4aab7ed4359756f679e76105a692f19d0a0f72d9aae4
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:35Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-ld5h5
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.3
  podIPs:
  - ip: 10.244.0.3
  - ip: fd00:10:244::3
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:23Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:23Z'
  generation: 1
  labels:
    app: other
  name: other-0
  namespace: clinic
  resourceVersion: '1625'
  uid: 5016bac7-a964-44bc-a790-aabcb0d63dab
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-6qr2z
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: clinic-other-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-6qr2z
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:23Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:41Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:41Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:23Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://11c586eb7bb831ee55d736fb1a022eb8303634b15b5fb006fb7081c8231be032
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:41Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-6qr2z
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.4
  podIPs:
  - ip: 10.244.0.4
  - ip: fd00:10:244::4
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:23Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  generation: 1
  labels:
    app: web
  name: web-0
  namespace: clinic
  resourceVersion: '1595'
  uid: 50ee30fe-c049-408b-a6b7-d97dceea8121
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-lmlgg
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: clinic-web-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-lmlgg
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:34Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:37Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:37Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://d28d0c77eb4cdfc09c40b04b727be0559a7aac3deef2db04abaae0b16aab486b
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:37Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-lmlgg
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.2
  podIPs:
  - ip: 10.244.0.2
  - ip: fd00:10:244::2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:22Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:35Z'
  generation: 1
  name: hello-1
  namespace: default
  resourceVersion: '1447'
  uid: ccf4348e-e903-4186-a77e-11c1dac437d2
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-wjg87
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-wjg87
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://d2101b3dbdfa65f63f526c907088af316c0856fdcbd89998e7f108a9c5e244d4
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:42Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-wjg87
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.15
  podIPs:
  - ip: 10.244.0.15
  - ip: fd00:10:244::f
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:35Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:36Z'
  generation: 1
  name: hello-2
  namespace: default
  resourceVersion: '1473'
  uid: decdb9a0-bdc7-44db-97f7-fc0f2ef493e2
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-fmscs
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-fmscs
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:40Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:40Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:40Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://c11d4ed39d7a543474e4747e72e340380fdba419eef104a46f8b8a554c3c2e5c
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:40Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-fmscs
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.16
  podIPs:
  - ip: 10.244.0.16
  - ip: fd00:10:244::10
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:36Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:36Z'
  generateName: coredns-5f4545564b-
  generation: 1
  labels:
    k8s-app: kube-dns
    pod-template-hash: 5f4545564b
  name: coredns-5f4545564b-kxkq8
  namespace: kube-system
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: ReplicaSet
    name: coredns-5f4545564b
    uid: 5a098445-b1c3-4cc3-a7c8-fcf5a159cad0
  resourceVersion: '1073'
  uid: 61d670c5-5f87-449c-9d0c-a5297d29590f
spec:
  containers:
  - command:
    - /coredns
    - -conf
    - /etc/coredns/Corefile
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 8080
        scheme: HTTP
      initialDelaySeconds: 60
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: coredns
    ports:
    - containerPort: 53
      name: dns
      protocol: UDP
    - containerPort: 53
      name: dns-tcp
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /ready
        port: 8181
        scheme: HTTP
      periodSeconds: 1
      successThreshold: 1
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/coredns
      name: config
      readOnly: true
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-mxmsn
      readOnly: true
  dnsPolicy: Default
  enableServiceLinks: true
  nodeName: n3
  preemptionPolicy: PreemptLowerPriority
  priority: 2000000000
  priorityClassName: system-cluster-critical
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: coredns
  serviceAccountName: coredns
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  topologySpreadConstraints:
  - labelSelector:
      matchLabels:
        k8s-app: kube-dns
    maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - configMap:
      defaultMode: 420
      name: coredns
    name: config
  - name: kube-api-access-mxmsn
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:38Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:39Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:39Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://1f8bb21ecbc2115d0bfc66f4ed45d5f046a698b0818e4ad0000e21ff0458e057
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: coredns
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:38Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /etc/coredns
      name: config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-mxmsn
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.13
  hostIPs:
  - ip: 172.30.0.13
  - ip: fd30::13
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.17
  podIPs:
  - ip: 10.244.0.17
  - ip: fd00:10:244::11
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:36Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:36Z'
  generateName: coredns-5f4545564b-
  generation: 1
  labels:
    k8s-app: kube-dns
    pod-template-hash: 5f4545564b
  name: coredns-5f4545564b-vjxh5
  namespace: kube-system
  ownerReferences:
  - apiVersion: apps/v1
    blockOwnerDeletion: true
    controller: true
    kind: ReplicaSet
    name: coredns-5f4545564b
    uid: 5a098445-b1c3-4cc3-a7c8-fcf5a159cad0
  resourceVersion: '1571'
  uid: 5a2aaa78-4330-4e46-a6cb-bb7f53d5d249
spec:
  containers:
  - command:
    - /coredns
    - -conf
    - /etc/coredns/Corefile
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 3
      httpGet:
        path: /health
        port: 8080
        scheme: HTTP
      initialDelaySeconds: 60
      periodSeconds: 10
      successThreshold: 1
      timeoutSeconds: 5
    name: coredns
    ports:
    - containerPort: 53
      name: dns
      protocol: UDP
    - containerPort: 53
      name: dns-tcp
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /ready
        port: 8181
        scheme: HTTP
      periodSeconds: 1
      successThreshold: 1
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /etc/coredns
      name: config
      readOnly: true
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-b6g8n
      readOnly: true
  dnsPolicy: Default
  enableServiceLinks: true
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 2000000000
  priorityClassName: system-cluster-critical
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: coredns
  serviceAccountName: coredns
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  topologySpreadConstraints:
  - labelSelector:
      matchLabels:
        k8s-app: kube-dns
    maxSkew: 1
    topologyKey: kubernetes.io/hostname
    whenUnsatisfiable: ScheduleAnyway
  volumes:
  - configMap:
      defaultMode: 420
      name: coredns
    name: config
  - name: kube-api-access-b6g8n
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:41Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:53Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:53Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://0b86634d3b15dd59b711e312eb65568e05c3aa2a7ab622b93d9eeb2e12c3aa6b
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: coredns
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:41Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /etc/coredns
      name: config
      readOnly: true
      recursiveReadOnly: Disabled
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-b6g8n
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.18
  podIPs:
  - ip: 10.244.0.18
  - ip: fd00:10:244::12
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:36Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  generation: 1
  name: bench-0
  namespace: lab
  resourceVersion: '1599'
  uid: e3850a3e-90eb-4d81-b752-2db7f0dd2d5d
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-8fckf
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: lab-bench-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-8fckf
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:38Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:38Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://a1ed7cf0d757d4ae565a2ea2dc8f0d1f157b108de0ce825d66d4a1d181f2c10d
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:38Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-8fckf
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.5.0.2
  podIPs:
  - ip: 10.5.0.2
  - ip: fd00:10:5::2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:22Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  generation: 1
  name: bench-1
  namespace: lab
  resourceVersion: '1496'
  uid: 6298e296-b70c-4caf-9a1f-60e11ba119a1
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-n6shh
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: lab-bench-1
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-n6shh
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:33Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:34Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:34Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://8872f5367d1ce850209d479d3f98d3b704c6320a309cf4f03a215e020c0610a9
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:34Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-n6shh
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.5.0.3
  podIPs:
  - ip: 10.5.0.3
  - ip: fd00:10:5::3
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:22Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  generation: 1
  labels:
    app: mail
  name: mail-0
  namespace: lab
  resourceVersion: '1584'
  uid: cff5a032-5e11-44e1-8653-4c486f019f93
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-v74l2
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: lab-mail-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-v74l2
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:33Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://ad995226fb7c56b36642091fb85e806ed609d07908ea8291839191625a152eb5
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:34Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-v74l2
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.5.1.2
  podIPs:
  - ip: 10.5.1.2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:22Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  generation: 1
  name: ledger-0
  namespace: ledger
  resourceVersion: '1616'
  uid: ee88275c-e62b-4991-b32c-9a0e940d1fdc
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-lgvld
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: ledger-ledger-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-lgvld
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:33Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://c2c186c8ca86b8f0c8c509293012e6969db35b0298f171c734d19ebac386598a
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:36Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-lgvld
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.3.0.10
  podIPs:
  - ip: 10.3.0.10
  - ip: fd00:10:3::10
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:19Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  generation: 1
  name: ledger-1
  namespace: ledger
  resourceVersion: '1502'
  uid: ecbf6bd5-e0ae-455f-8d94-494362e7cd05
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-fhv6g
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: ledger-ledger-1
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-fhv6g
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:28Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:32Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:32Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://1a532db00a4e0f72811f82efee6bb79bae5e2a441177b11a3b4192c1f9b4d17f
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:32Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-fhv6g
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.3.0.11
  podIPs:
  - ip: 10.3.0.11
  - ip: fd00:10:3::2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:19Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  generation: 1
  name: reader
  namespace: ledger
  resourceVersion: '1471'
  uid: f4f3e218-011b-44c1-a0da-feb93554bf43
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-fzvfh
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: ledger-reader
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-fzvfh
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:34Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://177ff90ec662e43de03f19ab695da6e4e4fb8ce9164de210ecadd81c6c9233c1
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:35Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-fzvfh
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.3.0.12
  podIPs:
  - ip: 10.3.0.12
  - ip: fd00:10:3::4
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:19Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:26Z'
  generation: 1
  name: desk-0
  namespace: lobby
  resourceVersion: '1443'
  uid: 13efafc2-532f-42a4-bf65-6111f8ec7a60
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-dfrv2
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: lobby-desk-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-dfrv2
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:40Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:26Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:26Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://9b17384aae9a9e47691c932dc9707dbab2b7c7b07a7d46a26273fc288a9436fb
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:42Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-dfrv2
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.14
  podIPs:
  - ip: 10.244.0.14
  - ip: fd00:10:244::e
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:26Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:25Z'
  generation: 1
  name: scraper-0
  namespace: metrics
  resourceVersion: '1582'
  uid: c1a8600f-08f0-4fc6-883e-89095b3f7ea0
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-84mjt
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: metrics-scraper-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-84mjt
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:39Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:25Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:25Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://45f586fb42769c2dbea6e3f9dd7ac656bca576ecceb82cd546b66b1e5a73b491
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:42Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-84mjt
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.13
  podIPs:
  - ip: 10.244.0.13
  - ip: fd00:10:244::d
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:25Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  generation: 1
  name: desk-0
  namespace: office
  resourceVersion: '1436'
  uid: 50d36b1e-8259-49f0-ade6-0953567b58e8
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-rxp7q
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: office-desk-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-rxp7q
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:34Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:36Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://8bd9bec959839f947dd36dd3119570f5ac890dd3d09b9c5a2dd421b3917e848a
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:36Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-rxp7q
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.4.0.2
  podIPs:
  - ip: 10.4.0.2
  - ip: fd00:10:4::2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:19Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  generation: 1
  name: desk-1
  namespace: office
  resourceVersion: '1425'
  uid: 9ef8166a-1e48-47a9-9e46-d307d52ad977
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-lmbf2
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: office-desk-1
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-lmbf2
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:29Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:32Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:32Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://9c75d38483623591e10cea42442935a8bf8c9a976880a6b78f9419910bab91c3
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:32Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-lmbf2
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.4.0.3
  podIPs:
  - ip: 10.4.0.3
  - ip: fd00:10:4::3
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:19Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  generation: 1
  labels:
    app: safe
  name: safe-0
  namespace: office
  resourceVersion: '1601'
  uid: 3cf2f1d8-ebe8-442f-89f2-9d6cfe749fea
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2w76s
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: office-safe-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-2w76s
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:31Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:20Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:35Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:20Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://7cae251c1e35ee762fefb83b9f9fb424b536e995142c6c94805b3106ab48b594
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:34Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2w76s
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.4.1.2
  podIPs:
  - ip: 10.4.1.2
  - ip: fd00:10:4:1::2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:20Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:25Z'
  generation: 1
  labels:
    app: belt
  name: belt-0
  namespace: plant
  resourceVersion: '1612'
  uid: 0a197330-f5de-4458-b8bc-9b0995be30ff
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-cmxcz
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: plant-belt-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-cmxcz
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:40Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:25Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:25Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://c47e166f9adcf9c80da09a503c15ef33f52530439532d81f08282c0fb0cd3598
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:42Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-cmxcz
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.12
  podIPs:
  - ip: 10.244.0.12
  - ip: fd00:10:244::c
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:25Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:25Z'
  generation: 1
  labels:
    app: press
  name: press-0
  namespace: plant
  resourceVersion: '1563'
  uid: bc791e0a-50c5-4392-8672-07dfc4ab0c53
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    readinessProbe:
      failureThreshold: 3
      httpGet:
        path: /healthz
        port: 8080
        scheme: HTTP
      periodSeconds: 1
      successThreshold: 1
      timeoutSeconds: 1
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-q7vq4
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: plant-press-0
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-q7vq4
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:33Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:25Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:53Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:35:53Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:25Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://ac3cdd6b8d1ded19ee8e59ee6077ef38c3a2d772a90f36e16c2010a78a928fe1
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:34Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-q7vq4
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.244.0.11
  podIPs:
  - ip: 10.244.0.11
  - ip: fd00:10:244::b
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:25Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  generation: 1
  name: web-0
  namespace: red
  resourceVersion: '1583'
  uid: 5b0b45cf-2c67-470b-bcc8-9eb3f8d3959f
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-czr8p
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: red-web-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-czr8p
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:26Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:27Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:27Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://cce3b32cc485f938e5fb958bf9fda0db8ebb8403fdefe591e61178f3cf26811a
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:27Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-czr8p
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.1.0.2
  podIPs:
  - ip: 10.1.0.2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  generation: 1
  name: web-1
  namespace: red
  resourceVersion: '1454'
  uid: 88b94c13-2321-4004-baee-fcd52052c3cd
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-n7knd
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: red-web-1
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-n7knd
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:25Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:26Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:26Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://caaebb1d9a3d98c17bacbbff45a9ee8774c1948f7ba03fc91490b843ac8f1148
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:26Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-n7knd
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.1.0.3
  podIPs:
  - ip: 10.1.0.3
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  generation: 1
  name: web-2
  namespace: red
  resourceVersion: '1475'
  uid: 5f1adde1-9779-4ed6-92aa-9579fc0d4a20
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2xgxd
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: red-web-2
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-2xgxd
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:28Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:30Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:30Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://4388e87cade651f26d606b0a5041c647d4f12e97d94eb5843f522384864790c0
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:30Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-2xgxd
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.1.0.4
  podIPs:
  - ip: 10.1.0.4
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  generation: 1
  labels:
    app: batch
  name: batch-0
  namespace: shop
  resourceVersion: '1594'
  uid: 0c9cfc97-9715-482d-ae54-fee81ba5f269
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-plqxw
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: shop-batch-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-plqxw
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:30Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:32Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:32Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://2310bbec2c4b8d82419e0118e4e4f232ae1258b68cf17ed6f8ab1d06656e4058
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:32Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-plqxw
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.2.2.2
  podIPs:
  - ip: 10.2.2.2
  - ip: fd00:10:2:2::2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:19Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  generation: 1
  labels:
    app: db
  name: db-0
  namespace: shop
  resourceVersion: '1426'
  uid: 2ec3fdee-deee-414e-81d2-2a9c58338999
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-x6242
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: shop-db-0
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-x6242
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:28Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:32Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:32Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://88059c791642371929d5e16567bbf2bd78ca10cf7b106e1f7deee1c1da8d860d
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:32Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-x6242
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.2.1.2
  podIPs:
  - ip: 10.2.1.2
  - ip: fd00:10:2:1::2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:19Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:19Z'
  generation: 1
  labels:
    app: db
  name: db-1
  namespace: shop
  resourceVersion: '1428'
  uid: 6cced2e4-fac0-47a4-836c-97e7e2c08282
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-dgfv7
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: shop-db-1
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-dgfv7
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:29Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:33Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:33Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:19Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://bce33d7742ee321ccea7e6f6efdf0644b24271d7f65e0d73d6a71cc9fa6a0b75
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:33Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-dgfv7
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.2.1.3
  podIPs:
  - ip: 10.2.1.3
  - ip: fd00:10:2:1::3
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:19Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  generation: 1
  labels:
    app: web
  name: web-0
  namespace: shop
  resourceVersion: '1581'
  uid: 680daf32-41e9-4100-bbe6-bebf9e559ce6
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-gzvkk
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: shop-web-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-gzvkk
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:29Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:31Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:31Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://6f50b6736e132d47869749f89c42676802b6193c362f3832c120c234baff7bd7
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:31Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-gzvkk
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.2.0.2
  podIPs:
  - ip: 10.2.0.2
  - ip: fd00:10:2::2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:18Z'
  generation: 1
  labels:
    app: web
  name: web-1
  namespace: shop
  resourceVersion: '1478'
  uid: 2b8bd53d-65fc-430b-a558-14179956c436
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-9dbmj
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: shop-web-1
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-9dbmj
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:29Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:32Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:32Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:18Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://0a2a82a2d2297b1f1e7ab45efeaba6296e031c1684b3564a49c30ea81b9c8328
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:32Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-9dbmj
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.2.0.3
  podIPs:
  - ip: 10.2.0.3
  - ip: fd00:10:2::3
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:18Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  generation: 1
  labels:
    app: archive
  name: archive-0
  namespace: studio
  resourceVersion: '1598'
  uid: 26faee47-4f69-4801-84b8-fcb45b296105
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-jt29n
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: studio-archive-0
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-jt29n
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:44Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:44Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:44Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://27843bbaa5c2195f16845a32bdf5b098cc5e56f45173c5f08eacf1fec00651a1
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:44Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-jt29n
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.6.0.200
  podIPs:
  - ip: 10.6.0.200
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:22Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  generation: 1
  labels:
    app: render
  name: edit-0
  namespace: studio
  resourceVersion: '1590'
  uid: 3f42a64a-b9e7-45e1-a9fe-ed29f5f4f17c
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-6xtsf
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: studio-edit-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-6xtsf
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:41Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://1dd1837d6dfbad37868e8f074e830cb2b08b8d739a20e0c0df2066c5c714133c
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:42Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-6xtsf
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.6.0.3
  podIPs:
  - ip: 10.6.0.3
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:22Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  generation: 1
  labels:
    app: edit
  name: edit-1
  namespace: studio
  resourceVersion: '1465'
  uid: 5643e1ea-8846-416d-91f6-2e86b159f933
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-fhfj5
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: studio-edit-1
  nodeName: n2
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-fhfj5
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:34Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:34Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:34Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://2f4ad26c1740e52da5b3823bbd7adecd8f0d2bb4133e5b07cabf79c9a29eeeb8
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:34Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-fhfj5
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.12
  hostIPs:
  - ip: 172.30.0.12
  - ip: fd30::12
  observedGeneration: 1
  phase: Running
  podIP: 10.6.0.4
  podIPs:
  - ip: 10.6.0.4
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:22Z'
---
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: '2026-12-18T17:34:22Z'
  generation: 1
  labels:
    app: render
  name: render-0
  namespace: studio
  resourceVersion: '1608'
  uid: 84c8ea11-5159-4c11-a247-bca7e8a12804
spec:
  containers:
  - args:
    - netexec
    - --http-port=8080
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imagePullPolicy: IfNotPresent
    name: main
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-mshkl
      readOnly: true
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  hostname: studio-render-0
  nodeName: n1
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  serviceAccount: default
  serviceAccountName: default
  terminationGracePeriodSeconds: 1
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
  volumes:
  - name: kube-api-access-mshkl
    projected:
      defaultMode: 420
      sources:
      - serviceAccountToken:
          expirationSeconds: 3607
          path: token
      - configMap:
          items:
          - key: ca.crt
            path: ca.crt
          name: kube-root-ca.crt
      - downwardAPI:
          items:
          - fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
            path: namespace
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:41Z'
    observedGeneration: 1
    status: 'True'
    type: PodReadyToStartContainers
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: Initialized
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: Ready
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:42Z'
    observedGeneration: 1
    status: 'True'
    type: ContainersReady
  - lastProbeTime: null
    lastTransitionTime: '2026-12-18T17:34:22Z'
    observedGeneration: 1
    status: 'True'
    type: PodScheduled
  containerStatuses:
  - containerID: containerd://1060e55aecf63b983531e448a55e03b3fbf5267a699161bfc1a9f290b9fe57cf
    image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
    imageID: sha256:ad337f9a0911956d7fce08c78fd951b9094f46f7076bc040bd8022c7392485e9
    lastState: {}
    name: main
    ready: true
    resources: {}
    restartCount: 0
    started: true
    state:
      running:
        startedAt: '2026-12-18T17:34:42Z'
    user:
      linux:
        gid: 0
        supplementalGroups:
        - 0
        uid: 0
    volumeMounts:
    - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
      name: kube-api-access-mshkl
      readOnly: true
      recursiveReadOnly: Disabled
  hostIP: 172.30.0.11
  hostIPs:
  - ip: 172.30.0.11
  - ip: fd30::11
  observedGeneration: 1
  phase: Running
  podIP: 10.6.0.2
  podIPs:
  - ip: 10.6.0.2
  qosClass: BestEffort
  resources:
    limits:
      memory: 9007199254740988Ki
  startTime: '2026-12-18T17:34:22Z'
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2026-12-18T17:34:23Z'
  name: web
  namespace: cafe
  resourceVersion: '675'
  uid: b8ac0c32-8163-4819-9f5a-169e9b47275a
spec:
  clusterIP: 10.96.28.163
  clusterIPs:
  - 10.96.28.163
  - fd00:10:96::e1dc
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  - IPv6
  ipFamilyPolicy: PreferDualStack
  ports:
  - name: http
    nodePort: 30080
    port: 80
    protocol: TCP
    targetPort: 8080
  selector:
    app: web
  sessionAffinity: None
  type: NodePort
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2026-12-18T17:34:02Z'
  labels:
    component: apiserver
    provider: kubernetes
  name: kubernetes
  namespace: default
  resourceVersion: '201'
  uid: db00730c-ba96-41f2-b6c7-9203a5360429
spec:
  clusterIP: 10.96.0.1
  clusterIPs:
  - 10.96.0.1
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: https
    port: 443
    protocol: TCP
    targetPort: 6443
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: '2026-12-18T17:34:36Z'
  labels:
    k8s-app: kube-dns
  name: kube-dns
  namespace: kube-system
  resourceVersion: '956'
  uid: d3d0e0df-c325-4a1a-9e24-f3161f0ece9e
spec:
  clusterIP: 10.96.0.10
  clusterIPs:
  - 10.96.0.10
  - fd00:10:96::a
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  - IPv6
  ipFamilyPolicy: RequireDualStack
  ports:
  - name: dns
    port: 53
    protocol: UDP
    targetPort: 53
  - name: dns-tcp
    port: 53
    protocol: TCP
    targetPort: 53
  - name: metrics
    port: 9153
    protocol: TCP
    targetPort: 9153
  selector:
    k8s-app: kube-dns
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 10.244.0.6
  conditions:
    ready: true
    serving: true
    terminating: false
  nodeName: n2
  targetRef:
    kind: Pod
    name: web-6dffb59987-tv9xr
    namespace: cafe
    uid: 45ed97e9-7efe-4395-9306-ffd7f559c6a1
- addresses:
  - 10.244.0.19
  conditions:
    ready: true
    serving: true
    terminating: false
  nodeName: n1
  targetRef:
    kind: Pod
    name: web-6dffb59987-58tbm
    namespace: cafe
    uid: 762e0d62-3c01-4afd-989f-deddac11fd41
kind: EndpointSlice
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2026-12-18T17:35:53Z'
  creationTimestamp: '2026-12-18T17:34:23Z'
  generateName: web-
  generation: 23
  labels:
    endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
    kubernetes.io/service-name: web
  name: web-4t64x
  namespace: cafe
  ownerReferences:
  - apiVersion: v1
    blockOwnerDeletion: true
    controller: true
    kind: Service
    name: web
    uid: b8ac0c32-8163-4819-9f5a-169e9b47275a
  resourceVersion: '1566'
  uid: 615a0586-a8bb-4625-ab88-72fd4c7e2503
ports:
- name: http
  port: 8080
  protocol: TCP
---
addressType: IPv6
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - fd00:10:244::6
  conditions:
    ready: true
    serving: true
    terminating: false
  nodeName: n2
  targetRef:
    kind: Pod
    name: web-6dffb59987-tv9xr
    namespace: cafe
    uid: 45ed97e9-7efe-4395-9306-ffd7f559c6a1
- addresses:
  - fd00:10:244::13
  conditions:
    ready: true
    serving: true
    terminating: false
  nodeName: n1
  targetRef:
    kind: Pod
    name: web-6dffb59987-58tbm
    namespace: cafe
    uid: 762e0d62-3c01-4afd-989f-deddac11fd41
kind: EndpointSlice
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2026-12-18T17:35:53Z'
  creationTimestamp: '2026-12-18T17:34:24Z'
  generateName: web-
  generation: 23
  labels:
    endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
    kubernetes.io/service-name: web
  name: web-pdss8
  namespace: cafe
  ownerReferences:
  - apiVersion: v1
    blockOwnerDeletion: true
    controller: true
    kind: Service
    name: web
    uid: b8ac0c32-8163-4819-9f5a-169e9b47275a
  resourceVersion: '1567'
  uid: d8dd3269-5752-426a-84e4-1cd2c96f98ff
ports:
- name: http
  port: 8080
  protocol: TCP
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 172.30.0.1
  conditions:
    ready: true
kind: EndpointSlice
metadata:
  creationTimestamp: '2026-12-18T17:34:02Z'
  generation: 1
  labels:
    kubernetes.io/service-name: kubernetes
  name: kubernetes
  namespace: default
  resourceVersion: '204'
  uid: 508c1619-b0d4-4b7f-84a0-bb3ba7345679
ports:
- name: https
  port: 6443
  protocol: TCP
---
addressType: IPv6
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - fd00:10:244::11
  conditions:
    ready: true
    serving: true
    terminating: false
  nodeName: n3
  targetRef:
    kind: Pod
    name: coredns-5f4545564b-kxkq8
    namespace: kube-system
    uid: 61d670c5-5f87-449c-9d0c-a5297d29590f
- addresses:
  - fd00:10:244::12
  conditions:
    ready: true
    serving: true
    terminating: false
  nodeName: n2
  targetRef:
    kind: Pod
    name: coredns-5f4545564b-vjxh5
    namespace: kube-system
    uid: 5a2aaa78-4330-4e46-a6cb-bb7f53d5d249
kind: EndpointSlice
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2026-12-18T17:35:53Z'
  creationTimestamp: '2026-12-18T17:34:36Z'
  generateName: kube-dns-
  generation: 7
  labels:
    endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
    k8s-app: kube-dns
    kubernetes.io/service-name: kube-dns
  name: kube-dns-m7nbf
  namespace: kube-system
  ownerReferences:
  - apiVersion: v1
    blockOwnerDeletion: true
    controller: true
    kind: Service
    name: kube-dns
    uid: d3d0e0df-c325-4a1a-9e24-f3161f0ece9e
  resourceVersion: '1575'
  uid: 72f4c7de-23f1-40d5-89f3-1017ad0ac1ab
ports:
- name: dns
  port: 53
  protocol: UDP
- name: dns-tcp
  port: 53
  protocol: TCP
- name: metrics
  port: 9153
  protocol: TCP
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 10.244.0.17
  conditions:
    ready: true
    serving: true
    terminating: false
  nodeName: n3
  targetRef:
    kind: Pod
    name: coredns-5f4545564b-kxkq8
    namespace: kube-system
    uid: 61d670c5-5f87-449c-9d0c-a5297d29590f
- addresses:
  - 10.244.0.18
  conditions:
    ready: true
    serving: true
    terminating: false
  nodeName: n2
  targetRef:
    kind: Pod
    name: coredns-5f4545564b-vjxh5
    namespace: kube-system
    uid: 5a2aaa78-4330-4e46-a6cb-bb7f53d5d249
kind: EndpointSlice
metadata:
  annotations:
    endpoints.kubernetes.io/last-change-trigger-time: '2026-12-18T17:35:53Z'
  creationTimestamp: '2026-12-18T17:34:36Z'
  generateName: kube-dns-
  generation: 7
  labels:
    endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
    k8s-app: kube-dns
    kubernetes.io/service-name: kube-dns
  name: kube-dns-z58hm
  namespace: kube-system
  ownerReferences:
  - apiVersion: v1
    blockOwnerDeletion: true
    controller: true
    kind: Service
    name: kube-dns
    uid: d3d0e0df-c325-4a1a-9e24-f3161f0ece9e
  resourceVersion: '1573'
  uid: 10db8ed2-cf3a-4f2f-bcb0-ab6f3247aae9
ports:
- name: dns
  port: 53
  protocol: UDP
- name: dns-tcp
  port: 53
  protocol: TCP
- name: metrics
  port: 9153
  protocol: TCP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  generation: 1
  name: vault
  namespace: bank
  resourceVersion: '701'
  uid: ace02c48-1a95-4e78-84c9-c9b570d9ca4f
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: teller
    ports:
    - port: 8080
      protocol: TCP
  podSelector:
    matchLabels:
      app: vault
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  creationTimestamp: '2026-12-18T17:34:24Z'
  generation: 1
  name: press
  namespace: plant
  resourceVersion: '726'
  uid: 8e8d0fab-329a-4104-a2fd-8a524c03f3ca
spec:
  ingress:
  - from:
    - namespaceSelector:
        matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values:
          - metrics
  podSelector:
    matchLabels:
      app: press
  policyTypes:
  - Ingress
