kind: NetworkConfig
metadata: {name: default}
spec: {policyEnforcement: Strict}
---
kind: Vpc
metadata: {name: default}
spec: {nodeAttachment: {}}
---
kind: Subnet
metadata: {name: default}
spec: {vpc: default, cidrs: [10.1.0.0/24, "fd01::/64"], default: true}
---
kind: Node
metadata: {name: n1}
status: {addresses: [{type: InternalIP, address: 192.0.2.11}, {type: ExternalIP, address: 203.0.113.11}, {type: InternalIP, address: '2001:db8::11'}]}
---
kind: NodeNetwork
metadata: {name: n1}
status:
  attachments: [{vpc: default, interface: ovn0, mac: '0a:58:64:40:00:02', addresses: [100.64.0.2, 'fd00:100:64::2']}]
---
kind: Namespace
metadata: {name: t}
---
kind: Pod
metadata: {name: a, namespace: t}
spec:
  nodeName: n1
  containers:
    - name: main
      ports:
        - {containerPort: 8080, hostPort: 80}
        - {containerPort: 5353, hostPort: 53, protocol: UDP, hostIP: 192.0.2.11}
        - {containerPort: 9090, hostPort: 90, hostIP: 127.0.0.1}
---
kind: IP
metadata: {name: a-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: default, addresses: [10.1.0.20, "fd01::20"], target: {kind: Pod, name: a, uid: uid-of-t-a}, node: n1, reclaimPolicy: Delete}
