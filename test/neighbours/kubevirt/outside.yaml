# What the test adds to the guide's objects: a Gateway for floating addresses, a policy, and a mirror's sink.
{apiVersion: subnetes.io/v1alpha1, kind: ProviderNetwork, metadata: {name: campus}, spec: {uplinks: [{interface: eth1}]}}
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata: {name: campus}
spec:
  type: External
  physical: {providerNetwork: campus, vlan: 200}
  cidrs: [198.18.0.0/24]
  gateways: [198.18.0.1]
  allowedNamespaces: {from: All}
---
apiVersion: subnetes.io/v1alpha1
kind: Gateway
metadata: {name: edge}
spec: {vpc: office, external: {subnet: campus, addresses: [198.18.0.10]}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: machines, namespace: office}
spec:
  podSelector: {matchLabels: {kubevirt.io: virt-launcher}}
  ingress:
    - from: [{ipBlock: {cidr: 10.70.0.0/16}}, {ipBlock: {cidr: 198.18.0.0/24}}]
      ports: [{port: 22}, {port: 7002}, {protocol: UDP}]
---
apiVersion: subnetes.io/v1alpha1
kind: NetworkAttachment
metadata: {name: client-storage, namespace: office}
spec: {podSelector: {matchLabels: {app: client}}, interface: net1, subnet: office-storage}
---
apiVersion: v1
kind: Pod
metadata: {name: sink, namespace: office}
spec:
  containers: [{name: main, image: "registry.k8s.io/e2e-test-images/agnhost:2.63.0"}]
