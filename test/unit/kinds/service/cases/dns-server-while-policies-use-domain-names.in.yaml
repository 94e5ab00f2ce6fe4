# Pods ask the DNS server through their nodes: the agent of n2 reads the answers, that of n1 does not yet, so only n1 has a load balancer.
{ kind: NetworkConfig, metadata: { name: default }, spec: { serviceCidrs: [10.96.0.0/16] } }
---
{ kind: Namespace, metadata: { name: kube-system } }
---
{ kind: Namespace, metadata: { name: shop, labels: { team: shop } } }
---
{ kind: Vpc, metadata: { name: default }, spec: { nodeAttachment: { cidrs: [100.64.0.0/16] } } }
---
{ kind: Subnet, metadata: { name: default }, spec: { vpc: default, cidrs: [10.1.0.0/24], default: true } }
---
{ kind: Node, metadata: { name: n1 }, status: { addresses: [{ type: InternalIP, address: 192.0.2.11 }] } }
---
{ kind: Node, metadata: { name: n2 }, status: { addresses: [{ type: InternalIP, address: 192.0.2.12 }] } }
---
{ kind: NodeNetwork, metadata: { name: n1 }, spec: {}, status: { attachments: [{ vpc: default, addresses: [100.64.0.2], mac: "0a:58:64:40:00:02" }] } }
---
{ kind: NodeNetwork, metadata: { name: n2 }, spec: {}, status: { attachments: [{ vpc: default, addresses: [100.64.0.3], mac: "0a:58:64:40:00:03" }] } }
---
{ kind: Pod, metadata: { name: dns-0, namespace: kube-system, labels: { k8s-app: kube-dns } }, spec: { nodeName: n1 } }
---
kind: IP
metadata: { name: dns-0-x, namespace: kube-system, labels: { subnetes.io/managed-by: controller } }
spec: { subnet: default, addresses: [10.1.0.20], target: { kind: Pod, name: dns-0, uid: uid-of-kube-system-dns-0 }, node: n1, reclaimPolicy: Delete }
---
kind: IP
metadata: { name: web-0-x, namespace: shop, labels: { subnetes.io/managed-by: controller } }
spec: { subnet: default, addresses: [10.1.0.30], target: { kind: Pod, name: web-0, uid: uid-of-shop-web-0 }, node: n2, reclaimPolicy: Delete }
---
kind: Service
metadata: { name: kube-dns, namespace: kube-system }
spec: { clusterIPs: [10.96.0.10], ports: [{ name: dns, protocol: UDP, port: 53 }] }
---
kind: EndpointSlice
metadata: { name: kube-dns-4, namespace: kube-system, labels: { kubernetes.io/service-name: kube-dns } }
addressType: IPv4
ports: [{ name: dns, protocol: UDP, port: 53 }]
endpoints:
  - { addresses: [10.1.0.20], nodeName: n1, conditions: { ready: true, serving: true, terminating: false }, targetRef: { kind: Pod, namespace: kube-system, name: dns-0, uid: uid-of-kube-system-dns-0 } }
---
kind: ClusterNetworkPolicy
metadata: { name: firewall }
spec:
  tier: Admin
  priority: 10
  subject: { namespaces: { matchLabels: { team: shop } } }
  egress:
    - { action: Accept, to: [{ pods: { podSelector: { matchLabels: { k8s-app: kube-dns } } } }], protocols: [{ udp: { destinationPort: { number: 53 } } }] }
    - { action: Accept, to: [{ domainNames: [API.example.org., "*.example.org"] }], protocols: [{ tcp: { destinationPort: { number: 443 } } }] }
    - { action: Deny, to: [{ networks: [0.0.0.0/0] }] }
---
kind: NodeNames
metadata: { name: n2 }
spec: { names: { api.example.org: [198.51.100.7, "2001:db8::7"], "*.example.org": [198.51.100.7] } }
---
facts: { Database: { northbound: { connected: true, schema: "7.11.0", features: [acl-tiers] } } }
