apiVersion: v1
kind: List
items:
- {apiVersion: kubeovn.io/v1, kind: Vpc, metadata: {name: ovn-cluster}, spec: {bfdPort: {enabled: false}, staticRoutes: [{cidr: 172.20.0.0/16, nextHopIP: 10.16.0.9}]}}
- apiVersion: kubeovn.io/v1
  kind: Vpc
  metadata: {name: red, uid: 7c0a, labels: {team: red}, annotations: {kubectl.kubernetes.io/last-applied-configuration: "{}"}}
  spec:
    namespaces: [red, red-jobs]
    staticRoutes:
    - {cidr: 172.16.0.0/12, nextHopIP: 10.0.1.9, policy: policyDst, ecmpMode: ecmp}
    - {cidr: 172.16.0.0/12, nextHopIP: 10.0.1.8, routeTable: other}
    - {cidr: 10.8.0.0/24, nextHopIP: 169.254.0.2}
    - {cidr: 0.0.0.0/0, nextHopIP: 10.0.1.254}
    policyRoutes: [{priority: 10, action: drop, match: ip4.dst == 10.9.0.0/16}]
    vpcPeerings: [{remoteVpc: lab, localConnectIP: 169.254.0.1/30}]
  status: {standby: true}
- {apiVersion: kubeovn.io/v1, kind: Vpc, metadata: {name: blue}, spec: {}}
- {apiVersion: kubeovn.io/v1, kind: Vpc, metadata: {name: lab}, spec: {vpcPeerings: [{remoteVpc: red, localConnectIP: 169.254.0.2/30}], staticRoutes: [{cidr: 10.0.1.0/25, nextHopIP: 169.254.0.1}]}}
- apiVersion: kubeovn.io/v1
  kind: Subnet
  metadata: {name: ovn-default}
  spec:
    cidrBlock: 10.16.0.0/16
    gateway: 10.16.0.1
    default: true
    provider: ovn
    protocol: IPv4
    gatewayType: distributed
    natOutgoing: false
    private: true
    excludeIps: [10.16.0.1, 10.16.0.2..10.16.0.9]
    acls: [{direction: to-lport, priority: 1001, match: ip4.src == 10.9.0.0/16, action: drop}]
- {apiVersion: kubeovn.io/v1, kind: Subnet, metadata: {name: join}, spec: {cidrBlock: 100.64.0.0/16}}
- {apiVersion: kubeovn.io/v1, kind: Subnet, metadata: {name: red}, spec: {vpc: red, default: true, cidrBlock: 10.0.1.0/24, namespaces: [red], enableDHCP: true, mtu: 1300, enableMulticastSnoop: true}}
- {apiVersion: kubeovn.io/v1, kind: Subnet, metadata: {name: blue}, spec: {vpc: blue, cidrBlock: 10.0.1.0/24}}
- {apiVersion: kubeovn.io/v1, kind: Subnet, metadata: {name: lab}, spec: {vpc: lab, cidrBlock: "10.8.0.0/24,fd00:8::/64", enableIPv6RA: true, private: true, allowSubnets: [10.0.1.0/25], namespaceSelectors: [{matchLabels: {team: lab}}]}}
- {apiVersion: kubeovn.io/v1, kind: Subnet, metadata: {name: batch}, spec: {cidrBlock: 10.17.0.0/24, natOutgoing: true, gatewayType: centralized, gatewayNode: n1}}
- {apiVersion: kubeovn.io/v1, kind: Subnet, metadata: {name: mail}, spec: {cidrBlock: 10.18.0.0/24, namespaces: [mail]}}
- {apiVersion: kubeovn.io/v1, kind: Subnet, metadata: {name: disks}, spec: {vpc: red, provider: disks.red.ovn, cidrBlock: 10.9.0.0/24, gateway: 10.9.0.1}}
- {apiVersion: k8s.cni.cncf.io/v1, kind: NetworkAttachmentDefinition, metadata: {name: disks, namespace: red}, spec: {config: '{"cniVersion": "0.3.0", "type": "kube-ovn", "provider": "disks.red.ovn"}'}}
- {apiVersion: kubeovn.io/v1, kind: ProviderNetwork, metadata: {name: campus}, spec: {defaultInterface: eth1, excludeNodes: [n9], customInterfaces: [{interface: eth2, nodes: [n8]}]}}
- {apiVersion: kubeovn.io/v1, kind: Vlan, metadata: {name: vlan100}, spec: {id: 100, provider: campus}}
- {apiVersion: kubeovn.io/v1, kind: Subnet, metadata: {name: outside}, spec: {cidrBlock: 192.0.2.0/24, gateway: 192.0.2.1, vlan: vlan100, natOutgoing: true}}
- {apiVersion: kubeovn.io/v1, kind: VpcNatGateway, metadata: {name: red}, spec: {vpc: red, subnet: red, lanIp: 10.0.1.254, externalSubnets: [outside], selector: ["kubernetes.io/os: linux"]}}
- {apiVersion: kubeovn.io/v1, kind: VpcNatGateway, metadata: {name: blue}, spec: {vpc: blue, subnet: blue, lanIp: 10.0.1.254, externalSubnets: [outside]}}
- {apiVersion: kubeovn.io/v1, kind: IptablesEIP, metadata: {name: red-out}, spec: {natGwDp: red, v4ip: 192.0.2.20, externalSubnet: outside}}
- {apiVersion: kubeovn.io/v1, kind: IptablesEIP, metadata: {name: blue-in}, spec: {natGwDp: blue}, status: {ip: 192.0.2.21}}
- {apiVersion: kubeovn.io/v1, kind: IptablesEIP, metadata: {name: blue-out}, spec: {natGwDp: blue, v4ip: 192.0.2.22}}
- {apiVersion: kubeovn.io/v1, kind: IptablesSnatRule, metadata: {name: wide}, spec: {eip: red-out, internalCIDR: 10.0.0.0/16}}
- {apiVersion: kubeovn.io/v1, kind: IptablesSnatRule, metadata: {name: narrow}, spec: {eip: blue-out, internalCIDR: 10.0.1.0/28}}
- {apiVersion: kubeovn.io/v1, kind: IptablesFIPRule, metadata: {name: blue-db}, spec: {eip: blue-in, internalIp: 10.0.1.5}}
- {apiVersion: kubeovn.io/v1, kind: IptablesDnatRule, metadata: {name: ssh}, spec: {eip: red-out, externalPort: "22", internalIp: 10.0.1.5, internalPort: "22"}}
- {apiVersion: kubeovn.io/v1, kind: VpcEgressGateway, metadata: {name: out, namespace: mail}, spec: {replicas: 2, externalSubnet: outside, externalIPs: [192.0.2.30], policies: [{snat: true, subnets: [mail]}]}}
- {apiVersion: kubeovn.io/v1, kind: IP, metadata: {name: db-0.red}, spec: {podName: db-0, namespace: red, subnet: red, nodeName: n1, v4IpAddress: 10.0.1.5, macAddress: "0A:00:00:00:00:05", podType: StatefulSet}}
- {apiVersion: kubeovn.io/v1, kind: IP, metadata: {name: web-x.red}, spec: {podName: web-x, namespace: red, subnet: red, nodeName: n1, v4IpAddress: 10.0.1.77}}
- {apiVersion: kubeovn.io/v1, kind: Vip, metadata: {name: shared}, spec: {subnet: ovn-default, v4ip: 10.16.0.50}}
- {apiVersion: kubeovn.io/v1, kind: IPPool, metadata: {name: front}, spec: {subnet: red, ips: ["10.0.1.80..10.0.1.83"]}}
- apiVersion: kubeovn.io/v1
  kind: SecurityGroup
  metadata: {name: web}
  spec:
    allowSameGroupTraffic: true
    ingressRules:
    - {ipVersion: ipv4, policy: allow, priority: 2, protocol: tcp, portRangeMin: 80, portRangeMax: 90, remoteType: address, remoteAddress: 10.0.0.0/8}
    egressRules:
    - {ipVersion: ipv4, policy: drop, priority: 1, protocol: all, remoteType: address, remoteAddress: 10.9.0.0/16}
- {apiVersion: v1, kind: Pod, metadata: {name: db, namespace: blue, labels: {app: db}, annotations: {ovn.kubernetes.io/logical_switch: blue, ovn.kubernetes.io/ip_address: 10.0.1.5}}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web, namespace: red}
  spec:
    template:
      metadata:
        labels: {app: web}
        annotations:
          ovn.kubernetes.io/ip_pool: front
          ovn.kubernetes.io/security_groups: web
          ovn.kubernetes.io/ingress_rate: "2.5"
          ovn.kubernetes.io/dhcp-v4-options: lease_time=60
          k8s.v1.cni.cncf.io/networks: '[{"name": "disks", "interface": "disk0", "mac": "0a:00:00:00:00:09"}]'
          disks.red.ovn.kubernetes.io/ip_pool: 10.9.0.5,10.9.0.6
          disks.red.ovn.kubernetes.io/routes: '[{"dst": "10.10.0.0/16"}]'
- {apiVersion: batch/v1, kind: CronJob, metadata: {name: nightly, namespace: jobs}, spec: {jobTemplate: {spec: {template: {metadata: {labels: {app: nightly}, annotations: {ovn.kubernetes.io/logical_switch: batch, ovn.kubernetes.io/egress_rate: "20", ovn.kubernetes.io/latency: "5"}}}}}}}
- {apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: legacy, namespace: mail}, spec: {template: {metadata: {annotations: {ovn.kubernetes.io/ip_address: 10.18.0.7, ovn.kubernetes.io/mac_address: "00:00:00:00:00:07"}}}}}
- {apiVersion: v1, kind: Pod, metadata: {name: copy-a, namespace: red, labels: {app: copy}, annotations: {k8s.v1.cni.cncf.io/networks: disks}}}
- {apiVersion: v1, kind: Pod, metadata: {name: copy-b, namespace: red, labels: {app: copy}}}
