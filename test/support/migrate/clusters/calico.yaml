apiVersion: v1
kind: List
items:
- {apiVersion: crd.projectcalico.org/v1, kind: IPPool, metadata: {name: default-ipv4-ippool, annotations: {projectcalico.org/metadata: "{}"}}, spec: {cidr: 192.168.0.0/16, blockSize: 26, ipipMode: Always, natOutgoing: true, nodeSelector: all(), allowedUses: [Workload]}}
- {apiVersion: projectcalico.org/v3, kind: IPPool, metadata: {name: finance}, spec: {cidr: 10.20.0.0/24, nodeSelector: "!all()"}}
- {apiVersion: projectcalico.org/v3, kind: IPPool, metadata: {name: rack}, spec: {cidr: 10.21.0.0/24, natOutgoing: true, nodeSelector: rack == "1"}}
- {apiVersion: projectcalico.org/v3, kind: IPPool, metadata: {name: old}, spec: {cidr: 10.22.0.0/24, disabled: true}}
- {apiVersion: projectcalico.org/v3, kind: IPPool, metadata: {name: services}, spec: {cidr: 198.51.100.0/28, allowedUses: [LoadBalancer], assignmentMode: Manual}}
- {apiVersion: projectcalico.org/v3, kind: IPReservation, metadata: {name: printers}, spec: {reservedCIDRs: [192.168.2.0/30]}}
- {apiVersion: projectcalico.org/v3, kind: BGPPeer, metadata: {name: router}, spec: {peerIP: 192.0.2.1, asNumber: 64512}}
- {apiVersion: v1, kind: Namespace, metadata: {name: finance, labels: {tier: inner}, annotations: {cni.projectcalico.org/ipv4pools: '["finance"]'}}}
- {apiVersion: v1, kind: Pod, metadata: {name: ledger, namespace: finance, labels: {app: ledger}, annotations: {cni.projectcalico.org/ipAddrs: '["10.20.0.7"]', cni.projectcalico.org/podIP: 10.20.0.7/32}}}
- {apiVersion: projectcalico.org/v3, kind: GlobalNetworkSet, metadata: {name: blocked, labels: {blocked: "true"}}, spec: {nets: [203.0.113.0/25]}}
- apiVersion: projectcalico.org/v3
  kind: GlobalNetworkPolicy
  metadata: {name: default.block}
  spec:
    order: 10
    tier: default
    namespaceSelector: tier == 'inner'
    types: [Egress]
    egress:
    - {action: Log}
    - {action: Deny, destination: {namespaceSelector: global(), selector: blocked == 'true'}}
    - {action: Allow, protocol: UDP, destination: {selector: k8s-app == "kube-dns", ports: [53]}}
- apiVersion: projectcalico.org/v3
  kind: NetworkPolicy
  metadata: {name: ledger, namespace: finance, labels: {owner: finance}}
  spec:
    selector: app == 'ledger'
    ingress:
    - {action: Allow, protocol: TCP, source: {selector: "role in {'web', 'batch'} && !has(test)", namespaceSelector: projectcalico.org/name == 'shop'}, destination: {ports: [5432, "8000:8100"]}}
    - {action: Allow, protocol: TCP, source: {serviceAccounts: {names: [auditor]}}}
    - {action: Allow, protocol: ICMP, icmp: {type: 8}}
    - {action: Deny}
    egress:
    - {action: Allow, destination: {nets: [203.0.113.0/24], notNets: [203.0.113.192/26]}}
- {apiVersion: projectcalico.org/v3, kind: NetworkPolicy, metadata: {name: security.first, namespace: finance}, spec: {tier: security, ingress: [{action: Pass}]}}
- {apiVersion: projectcalico.org/v3, kind: GlobalNetworkPolicy, metadata: {name: nodes}, spec: {preDNAT: true, applyOnForward: true, selector: has(host), ingress: [{action: Deny}]}}
