# Switches a migration to post-copy mode within its first seconds.
apiVersion: migrations.kubevirt.io/v1alpha1
kind: MigrationPolicy
metadata: {name: post-copy}
spec:
  allowPostCopy: true
  allowWorkloadDisruption: true
  completionTimeoutPerGiB: 3
  selectors: {namespaceSelector: {kubernetes.io/metadata.name: office}}
