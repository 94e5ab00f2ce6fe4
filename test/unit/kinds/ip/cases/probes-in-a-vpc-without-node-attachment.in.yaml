kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: apart}
---
kind: Vpc
metadata: {name: attached}
spec: {nodeAttachment: {cidrs: [100.64.0.0/16]}}
---
kind: Subnet
metadata: {name: apart}
spec: {vpc: apart, cidrs: [10.1.0.0/24]}
---
kind: Subnet
metadata: {name: attached}
spec: {vpc: attached, cidrs: [10.2.0.0/24]}
---
kind: Node
metadata: {name: n1}
---
kind: Pod
metadata: {name: probed, namespace: t}
spec: {nodeName: n1, containers: [{name: main, readinessProbe: {httpGet: {port: 80}}}]}
---
kind: Pod
metadata: {name: exec, namespace: t}
spec: {nodeName: n1, containers: [{name: main, livenessProbe: {exec: {command: ['true']}}}]}
---
kind: Pod
metadata: {name: reached, namespace: t}
spec: {nodeName: n1, containers: [{name: main, livenessProbe: {tcpSocket: {port: 80}}}]}
---
kind: IP
metadata: {name: probed-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: apart, addresses: [10.1.0.20], target: {kind: Pod, name: probed, uid: uid-of-t-probed}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: exec-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: apart, addresses: [10.1.0.21], target: {kind: Pod, name: exec, uid: uid-of-t-exec}, node: n1, reclaimPolicy: Delete}
---
kind: IP
metadata: {name: reached-x, namespace: t, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: attached, addresses: [10.2.0.20], target: {kind: Pod, name: reached, uid: uid-of-t-reached}, node: n1, reclaimPolicy: Delete}
---
facts:
  Port:
    t.probed-x: {up: true, addresses: []}
    t.exec-x: {up: true, addresses: []}
    t.reached-x: {up: true, addresses: []}
