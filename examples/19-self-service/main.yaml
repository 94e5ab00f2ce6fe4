# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    subnetes.io/vpc-class: standard
  name: atelier
---
apiVersion: subnetes.io/v1alpha1
kind: VpcClass
metadata:
  name: standard
spec:
  limits:
    claims: 2
    ipv4Addresses: 2048
    peerings: 2
    subnets: 4
  ranges:
    - cidr: 10.64.0.0/12
      prefixLength: 24
    - cidr: fd00:10:64::/48
      prefixLength: 64
  subnet:
    retain: StatefulSetsAndVirtualMachines
---
apiVersion: subnetes.io/v1alpha1
kind: VpcClaim
metadata:
  name: main
  namespace: atelier
---
apiVersion: v1
kind: Pod
metadata:
  name: painter-0
  namespace: atelier
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: atelier-painter-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
