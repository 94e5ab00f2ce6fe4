rows:
  Gateway/has-it Logical_Router:
    name: gateway/has-it
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/has-it Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/has-it/vpc
    mac: 0a:58:a9:fe:cd:99
    networks:
      - 169.254.205.153/30
      - fdc7:9b1e:5ad2::d98/127
    peer: gateway/has-it/transit
  Gateway/has-it Logical_Router_Port 2:
    in: <Gateway/has-it Logical_Router>
    name: gateway/has-it/transit
    mac: 0a:58:a9:fe:cd:9a
    networks:
      - 169.254.205.154/30
      - fdc7:9b1e:5ad2::d99/127
    peer: gateway/has-it/vpc
  Gateway/has-it Logical_Router_Port 3:
    in: <Gateway/has-it Logical_Router>
    name: gateway/has-it/external
    mac: 0a:58:c0:00:02:64
    networks:
      - 192.0.2.100/24
      - fd02::100/64
    ha_chassis_group: <Gateway/has-it HA_Chassis_Group>
  Gateway/has-it Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/has-it/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/has-it/external
  Gateway/has-it Logical_Router_Static_Route 1:
    in: <Gateway/has-it Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/has-it Logical_Router_Static_Route 2:
    in: <Gateway/has-it Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/has-it Logical_Router_Policy 1:
    in: <Gateway/has-it Logical_Router>
    priority: 1000
    match: inport == "gateway/has-it/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.205.153
  Gateway/has-it Logical_Router_Policy 2:
    in: <Gateway/has-it Logical_Router>
    priority: 1000
    match: inport == "gateway/has-it/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::d98
  Gateway/has-it Logical_Router_Policy 3:
    in: <Gateway/has-it Logical_Router>
    priority: 1001
    match: inport == "gateway/has-it/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/has-it Logical_Router_Policy 4:
    in: <Gateway/has-it Logical_Router>
    priority: 1001
    match: inport == "gateway/has-it/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/has-it HA_Chassis_Group:
    name: gateway/has-it
  Gateway/has-it HA_Chassis:
    in: <Gateway/has-it HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/has-it Port_Group:
    name: <Gateway/has-it Port_Group>
    external_ids:
      gateway: has-it
  Gateway/has-it Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/has-it Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.205.154
  Gateway/has-it Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/has-it Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::d99
  Gateway/has-it Logical_Router_Policy 7:
    in: <Gateway/has-it Logical_Router>
    priority: 1002
    match: inport == "gateway/has-it/external" && ip4.dst == $<Gateway/has-it Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.205.153
  Gateway/has-it Logical_Router_Policy 8:
    in: <Gateway/has-it Logical_Router>
    priority: 902
    match: inport == "gateway/has-it/transit" && ip4.src == $<Gateway/has-it Port_Group>_ip4
    action: allow
  Gateway/has-it Logical_Router_Policy 9:
    in: <Gateway/has-it Logical_Router>
    priority: 1002
    match: inport == "gateway/has-it/external" && ip6.dst == $<Gateway/has-it Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::d98
  Gateway/has-it Logical_Router_Policy 10:
    in: <Gateway/has-it Logical_Router>
    priority: 902
    match: inport == "gateway/has-it/transit" && ip6.src == $<Gateway/has-it Port_Group>_ip6
    action: allow
reports:
  Gateway/has-it:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoActiveNode: No node has claimed this Gateway yet. Expected: n1. See kubectl describe vnode n1"
    Reconciling: "True NoActiveNode: No node has claimed this Gateway yet. Expected: n1. See kubectl describe vnode n1"
    status:
      addresses:
        - 192.0.2.100
        - fd02::100
      standby: 1
      subnets: 0
      nodes:
        - name: n1
          state: Standby
      nodeCounts:
        ready: 1
        total: 1
      link: 870
  Gateway/wants-what-an-ip-has:
    Accepted: "False AddressTaken: Address 192.0.2.100 is held by ips.subnetes.io subnetes-system/gateway-has-it-v4 (gateway has-it). Choose another address, or release this one."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressTaken: Address 192.0.2.100 is held by ips.subnetes.io subnetes-system/gateway-has-it-v4 (gateway has-it). Choose another address, or release this one."
    Stalled: "True AddressTaken: Address 192.0.2.100 is held by ips.subnetes.io subnetes-system/gateway-has-it-v4 (gateway has-it). Choose another address, or release this one."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 2899
  Gateway/wants-a-reserved-address:
    Accepted: "False AddressTaken: Address 192.0.2.120 is held by ips.subnetes.io t/kept. Choose another address, or release this one."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressTaken: Address 192.0.2.120 is held by ips.subnetes.io t/kept. Choose another address, or release this one."
    Stalled: "True AddressTaken: Address 192.0.2.120 is held by ips.subnetes.io t/kept. Choose another address, or release this one."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 4049
  Gateway/younger:
    Accepted: "False AddressTaken: Address 192.0.2.130 is held by gateways.subnetes.io older. Choose another address, or release this one."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressTaken: Address 192.0.2.130 is held by gateways.subnetes.io older. Choose another address, or release this one."
    Stalled: "True AddressTaken: Address 192.0.2.130 is held by gateways.subnetes.io older. Choose another address, or release this one."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 1328
  Gateway/older: unresolved
  Gateway/wants-the-routers:
    Accepted: "False AddressReserved: Address 192.0.2.1 is the router's of Subnet ext. Choose another one."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressReserved: Address 192.0.2.1 is the router's of Subnet ext. Choose another one."
    Stalled: "True AddressReserved: Address 192.0.2.1 is the router's of Subnet ext. Choose another one."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 2300
  Gateway/wants-an-excluded:
    Accepted: "False AddressExcluded: Address 192.0.2.50 is in spec.excludes of Subnet ext. Choose another one."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressExcluded: Address 192.0.2.50 is in spec.excludes of Subnet ext. Choose another one."
    Stalled: "True AddressExcluded: Address 192.0.2.50 is in spec.excludes of Subnet ext. Choose another one."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 3722
  Gateway/wants-one-from-elsewhere:
    Accepted: "False AddressOutOfRange: Address 198.51.100.1 is not in 192.0.2.0/24 or fd02::/64 of Subnet ext. Choose an address in this range, or another Subnet."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressOutOfRange: Address 198.51.100.1 is not in 192.0.2.0/24 or fd02::/64 of Subnet ext. Choose an address in this range, or another Subnet."
    Stalled: "True AddressOutOfRange: Address 198.51.100.1 is not in 192.0.2.0/24 or fd02::/64 of Subnet ext. Choose an address in this range, or another Subnet."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 2092
