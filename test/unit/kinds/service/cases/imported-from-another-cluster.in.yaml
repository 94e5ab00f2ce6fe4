# The Service of an import. Vpc red gets the pods of cluster west inside its peerCidrs. Vpc blue, which is peered with red, gets only red's.
# Vpc grey is peered with west too, but that link is down. The name of the Service is a storage format.
kind: NetworkConfig
metadata: {name: default}
spec: {clusterName: east}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 192.0.2.11}]}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: n1, border: {peerings: [{name: red-green, reached: [198.51.100.11]}, {name: grey-green, reached: []}]}}
---
kind: RemoteCluster
metadata: {name: west}
spec: {server: "https://west.example:6443", secret: cluster-west}
status:
  heard:
    cluster: west
    nodes: [{address: 198.51.100.11}]
    peerings:
      - {vpc: green, peer: red, cidrs: [10.2.0.0/16], peerCidrs: [10.1.0.0/24]}
      - {vpc: green, peer: grey, cidrs: [10.2.0.0/16], peerCidrs: [10.5.0.0/24]}
    services:
      - namespace: t
        name: db
        created: "2026-01-01T00:00:00Z"
        families: [IPv4, IPv6]
        ports: [{name: sql, protocol: TCP, port: 5432}]
        slices:
          - vpc: green
            ports: [{name: sql, protocol: TCP, port: 15432}]
            endpoints: [{address: 10.2.0.7}, {address: 10.2.1.7}, {address: "fd02::7"}]
---
kind: Vpc
metadata: {name: red}
---
kind: Vpc
metadata: {name: blue}
---
kind: Vpc
metadata: {name: grey}
---
kind: Subnet
metadata: {name: red}
spec: {vpc: red, cidrs: [10.1.0.0/24, "fd01::/64"], namespaceSelector: {}}
---
kind: Subnet
metadata: {name: blue}
spec: {vpc: blue, cidrs: [10.4.0.0/24]}
---
kind: Subnet
metadata: {name: grey}
spec: {vpc: grey, cidrs: [10.5.0.0/24]}
---
kind: VpcPeering
metadata: {name: red-blue}
spec: {vpc: red, peer: blue}
---
kind: VpcPeering
metadata: {name: red-green}
spec: {vpc: red, cluster: west, peer: green, peerCidrs: [10.2.0.0/24, "fd02::/64"]}
---
kind: VpcPeering
metadata: {name: grey-green}
spec: {vpc: grey, cluster: west, peer: green, peerCidrs: [10.2.0.0/24]}
---
kind: IP
metadata: {name: one, namespace: t}
spec: {subnet: red, addresses: [10.1.0.5], target: {kind: Pod, name: one}}
status: {uid: uid-of-t-one, node: n1}
---
kind: Namespace
metadata: {name: t}
---
kind: Service
metadata: {name: derived-34frjozeyk, namespace: t, labels: {subnetes.io/managed-by: controller, multicluster.kubernetes.io/service-name: db}}
spec:
  clusterIPs: [10.96.0.10, "fd96::10"]
  ports: [{name: sql, protocol: TCP, port: 5432}]
---
kind: EndpointSlice
metadata: {name: derived-34frjozeyk-1, namespace: t, labels: {kubernetes.io/service-name: derived-34frjozeyk}}
addressType: IPv4
ports: [{name: sql, protocol: TCP, port: 5432}]
endpoints:
  - {addresses: [10.1.0.5], conditions: {ready: true}, targetRef: {kind: Pod, namespace: t, name: one, uid: uid-of-t-one}}
