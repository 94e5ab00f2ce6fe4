// Objects of every kind that lint and plan read, which the API server accepts. Random edits begin with them.
import { type ManifestObject, readManifest } from '../../../src/manifests/documents.ts';

export const read = (yaml: string): readonly ManifestObject[] =>
  readManifest('samples.yaml', yaml).documents.map(({ written }) => written);

const metadata = 'metadata: {name: a, labels: {app: web, example.org/tier: front}, annotations: {note: some text}}';

/** Only fields of pods whose rules lint knows. */
const container = `name: main, image: "web:1", imagePullPolicy: Always,
  ports: [{name: http, containerPort: 80, hostPort: 8080}, {name: dns, containerPort: 53, protocol: UDP}]`;

/** Fields whose defaults and lists plan must know, too. */
const details = `, args: [a, b], resources: {limits: {cpu: 0.5, memory: 1024Mi}},
  env: [{name: A, value: b}, {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}],
  readinessProbe: {httpGet: {port: http}}, livenessProbe: {grpc: {port: 81}, periodSeconds: 5}`;
const volumes = `, volumes: [{name: a, configMap: {name: a}}, {name: b, hostPath: {path: /b}}, {name: c, secret: {secretName: c}}],
  tolerations: [{key: gpu, operator: Exists}]`;

/** @param isDetailed whether pods have fields of which lint checks only names and types */
export function kubernetesSamples(isDetailed: boolean): readonly ManifestObject[] {
  const pod = (more = '') =>
    `{containers: [{${container}${isDetailed ? details : ''}}, {name: side, image: side}], nodeSelector: {zone: a},
  hostname: web, dnsPolicy: Default${isDetailed ? volumes : ''}${more}}`;
  const template = (more = '') => `template: {metadata: {labels: {app: web, track: stable}}, spec: ${pod(more)}}`;
  const selector = 'selector: {matchLabels: {app: web}}';
  const claims = isDetailed
    ? ', volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]'
    : '';
  const objects = [
    ['v1', 'Namespace', ''],
    [
      'v1',
      'Node',
      'spec: {podCIDRs: [10.1.0.0/24, "fd01::/64"], unschedulable: true, taints: [{key: a, value: b, effect: NoSchedule}]}',
    ],
    ['v1', 'Pod', `spec: ${pod()}`],
    ['apps/v1', 'Deployment', `spec: {replicas: 2, ${selector}, ${template()}}`],
    ['apps/v1', 'StatefulSet', `spec: {replicas: 2, serviceName: web, ${selector}, ${template()}${claims}}`],
    ['apps/v1', 'DaemonSet', `spec: {${selector}, ${template()}}`],
    ['apps/v1', 'ReplicaSet', `spec: {replicas: 2, ${selector}, ${template()}}`],
    ['batch/v1', 'Job', `spec: {${template(', restartPolicy: Never')}}`],
    ['kubevirt.io/v1', 'VirtualMachine', 'spec: {runStrategy: Always, template: {spec: {hostname: a, subdomain: b}}}'],
    ...services.map((spec) => ['v1', 'Service', `spec: {${spec}}`]),
    ...policies.map((spec) => ['networking.k8s.io/v1', 'NetworkPolicy', `spec: {${spec}}`]),
    ...clusterPolicies.map((spec) => ['policy.networking.k8s.io/v1alpha2', 'ClusterNetworkPolicy', `spec: {${spec}}`]),
    ...slices.map((content) => ['discovery.k8s.io/v1', 'EndpointSlice', content]),
  ];
  return read(
    objects
      .map(([apiVersion, kind, rest]) => `apiVersion: ${apiVersion}\nkind: ${kind}\n${metadata}\n${rest}\n`)
      .join('---\n'),
  );
}

const ports =
  'ports: [{name: http, port: 80, targetPort: http}, {name: dns, port: 53, protocol: UDP, targetPort: 5353}]';

const services = [
  `selector: {app: web, track: stable}, ${ports}`,
  `type: ClusterIP, clusterIP: None, publishNotReadyAddresses: true, ${ports}`,
  'selector: {app: db}, clusterIP: 10.96.0.77, clusterIPs: [10.96.0.77], ipFamilies: [IPv4], ports: [{port: 5432}]',
  `type: NodePort, externalTrafficPolicy: Local, ipFamilyPolicy: PreferDualStack, selector: {app: web}, ${ports}`,
  'type: NodePort, internalTrafficPolicy: Local, ports: [{port: 443, nodePort: 30001, appProtocol: https}]',
  `type: LoadBalancer, externalTrafficPolicy: Local, loadBalancerClass: example.org/lb, loadBalancerSourceRanges: [192.0.2.0/24], ${ports}`,
  `type: LoadBalancer, allocateLoadBalancerNodePorts: false, ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv6, IPv4], ${ports}`,
  `externalIPs: [192.0.2.7], sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}},
  trafficDistribution: PreferClose, ipFamilyPolicy: SingleStack, ${ports}`,
  'type: ExternalName, externalName: db.example.org',
];

const expression =
  'matchExpressions: [{key: app, operator: In, values: [web, db]}, {key: old, operator: DoesNotExist}]';

const policies = [
  'podSelector: {}, ingress: [{ports: [{port: 5432}]}]',
  `podSelector: {matchLabels: {app: db}}, policyTypes: [Ingress, Egress],
  ingress: [{from: [{podSelector: {${expression}}, namespaceSelector: {matchLabels: {team: a}}}], ports: [{port: http}]}],
  egress: [{to: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.128/25]}}], ports: [{protocol: UDP, port: 53, endPort: 60}]}, {}]`,
  `podSelector: {${expression}}, egress: [{to: [{namespaceSelector: {}}, {ipBlock: {cidr: "2001:db8::/32"}}]}]`,
];

const clusterPolicies = [
  `tier: Admin, priority: 10, subject: {namespaces: {matchLabels: {team: a}}},
  ingress: [{name: web, action: Accept, from: [{pods: {namespaceSelector: {}, podSelector: {${expression}}}}],
    protocols: [{tcp: {destinationPort: {number: 80}}}, {destinationNamedPort: http}]}, {action: Pass, from: [{namespaces: {}}]}]`,
  `tier: Baseline, priority: 0, subject: {pods: {podSelector: {matchLabels: {app: web}}}},
  egress: [{action: Deny, to: [{networks: [192.0.2.0/24, "2001:db8::/32"]}, {nodes: {}}],
    protocols: [{udp: {destinationPort: {range: {start: 53, end: 60}}}}]}, {action: Accept, to: [{domainNames: ["*.example.org"]}]}]`,
];

const slices = [
  `addressType: IPv4\nports: [{name: http, port: 80}, {port: 53, protocol: UDP}]
endpoints: [{addresses: [10.1.0.5], conditions: {ready: false}, nodeName: n1, hostname: a}, {addresses: [10.1.0.6]}]`,
  'addressType: IPv6\nendpoints: [{addresses: ["fd01::5"]}]',
];

/** Kinds and specs. They are not read from the examples, because a change there would change all random edits. */
const own = `
Egress {destinations: [203.0.113.0/24], gateways: [lab-edge], namespaceSelector: {matchLabels: {kubernetes.io/metadata.name:
  lab}}, podSelector: {matchLabels: {app: orders}}, snatAddresses: [192.0.2.102]}
BGPPeer {announce: [{communities: ["65000:100"], loadBalancerIPPool: public}, {hostRoutes: true, subnet: default}], learn: [10.50.0.0/16],
  localASN: 65001, routers: [{address: 192.0.2.1, asn: 65000}, {interface: eth2}]}
FlowExport {activeTimeoutSeconds: 5, collectors: [{address: 198.51.100.1, port: 4739}], protocol: IPFIX, sampling: 100}
Gateway {external: {addresses: [192.0.2.100, 2001:db8:2::100, 192.0.2.101, 192.0.2.102], subnet: campus-100}, placement:
  {preferredNodes: [n2, n3], replicas: 2}, vpc: lab}
IP {addresses: [10.3.0.10, fd00:10:3::10], mac: 0a:00:00:00:03:10, subnet: ledger-members, target: {kind: Pod, name: ledger-0}}
IP {addresses: [198.18.0.50, 2001:db8:18::50], floating: true, subnet: campus-200, target: {kind: Pod, name: db-0}}
Inspection {object: {kind: Service, name: web}}
LoadBalancerIPPool {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: store}}, subnet: campus-200}
MirrorSession {expiresAfterSeconds: 600, podSelector: {matchLabels: {app: web}}, sink: {nodeInterface: {name: mirror0}}}
NetworkAttachment {interface: net1, podSelector: {matchLabels: {app: db}}, subnet: disks-storage}
NetworkAttachment {podSelector: {}, interface: net1, subnet: web, routes: [{destination: 10.20.0.0/16}]}
NetworkConfig {mtu: 1400, podCidrs: [10.244.0.0/16], serviceCidrs: [10.96.0.0/16]}
NodeFlows {newestReader: a, intervalMilliseconds: 250}
NodeNames {names: {}}
NodeNetwork {}
ProviderNetwork {uplinks: [{interface: eth1}]}
QoSPolicy {egress: {dscp: 8, rate: 10M}, ingress: {rate: 20M}, podSelector: {matchLabels: {app: render}}, rules: [{cidrs:
  [10.6.0.200/32], direction: Egress, name: archive, unlimited: true}]}
SecurityGroup {ingress: [{name: front, peers: [{group: front, namespace: portal}], ports: [{port: 8080, protocol: TCP}]}, {name:
  ping, ports: [{protocol: ICMP}]}], podSelector: {matchLabels: {app: wages}}}
Subnet {allowedNamespaces: {from: Selector, selector: {matchLabels: {kubernetes.io/metadata.name: store}}}, cidrs: [198.18.0.0/24,
  2001:db8:18::/64], gateways: [198.18.0.1, 2001:db8:18::1], limits: {addressesPerNamespace: 3}, physical: {providerNetwork: campus,
  vlan: 200}, type: External}
Subnet {cidrs: [10.2.1.0/24, fd00:10:2:1::/64], isolation: {allowFrom: [{subnet: shop-web}], mode: Private}, namespaceSelector:
  {matchLabels: {kubernetes.io/metadata.name: shop}}, podSelector: {matchLabels: {app: db}}, vpc: shop}
Subnet {cidrs: [10.3.0.0/24, fd00:10:3::/64], excludes: [10.3.0.2-10.3.0.9], namespaceSelector: {matchLabels:
  {kubernetes.io/metadata.name: ledger}}, pools: [{name: readers, podSelector: {matchLabels: {app: reader}}, ranges:
  [10.3.0.200-10.3.0.209]}], vpc: ledger}
Subnet {cidrs: [10.4.0.0/24, fd00:10:4::/64], egress: {mode: Distributed, snatExceptions: [172.20.0.0/16, fd20::/16]},
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: office}}, vpc: office}
Subnet {cidrs: [10.5.1.0/24], egress: {gateways: [lab-edge], mode: Centralized, snatAddresses: [192.0.2.101]}, namespaceSelector:
  {matchLabels: {kubernetes.io/metadata.name: lab}}, podSelector: {matchLabels: {app: mail}}, vpc: lab}
Subnet {cidrs: [10.6.0.0/24], namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: studio}}, qos: {egress: {rate: 30M},
  ingress: {rate: 30M}}, vpc: studio}
Vpc {clusterServices: [{name: kube-dns, namespace: kube-system}, {name: kubernetes, namespace: default}]}
Vpc {nodeAttachment: {cidrs: [100.65.0.0/16, fd00:100:65::/112], interface: ovn1}}
Vpc {staticRoutes: [{name: a, destination: 10.9.0.0/16, blackhole: true}, {name: b, destination: 10.8.0.0/16, nextHops:
  [10.1.0.9]}]}
VpcPeering {cidrs: [10.12.0.0/24, fd00:10:12::/64], peer: bakery, vpc: mill}
VpcClass {ranges: [{cidr: 10.64.0.0/12, prefixLength: 24}], ownRanges: [172.16.0.0/12], limits: {claims: 2, subnets: 4}, gateway:
  {external: {subnet: campus}, qos: {egress: {rate: 1G}}}}
VpcClaim {subnets: [{name: pods, podSelector: {}, prefixLength: 23, egress: Gateway}, {name: old, cidrs: [172.16.5.0/24], allowFrom:
  [pods]}], routes: [{name: office, destination: 192.168.7.0/24, nextHops: [172.16.5.10]}], peers: [{namespace: bank, name: main}]}
RemoteCluster {server: "https://west.example:6443", secret: cluster-west, mtu: 1400, placement: {replicas: 2}}
NodeKey {address: 192.0.2.1, keys: [{generation: 1, publicKey: abc}]}`;

/** Objects of each of our kinds. */
export const ownSamples: readonly ManifestObject[] = [...own.matchAll(/^(\w+) (.*(?:\n .*)*)/gm)].flatMap(
  ([, kind, spec]) => read(`apiVersion: subnetes.io/v1alpha1\nkind: ${kind}\n${metadata}\nspec: ${spec}\n`),
);
