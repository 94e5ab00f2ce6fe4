apiVersion: v1
kind: List
items:
- {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: general, namespace: metallb-system}, spec: {addresses: [192.0.2.0/28, 192.0.2.100 - 192.0.2.110, "2001:db8::/124"]}}
- apiVersion: metallb.io/v1beta1
  kind: IPAddressPool
  metadata: {name: shop, namespace: metallb-system, labels: {zone: a}}
  spec:
    addresses: [198.51.100.0/24]
    autoAssign: false
    avoidBuggyIPs: true
    serviceAllocation:
      priority: 50
      namespaces: [shop, mail]
      serviceSelectors: [{matchLabels: {public: "true"}}, {matchLabels: {app: web}}]
- {apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: {name: all, namespace: metallb-system}}
- {apiVersion: metallb.io/v1beta2, kind: BGPPeer, metadata: {name: router, namespace: metallb-system}, spec: {myASN: 64500, peerASN: 64501, peerAddress: 192.0.2.254}}
- apiVersion: metallb.io/v1beta2
  kind: BGPPeer
  metadata: {name: rack, namespace: metallb-system}
  spec: {myASN: 64500, peerASN: 64502, peerAddress: 203.0.113.1, peerPort: 179, holdTime: 1m30s, password: hunter2, bfdProfile: fast, ebgpMultiHop: true, nodeSelectors: [{matchLabels: {rack: "1"}}]}
- {apiVersion: metallb.io/v1beta1, kind: BFDProfile, metadata: {name: fast, namespace: metallb-system}, spec: {receiveInterval: 100}}
- {apiVersion: metallb.io/v1beta1, kind: Community, metadata: {name: names, namespace: metallb-system}, spec: {communities: [{name: inside, value: "64500:7"}]}}
- apiVersion: metallb.io/v1beta1
  kind: BGPAdvertisement
  metadata: {name: zone, namespace: metallb-system}
  spec: {ipAddressPoolSelectors: [{matchLabels: {zone: a}}], peers: [rack], communities: [inside, "large:1:2:3"], localPref: 50, aggregationLength: 24}
- {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop, annotations: {metallb.io/address-pool: shop, metallb.io/ip-allocated-from-pool: shop}}, spec: {type: LoadBalancer, ports: [{port: 80}]}}
