kind: NetworkConfig
metadata: {name: default}
---
kind: Vpc
metadata: {name: a}
---
kind: ProviderNetwork
metadata: {name: physnet}
spec: {uplinks: [{interface: eth1}]}
---
kind: Subnet
metadata: {name: ext}
spec: {type: External, physical: {providerNetwork: physnet}, cidrs: [192.0.2.0/24, 'fd02::/64'], gateways: [192.0.2.1, 'fd02::1'], excludes: [192.0.2.2-192.0.2.99]}
---
kind: Node
metadata: {name: n1}
status: {conditions: [{type: Ready, status: "True"}]}
---
kind: NodeNetwork
metadata: {name: n1}
status: {chassis: chassis-n1, providerNetworks: [{name: physnet, interface: eth1, bridge: br-x, state: Ready}]}
---
# One of two routers answers. IPv6 goes to the Subnet's gateway, which does not.
kind: Gateway
metadata: {name: some}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.100, 'fd02::100'], nextHops: [192.0.2.2, 192.0.2.3], bfd: Enabled}, placement: {replicas: 1}}
---
kind: IP
metadata: {name: some-4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.100], target: {kind: Gateway, name: some, uid: uid-of-some}}
---
kind: IP
metadata: {name: some-6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::100'], target: {kind: Gateway, name: some, uid: uid-of-some}}
---
kind: Gateway
metadata: {name: none}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.101, 'fd02::101'], bfd: Enabled}, placement: {replicas: 1}}
status: {addresses: [192.0.2.101, 'fd02::101']}
---
kind: IP
metadata: {name: none-4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.101], target: {kind: Gateway, name: none, uid: uid-of-none}}
---
kind: IP
metadata: {name: none-6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::101'], target: {kind: Gateway, name: none, uid: uid-of-none}}
---
# Nobody watches these. A route to a link-local address names its port.
kind: Gateway
metadata: {name: unwatched}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.102, 'fd02::102'], nextHops: [192.0.2.2, 'fe80::1']}, placement: {replicas: 1}}
---
kind: IP
metadata: {name: unwatched-4, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: [192.0.2.102], target: {kind: Gateway, name: unwatched, uid: uid-of-unwatched}}
---
kind: IP
metadata: {name: unwatched-6, namespace: subnetes-system, labels: {subnetes.io/managed-by: controller}}
spec: {subnet: ext, addresses: ['fd02::102'], target: {kind: Gateway, name: unwatched, uid: uid-of-unwatched}}
---
kind: Gateway
metadata: {name: strange}
spec: {vpc: a, external: {subnet: ext, addresses: [192.0.2.103], nextHops: [198.51.100.1]}}
---
facts:
  Database:
    southbound: {connected: true, schema: 20.0.0}
  GatewayPort:
    gateway/some/external: {chassis: chassis-n1}
    gateway/none/external: {chassis: chassis-n1}
    gateway/unwatched/external: {chassis: chassis-n1}
  BFDSession:
    gateway/some/external 192.0.2.2: {up: true}
    gateway/some/external 192.0.2.3: {up: false}
