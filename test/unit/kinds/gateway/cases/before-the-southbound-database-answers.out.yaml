rows:
  Gateway/was-ready Logical_Router:
    name: gateway/was-ready
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/was-ready Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/was-ready/vpc
    mac: 0a:58:a9:fe:ca:9d
    networks:
      - 169.254.202.157/30
      - fdc7:9b1e:5ad2::a9c/127
    peer: gateway/was-ready/transit
  Gateway/was-ready Logical_Router_Port 2:
    in: <Gateway/was-ready Logical_Router>
    name: gateway/was-ready/transit
    mac: 0a:58:a9:fe:ca:9e
    networks:
      - 169.254.202.158/30
      - fdc7:9b1e:5ad2::a9d/127
    peer: gateway/was-ready/vpc
  Gateway/was-ready Logical_Router_Port 3:
    in: <Gateway/was-ready Logical_Router>
    name: gateway/was-ready/external
    mac: 0a:58:c0:00:02:64
    networks:
      - 192.0.2.100/24
      - fd02::100/64
    ha_chassis_group: <Gateway/was-ready HA_Chassis_Group>
  Gateway/was-ready Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/was-ready/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/was-ready/external
  Gateway/was-ready Logical_Router_Static_Route 1:
    in: <Gateway/was-ready Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/was-ready Logical_Router_Static_Route 2:
    in: <Gateway/was-ready Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/was-ready Logical_Router_Policy 1:
    in: <Gateway/was-ready Logical_Router>
    priority: 1000
    match: inport == "gateway/was-ready/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.202.157
  Gateway/was-ready Logical_Router_Policy 2:
    in: <Gateway/was-ready Logical_Router>
    priority: 1000
    match: inport == "gateway/was-ready/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::a9c
  Gateway/was-ready Logical_Router_Policy 3:
    in: <Gateway/was-ready Logical_Router>
    priority: 1001
    match: inport == "gateway/was-ready/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/was-ready Logical_Router_Policy 4:
    in: <Gateway/was-ready Logical_Router>
    priority: 1001
    match: inport == "gateway/was-ready/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/was-ready HA_Chassis_Group:
    name: gateway/was-ready
  Gateway/was-ready HA_Chassis:
    in: <Gateway/was-ready HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/was-ready Port_Group:
    name: <Gateway/was-ready Port_Group>
    external_ids:
      gateway: was-ready
  Gateway/was-ready Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/was-ready Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.202.158
  Gateway/was-ready Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/was-ready Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::a9d
  Gateway/was-ready Logical_Router_Policy 7:
    in: <Gateway/was-ready Logical_Router>
    priority: 1002
    match: inport == "gateway/was-ready/external" && ip4.dst == $<Gateway/was-ready Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.202.157
  Gateway/was-ready Logical_Router_Policy 8:
    in: <Gateway/was-ready Logical_Router>
    priority: 902
    match: inport == "gateway/was-ready/transit" && ip4.src == $<Gateway/was-ready Port_Group>_ip4
    action: allow
  Gateway/was-ready Logical_Router_Policy 9:
    in: <Gateway/was-ready Logical_Router>
    priority: 1002
    match: inport == "gateway/was-ready/external" && ip6.dst == $<Gateway/was-ready Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::a9c
  Gateway/was-ready Logical_Router_Policy 10:
    in: <Gateway/was-ready Logical_Router>
    priority: 902
    match: inport == "gateway/was-ready/transit" && ip6.src == $<Gateway/was-ready Port_Group>_ip6
    action: allow
reports:
  Gateway/was-ready:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Active
    status:
      addresses:
        - 192.0.2.100
        - fd02::100
      activeNode: n1
      standby: 0
      subnets: 0
      nodes:
        - name: n1
          state: Active
      nodeCounts:
        ready: 1
        total: 1
      link: 679
  Gateway/waits-for-its-addresses: unresolved
  Gateway/finds-no-address:
    Accepted: "False SubnetExhausted: Subnet ext has no free IPv6 address."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False SubnetExhausted: Subnet ext has no free IPv6 address."
    Stalled: "True SubnetExhausted: Subnet ext has no free IPv6 address."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 1531
