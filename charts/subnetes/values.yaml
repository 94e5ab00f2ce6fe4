# Generated from crds/schemas and operator/install by `make generate`: do not edit.
# The image of the programs; an empty tag means the version of the chart.
image:
  repository: subnetes
  tag: ""
  pullPolicy: ""

# Secrets with which nodes pull it, and the image of OVN: [{name: registry}].
imagePullSecrets: []

# Where nodes reach the API server without a Service; needed without kube-proxy.
apiServer:
  host: ""
  port: 6443

# The spec of NetworkConfig default ("kubectl explain networkconfig.spec"); without it you create the object yourself:
# networkConfig:
#   podCidrs: [10.244.0.0/16, "fd00:10:244::/64"]
#   serviceCidrs: [10.96.0.0/16]
#   joinCidrs: [198.19.128.0/18, "fd00:100:64::/112"] # in a new installation; Tailscale drops the default range
#   clusterServices: [{namespace: kube-system, name: kube-dns}] # cluster DNS for private Vpcs
#   database:
#     northbound: ["ssl:10.0.0.1:6641"]
#     southbound: ["ssl:10.0.0.1:6642"]
#     tlsSecret: ovn # in subnetes-system, with ca.crt, tls.crt and tls.key
networkConfig: {}

# OVN and Open vSwitch as pods, for nodes that have neither. Set databaseSelector, databaseNodes, or both.
# An empty image means subnetes-ovn with the version of the chart; datapath is Kernel or, for kernels without the module openvswitch, Userspace,
# which can take a node off the network (see "The userspace datapath" in the installation guide):
#   databaseSelector: node-role.kubernetes.io/control-plane # or key=value: these nodes may hold the databases; three do, or one of fewer
#   databaseNodes: [{name: n1}] # one node or three that hold them while they exist
#   version: "26.03" # set it in every new installation; empty means 25.03, which is out of support. There is no way back
#   tolerations: [{key: dedicated, operator: Exists}] # your own taints of these nodes, for ovn-keeper and ovn-certificates
#   resources: {northd: {requests: {cpu: "1"}}} # for each container; controller, vswitchd and ovsdb run on every node
#   electionTimerSeconds: 5 # 1 to 60; a longer one suits busy databases, and delays their failover
ovn:
  databaseSelector: ""
  databaseNodes: []
  version: ""
  image: ""
  datapath: ""
  tolerations: []
  resources:
    northbound:
      requests:
        cpu: 50m
        memory: 130Mi
    southbound:
      requests:
        cpu: 50m
        memory: 130Mi
    northd:
      requests:
        cpu: 200m
        memory: 130Mi
    relay:
      requests:
        cpu: 50m
        memory: 150Mi
    controller:
      requests:
        cpu: 50m
        memory: 100Mi
    vswitchd:
      requests:
        cpu: 50m
        memory: 100Mi
    ovsdb:
      requests:
        cpu: 50m
        memory: 50Mi
    keeper:
      requests:
        cpu: 5m
        memory: 60Mi
    certificates:
      requests:
        cpu: 5m
        memory: 60Mi
  electionTimerSeconds: ""

# Permits tcp: endpoints beyond loopback: any client that reaches the database controls the network.
insecureOvsdbTcp: false

# Where the nodes' container runtime looks for CNI plugins and their configurations.
cni:
  binDir: /opt/cni/bin
  confDir: /etc/cni/net.d

# The controllers: one leads, the others take over. Each needs a node of its own: write replicas: 1 for a cluster of one node.
# The three times are those of the Lease; empty means 15, 10 and 2 seconds. Longer ones suit a slow API server, and delay a failover.
controller:
  replicas: 2
  resources:
    requests:
      cpu: 100m
      memory: 200Mi
  nodeSelector:
    kubernetes.io/os: linux
  tolerations:
    - key: node.kubernetes.io/not-ready
      operator: Exists
    - key: node.kubernetes.io/network-unavailable
      operator: Exists
    - key: node.cloudprovider.kubernetes.io/uninitialized
      operator: Exists
    - key: node.cluster.x-k8s.io/uninitialized
      operator: Exists
    - key: node-role.kubernetes.io/control-plane
      operator: Exists
    - key: node-role.kubernetes.io/master
      operator: Exists
    - key: node-role.kubernetes.io/etcd
      operator: Exists
    - key: CriticalAddonsOnly
      operator: Exists
    - key: node.kubernetes.io/unreachable
      operator: Exists
      effect: NoExecute
      tolerationSeconds: 60
  leaseDurationSeconds: ""
  renewDeadlineSeconds: ""
  retryPeriodSeconds: ""

# The agents, one on each node. With disableTunnelProbes they send no probes to other nodes, and report no broken tunnels.
agent:
  resources:
    requests:
      cpu: 50m
      memory: 100Mi
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 10%
  disableTunnelProbes: false

# The BGP speaker, on nodes that a BGPPeer selects. An empty image means that of the programs, with -bgp before the tag.
bgp:
  image: ""
  resources:
    requests:
      cpu: 50m
      memory: 50Mi

# Open vSwitch on nodes whose NodeNetwork has spec.dpdk. An empty image means that of the programs, with -dpdk before the tag.
# Each of its pods gets memoryGiB in huge pages of 2Mi or 1Gi; None is ordinary memory, for trials.
dpdk:
  image: ""
  hugePageSize: 2Mi
  memoryGiB: 2
  resources:
    requests:
      cpu: "1"
      memory: 256Mi

# The Job that creates the NetworkConfig.
jobs:
  resources:
    requests:
      cpu: 5m
      memory: 50Mi

# error, warn, info or debug; empty means info.
logLevel: ""

# The address of the nodes at which the programs serve /metrics, without encryption or login: 0.0.0.0 or "::" for Prometheus.
# Empty means 127.0.0.1. podMonitor and prometheusRule (alerts) are for Prometheus Operator, which may select them by labels:
# {release: kube-prometheus-stack}.
metrics:
  address: ""
  labels: {}
  podMonitor:
    enabled: false
  prometheusRule:
    enabled: false

# The kinds. They stay when the release is uninstalled, and with them all networks.
crds:
  enabled: true
