rows:
  Gateway/edge Logical_Router:
    name: gateway/edge
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/edge Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/edge/vpc
    mac: 0a:58:a9:fe:c7:2d
    networks:
      - 169.254.199.45/30
      - fdc7:9b1e:5ad2::72c/127
    peer: gateway/edge/transit
  Gateway/edge Logical_Router_Port 2:
    in: <Gateway/edge Logical_Router>
    name: gateway/edge/transit
    mac: 0a:58:a9:fe:c7:2e
    networks:
      - 169.254.199.46/30
      - fdc7:9b1e:5ad2::72d/127
    peer: gateway/edge/vpc
  Gateway/edge Logical_Router_Port 3:
    in: <Gateway/edge Logical_Router>
    name: gateway/edge/external
    mac: 0a:58:c0:00:02:64
    networks:
      - 192.0.2.100/24
      - fd02::100/64
    ha_chassis_group: <Gateway/edge HA_Chassis_Group>
  Gateway/edge Logical_Switch_Port:
    in: <Subnet/outside Logical_Switch>
    name: gateway/edge/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/edge/external
  Gateway/edge Logical_Router_Static_Route 1:
    in: <Gateway/edge Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/edge Logical_Router_Static_Route 2:
    in: <Gateway/edge Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/edge Logical_Router_Static_Route 3:
    in: <Gateway/edge Logical_Router>
    ip_prefix: 192.0.2.0/25
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/edge Logical_Router_Static_Route 4:
    in: <Gateway/edge Logical_Router>
    ip_prefix: 192.0.2.128/25
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/edge Logical_Router_Static_Route 5:
    in: <Gateway/edge Logical_Router>
    ip_prefix: fd02::/65
    nexthop: fd02::1
    policy: dst-ip
  Gateway/edge Logical_Router_Static_Route 6:
    in: <Gateway/edge Logical_Router>
    ip_prefix: fd02::8000:0:0:0/65
    nexthop: fd02::1
    policy: dst-ip
  Gateway/edge Logical_Router_Policy 1:
    in: <Gateway/edge Logical_Router>
    priority: 1000
    match: inport == "gateway/edge/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.199.45
  Gateway/edge Logical_Router_Policy 2:
    in: <Gateway/edge Logical_Router>
    priority: 1000
    match: inport == "gateway/edge/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::72c
  Gateway/edge Logical_Router_Policy 3:
    in: <Gateway/edge Logical_Router>
    priority: 1001
    match: inport == "gateway/edge/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/edge Logical_Router_Policy 4:
    in: <Gateway/edge Logical_Router>
    priority: 1001
    match: inport == "gateway/edge/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/edge HA_Chassis_Group:
    name: gateway/edge
  Gateway/edge Port_Group:
    name: <Gateway/edge Port_Group>
    external_ids:
      gateway: edge
  Gateway/edge Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/edge Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.199.46
  Gateway/edge Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/edge Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::72d
  Gateway/edge Logical_Router_Policy 7:
    in: <Gateway/edge Logical_Router>
    priority: 1002
    match: inport == "gateway/edge/external" && ip4.dst == $<Gateway/edge Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.199.45
  Gateway/edge Logical_Router_Policy 8:
    in: <Gateway/edge Logical_Router>
    priority: 902
    match: inport == "gateway/edge/transit" && ip4.src == $<Gateway/edge Port_Group>_ip4
    action: allow
  Gateway/edge Logical_Router_Policy 9:
    in: <Gateway/edge Logical_Router>
    priority: 1002
    match: inport == "gateway/edge/external" && ip6.dst == $<Gateway/edge Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::72c
  Gateway/edge Logical_Router_Policy 10:
    in: <Gateway/edge Logical_Router>
    priority: 902
    match: inport == "gateway/edge/transit" && ip6.src == $<Gateway/edge Port_Group>_ip6
    action: allow
reports:
  Gateway/edge:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoEligibleNode: No node matches placement.nodeSelector. Label nodes, or change the selector: kubectl get nodes --show-labels"
    Stalled: "True NoEligibleNode: No node matches placement.nodeSelector. Label nodes, or change the selector: kubectl get nodes --show-labels"
    status:
      addresses:
        - 192.0.2.100
        - fd02::100
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 459
  Gateway/watchful:
    Accepted: "False NotOnRoutedNetwork: Subnet outside is routed, so the node chooses the routers. Remove external.bfd. A BGPPeer has learn and bfd."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False NotOnRoutedNetwork: Subnet outside is routed, so the node chooses the routers. Remove external.bfd. A BGPPeer has learn and bfd."
    Stalled: "True NotOnRoutedNetwork: Subnet outside is routed, so the node chooses the routers. Remove external.bfd. A BGPPeer has learn and bfd."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 2970
