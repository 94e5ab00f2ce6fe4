{ kind: NetworkConfig, metadata: { name: default }, spec: { serviceCidrs: [10.96.0.0/16] } }
---
{ kind: Namespace, metadata: { name: t } }
---
{ kind: Vpc, metadata: { name: a }, spec: { nodeAttachment: {} } }
---
# Half of its pods are in the ranges.
{ kind: Subnet, metadata: { name: half }, spec: { vpc: a, cidrs: [10.1.0.0/24, 'fd01::/64'], namespaceSelector: {} } }
---
# All of its pods are.
{ kind: Subnet, metadata: { name: inside }, spec: { vpc: a, cidrs: [10.2.0.0/24] } }
---
kind: Service
metadata: { name: web, namespace: t }
spec:
  type: LoadBalancer
  clusterIPs: [10.96.0.10]
  externalIPs: [198.51.100.7]
  loadBalancerSourceRanges: [10.1.0.0/25, 10.2.0.0/16]
  ports: [{ name: http, protocol: TCP, port: 80 }, { name: dns, protocol: UDP, port: 53 }]
status: { loadBalancer: { ingress: [{ ip: 192.0.2.80 }] } }
---
kind: EndpointSlice
metadata: { name: x, namespace: t, labels: { kubernetes.io/service-name: web } }
addressType: IPv4
ports: [{ name: http, protocol: TCP, port: 8080 }, { name: dns, protocol: UDP, port: 53 }]
endpoints: [{ addresses: [203.0.113.9], conditions: { ready: true } }]
---
# Everybody may.
kind: Service
metadata: { name: open, namespace: t }
spec:
  type: LoadBalancer
  clusterIPs: [10.96.0.11]
  loadBalancerSourceRanges: [0.0.0.0/0]
  ports: [{ name: http, protocol: TCP, port: 80 }]
status: { loadBalancer: { ingress: [{ ip: 192.0.2.81 }] } }
