apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: ConfigMap, metadata: {name: cilium-config, namespace: kube-system}, data: {ipam: cluster-pool, cluster-pool-ipv4-cidr: 10.128.0.0/16, debug: "false"}}
- {apiVersion: cilium.io/v2alpha1, kind: CiliumPodIPPool, metadata: {name: batch}, spec: {ipv4: {cidrs: [10.20.0.0/24], maskSize: 27}, ipv6: {cidrs: ["fd00:20::/64"], maskSize: 120}}}
- {apiVersion: batch/v1, kind: Job, metadata: {name: report, namespace: shop}, spec: {template: {metadata: {labels: {app: report}, annotations: {ipam.cilium.io/ip-pool: batch}}}}}
- apiVersion: cilium.io/v2
  kind: CiliumLoadBalancerIPPool
  metadata: {name: shop}
  spec:
    allowFirstLastIPs: "No"
    blocks: [{cidr: 198.51.100.0/28}, {start: 198.51.100.100, stop: 198.51.100.110}]
    serviceSelector: {matchLabels: {io.kubernetes.service.namespace: shop, public: "true"}}
- {apiVersion: cilium.io/v2alpha1, kind: CiliumL2AnnouncementPolicy, metadata: {name: all}, spec: {loadBalancerIPs: true}}
- {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop, annotations: {lbipam.cilium.io/ips: 198.51.100.3}}, spec: {type: LoadBalancer, loadBalancerClass: io.cilium/l2-announcer, ports: [{port: 80}]}}
- {apiVersion: cilium.io/v2alpha1, kind: CiliumCIDRGroup, metadata: {name: partners}, spec: {externalCIDRs: [203.0.113.0/24]}}
- apiVersion: cilium.io/v2
  kind: CiliumNetworkPolicy
  metadata: {name: web, namespace: shop}
  spec:
    description: The front end
    endpointSelector: {matchLabels: {app: web}}
    ingress:
    - fromEndpoints: [{matchLabels: {"k8s:app": proxy}}, {matchLabels: {io.cilium.k8s.namespace.labels.team: ops}}]
      toPorts: [{ports: [{port: "8000", endPort: 8010, protocol: TCP}]}]
    - fromEndpoints: [{}]
      toPorts: [{ports: [{port: "80", protocol: TCP}], rules: {http: [{method: GET, path: /public}]}}]
    - fromCIDRSet: [{cidrGroupRef: partners, except: [203.0.113.128/25]}]
    egress:
    - toEndpoints: [{matchLabels: {"k8s:io.kubernetes.pod.namespace": kube-system, k8s-app: kube-dns}}]
      toPorts: [{ports: [{port: "53", protocol: UDP}], rules: {dns: [{matchPattern: "*"}]}}]
    - toFQDNs: [{matchName: api.example.com}, {matchPattern: "*.cdn.example.com"}, {matchPattern: "eu-*.example.com"}]
      toPorts: [{ports: [{port: "443", protocol: TCP}]}]
    - toEntities: [kube-apiserver]
    egressDeny:
    - toCIDR: [192.0.2.0/24]
- apiVersion: cilium.io/v2
  kind: CiliumNetworkPolicy
  metadata: {name: closed, namespace: shop}
  specs:
  - {endpointSelector: {matchLabels: {app: db}}, ingress: [{}]}
  - {endpointSelector: {matchLabels: {io.cilium.k8s.policy.serviceaccount: db}}, egress: [{}]}
- {apiVersion: cilium.io/v2, kind: CiliumClusterwideNetworkPolicy, metadata: {name: scanner}, spec: {endpointSelector: {}, enableDefaultDeny: {ingress: false}, ingressDeny: [{fromEndpoints: [{matchLabels: {app: scanner}}]}]}}
- {apiVersion: cilium.io/v2, kind: CiliumClusterwideNetworkPolicy, metadata: {name: nodes}, spec: {nodeSelector: {}, ingress: [{fromEntities: [cluster]}]}}
