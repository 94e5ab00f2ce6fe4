# Vpcs and Subnets are cluster-scoped, so their names are those of the release's namespace.
apiVersion: subnetes.io/v1alpha1
kind: Vpc
metadata:
  name: {{ .Release.Namespace }}
---
apiVersion: subnetes.io/v1alpha1
kind: Subnet
metadata:
  name: {{ .Release.Namespace }}
spec:
  vpc: {{ .Release.Namespace }}
  cidrs: [{{ .Values.cidr }}]
  namespaceSelector:
    matchLabels:
      kubernetes.io/metadata.name: {{ .Release.Namespace }}
---
apiVersion: subnetes.io/v1alpha1
kind: IP
metadata:
  name: db-0
spec:
  subnet: {{ .Release.Namespace }}
  addresses: [{{ .Values.databaseAddress }}]
  target: {kind: Pod, name: db-0}
---
apiVersion: subnetes.io/v1alpha1
kind: QoSPolicy
metadata:
  name: all-pods
spec:
  podSelector: {}
  egress:
    rate: {{ .Values.egressRate }}
