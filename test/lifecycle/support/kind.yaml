# The first cluster of the story. Unlike that of "make kind" it has kube-proxy, and its third node joins later.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
featureGates: FEATURE_GATES
networking:
  disableDefaultCNI: true
nodes:
  - role: control-plane
    extraMounts: [{hostPath: PATCHES, containerPath: /patches, readOnly: true}]
    kubeadmConfigPatches:
      - |
        kind: InitConfiguration
        patches: {directory: /patches}
  - role: worker
# With one control-plane node, an election only restarts these programs when the machine is busy.
kubeadmConfigPatches:
  - |
    kind: ClusterConfiguration
    controllerManager: {extraArgs: {leader-elect: "false"}}
    scheduler: {extraArgs: {leader-elect: "false"}}
