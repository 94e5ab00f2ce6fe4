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
- {apiVersion: v1, kind: Service, metadata: {name: web, namespace: shop, annotations: {metallb.io/address-pool: shop, metallb.io/ip-allocated-from-pool: shop}}, spec: {type: LoadBalancer, ports: [{port: 80}]}}
