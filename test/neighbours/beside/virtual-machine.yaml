# A Vpc for machines that have no interface on the other plugin's network, and a client pod with an additional interface in it.
{apiVersion: v1, kind: Namespace, metadata: {name: office}}
---
{apiVersion: subnetes.io/v1alpha1, kind: Vpc, metadata: {name: office}}
---
apiVersion: subnetes.io/v1alpha1
kind: Gateway
metadata: {name: edge}
spec: {vpc: office, external: {nodeAddress: true}}
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata: {name: office}
spec:
  vpc: office
  cidrs: [10.70.0.0/24]
  allowedNamespaces: {from: All}
  retain: VirtualMachines
  dhcp: {mode: Enabled}
  egress: {mode: Centralized, gateways: [edge]}
---
apiVersion: subnetes.io/v1alpha1
kind: NetworkAttachment
metadata: {name: machines, namespace: office}
spec:
  podSelector: {matchLabels: {kubevirt.io: virt-launcher}}
  interface: net1
  subnet: office
  provision: OnRequest
  routes: [{destination: 0.0.0.0/1}, {destination: 128.0.0.0/1}]
---
apiVersion: subnetes.io/v1alpha1
kind: NetworkAttachment
metadata: {name: client, namespace: office}
spec: {podSelector: {matchLabels: {app: client}}, interface: net1, subnet: office, provision: OnRequest}
---
apiVersion: v1
kind: Pod
metadata:
  name: client
  namespace: office
  labels: {app: client}
  annotations: {k8s.v1.cni.cncf.io/networks: client}
spec:
  containers: [{name: main, image: "registry.k8s.io/e2e-test-images/agnhost:2.63.0"}]
