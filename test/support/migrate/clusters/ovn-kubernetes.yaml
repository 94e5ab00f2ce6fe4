apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: red, labels: {joined: "yes", k8s.ovn.org/primary-user-defined-network: ""}, annotations: {k8s.ovn.org/multicast-enabled: "true"}}}
- {apiVersion: k8s.ovn.org/v1, kind: UserDefinedNetwork, metadata: {name: main, namespace: red}, spec: {topology: Layer3, layer3: {role: Primary, mtu: 1300, subnets: [{cidr: 10.50.0.0/24, hostSubnet: 26}]}}}
- {apiVersion: k8s.ovn.org/v1, kind: UserDefinedNetwork, metadata: {name: main, namespace: blue}, spec: {topology: Layer2, layer2: {role: Primary, subnets: [10.50.0.0/24]}}}
- {apiVersion: k8s.ovn.org/v1, kind: UserDefinedNetwork, metadata: {name: bare, namespace: red}, spec: {topology: Layer2, layer2: {role: Secondary, ipam: {mode: Disabled}}}}
- apiVersion: k8s.ovn.org/v1
  kind: ClusterUserDefinedNetwork
  metadata: {name: lab, labels: {joined: "yes"}}
  spec:
    namespaceSelector: {matchExpressions: [{key: team, operator: In, values: [lab]}]}
    network:
      topology: Layer2
      layer2: {role: Primary, subnets: [10.5.0.0/24, "fd00:10:5::/64"], defaultGatewayIPs: [10.5.0.254], infrastructureSubnets: [10.5.0.8/30], ipam: {lifecycle: Persistent}}
- {apiVersion: k8s.ovn.org/v1, kind: ClusterUserDefinedNetwork, metadata: {name: street}, spec: {namespaceSelector: {}, network: {topology: Localnet, localnet: {role: Secondary, physicalNetworkName: street}}}}
- apiVersion: k8s.ovn.org/v1
  kind: ClusterNetworkConnect
  metadata: {name: join}
  spec:
    networkSelectors:
    - {networkSelectionType: ClusterUserDefinedNetworks, clusterUserDefinedNetworkSelector: {networkSelector: {matchLabels: {joined: "yes"}}}}
    - {networkSelectionType: PrimaryUserDefinedNetworks, primaryUserDefinedNetworkSelector: {namespaceSelector: {matchLabels: {joined: "yes"}}}}
    connectSubnets: [{cidr: 192.168.0.0/16, networkPrefix: 24}]
    connectivity: [PodNetwork, ServiceNetwork]
- apiVersion: k8s.cni.cncf.io/v1
  kind: NetworkAttachmentDefinition
  metadata: {name: disks, namespace: red}
  spec:
    config: '{"cniVersion": "0.4.0", "name": "storage", "type": "ovn-k8s-cni-overlay", "topology": "layer2", "subnets": "10.9.0.0/24", "excludeSubnets": "10.9.0.8/29", "mtu": 1300, "netAttachDefName": "red/disks"}'
- {apiVersion: k8s.cni.cncf.io/v1, kind: NetworkAttachmentDefinition, metadata: {name: macvlan, namespace: red}, spec: {config: '{"type": "macvlan"}'}}
- {apiVersion: k8s.cni.cncf.io/v1beta1, kind: MultiNetworkPolicy, metadata: {name: closed, namespace: red, annotations: {k8s.v1.cni.cncf.io/policy-for: disks}}, spec: {podSelector: {}, policyTypes: [Ingress]}}
- {apiVersion: apps/v1, kind: Deployment, metadata: {name: voice, namespace: red}, spec: {template: {metadata: {labels: {app: voice}, annotations: {k8s.v1.cni.cncf.io/networks: disks@disk0, kubernetes.io/egress-bandwidth: 10Mi}}}}}
- apiVersion: k8s.ovn.org/v1
  kind: EgressFirewall
  metadata: {name: default, namespace: red}
  spec:
    egress:
    - {type: Allow, to: {cidrSelector: 203.0.113.0/24}, ports: [{protocol: TCP, port: 443}, {protocol: UDP}]}
    - {type: Allow, to: {nodeSelector: {matchLabels: {role: proxy}}}}
    - {type: Deny, to: {dnsName: bad.example.com}}
    - {type: Deny, to: {cidrSelector: 0.0.0.0/0}}
- {apiVersion: k8s.ovn.org/v1, kind: EgressQoS, metadata: {name: default, namespace: red}, spec: {egress: [{dscp: 10, dstCIDR: 192.0.2.0/24}, {dscp: 46, podSelector: {matchLabels: {app: voice}}}, {dscp: 8}]}}
- {apiVersion: k8s.ovn.org/v1, kind: EgressIP, metadata: {name: out}, spec: {egressIPs: [192.0.2.30], namespaceSelector: {}}}
- apiVersion: policy.networking.k8s.io/v1alpha1
  kind: AdminNetworkPolicy
  metadata: {name: teams}
  spec:
    priority: 700
    subject: {pods: {namespaceSelector: {matchLabels: {team: b}}, podSelector: {matchLabels: {app: db}}}}
    ingress:
    - {name: a, action: Allow, from: [{namespaces: {namespaceSelector: {matchLabels: {team: a}}}}], ports: [{portNumber: {protocol: TCP, port: 80}}, {portRange: {protocol: UDP, start: 10, end: 20}}]}
    - {name: others, action: Deny, from: [{namespaces: {notSameLabels: [team]}}]}
    egress:
    - {action: Pass, to: [{networks: [198.51.100.0/24]}]}
- {apiVersion: policy.networking.k8s.io/v1alpha1, kind: BaselineAdminNetworkPolicy, metadata: {name: default}, spec: {subject: {namespaces: {}}, ingress: [{action: Deny, from: [{pods: {namespaces: {namespaceSelector: {}}, podSelector: {matchLabels: {app: scan}}}}]}]}}
