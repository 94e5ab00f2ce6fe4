# One claim has its parts, and one waits for them.
kind: NetworkConfig
metadata: {name: default}
---
kind: VpcClass
metadata: {name: standard}
spec: {ranges: [{cidr: 10.64.0.0/23, prefixLength: 24}], limits: {claims: 1, subnets: 2, ipv4Addresses: 1024}}
---
kind: Namespace
metadata: {name: shop, labels: {subnetes.io/vpc-class: standard}}
---
kind: VpcClaim
metadata: {name: main, namespace: shop}
status: {granted: {class: standard, ranges: [{name: pods, cidrs: [10.64.0.0/24], gateways: [10.64.0.1]}]}}
---
kind: Namespace
metadata: {name: bank, labels: {subnetes.io/vpc-class: standard}}
---
kind: VpcClaim
metadata: {name: main, namespace: bank}
status: {granted: {class: standard, ranges: [{name: pods, cidrs: [10.64.1.0/24], gateways: [10.64.1.1]}]}}
---
kind: Vpc
metadata: {name: shop--main, labels: {subnetes.io/claim: main, subnetes.io/claim-namespace: shop}}
status: {conditions: [{type: Ready, status: "True", reason: Ready, observedGeneration: 1}]}
---
kind: Subnet
metadata: {name: shop--main--pods, labels: {subnetes.io/claim: main, subnetes.io/claim-namespace: shop}}
spec: {vpc: shop--main, cidrs: [10.64.0.0/24], gateways: [10.64.0.1], podSelector: {}, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}},
  allowedNamespaces: {from: Selector, selector: {matchLabels: {kubernetes.io/metadata.name: shop}}}, virtualIPs: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: shop}}}}
status: {conditions: [{type: Ready, status: "True", reason: Ready, observedGeneration: 1}]}
