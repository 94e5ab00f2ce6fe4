# Makes a migration last minutes. With a MigrationPolicy of 1Mi, the guest still moved in under ten seconds.
apiVersion: subnetes.io/v1alpha1
kind: QoSPolicy
metadata: {name: slow-migrations, namespace: kubevirt}
spec:
  podSelector: {matchLabels: {kubevirt.io: virt-handler}}
  egress: {rate: 8M}
