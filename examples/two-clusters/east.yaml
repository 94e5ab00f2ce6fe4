# The half of cluster east. README.md in this folder has the commands.
apiVersion: v1
kind: Namespace
metadata: {name: market}
---
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata: {name: market}
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata: {name: market}
spec:
  vpc: market
  cidrs: [10.21.0.0/24, "fd00:10:21::/64"]
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: market}}
---
apiVersion: subnetes.io/v1alpha1
kind: VpcPeering
metadata: {name: market-west}
spec: {vpc: market, cluster: west, peer: market, peerCidrs: [10.22.0.0/24, "fd00:10:22::/64"]}
---
apiVersion: v1
kind: Service
metadata: {name: prices, namespace: market}
spec:
  selector: {app: prices}
  ipFamilyPolicy: PreferDualStack
  ports: [{name: http, port: 80, targetPort: 8080}]
---
apiVersion: multicluster.x-k8s.io/v1alpha1
kind: ServiceExport
metadata: {name: prices, namespace: market}
