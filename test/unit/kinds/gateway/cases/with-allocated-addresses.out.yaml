rows:
  Gateway/out Logical_Router:
    name: gateway/out
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/out Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/out/vpc
    mac: 0a:58:a9:fe:d8:81
    networks:
      - 169.254.216.129/30
      - fdc7:9b1e:5ad2::1880/127
    peer: gateway/out/transit
  Gateway/out Logical_Router_Port 2:
    in: <Gateway/out Logical_Router>
    name: gateway/out/transit
    mac: 0a:58:a9:fe:d8:82
    networks:
      - 169.254.216.130/30
      - fdc7:9b1e:5ad2::1881/127
    peer: gateway/out/vpc
  Gateway/out Logical_Router_Port 3:
    in: <Gateway/out Logical_Router>
    name: gateway/out/external
    mac: 0a:58:c0:00:02:64
    networks:
      - 192.0.2.100/24
      - fd02::2/64
    ha_chassis_group: <Gateway/out HA_Chassis_Group>
  Gateway/out Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/out/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/out/external
  Gateway/out Logical_Router_Static_Route 1:
    in: <Gateway/out Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/out Logical_Router_Static_Route 2:
    in: <Gateway/out Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/out Logical_Router_Policy 1:
    in: <Gateway/out Logical_Router>
    priority: 1000
    match: inport == "gateway/out/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.216.129
  Gateway/out Logical_Router_Policy 2:
    in: <Gateway/out Logical_Router>
    priority: 1000
    match: inport == "gateway/out/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1880
  Gateway/out Logical_Router_Policy 3:
    in: <Gateway/out Logical_Router>
    priority: 1001
    match: inport == "gateway/out/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/out Logical_Router_Policy 4:
    in: <Gateway/out Logical_Router>
    priority: 1001
    match: inport == "gateway/out/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/out HA_Chassis_Group:
    name: gateway/out
  Gateway/out HA_Chassis 1:
    in: <Gateway/out HA_Chassis_Group>
    chassis_name: chassis-n3
    priority: 100
  Gateway/out HA_Chassis 2:
    in: <Gateway/out HA_Chassis_Group>
    chassis_name: chassis-n2
    priority: 99
  Gateway/out Port_Group:
    name: <Gateway/out Port_Group>
    external_ids:
      gateway: out
  Gateway/out Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/out Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.216.130
  Gateway/out Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/out Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1881
  Gateway/out Logical_Router_Policy 7:
    in: <Gateway/out Logical_Router>
    priority: 1002
    match: inport == "gateway/out/external" && ip4.dst == $<Gateway/out Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.216.129
  Gateway/out Logical_Router_Policy 8:
    in: <Gateway/out Logical_Router>
    priority: 902
    match: inport == "gateway/out/transit" && ip4.src == $<Gateway/out Port_Group>_ip4
    action: allow
  Gateway/out Logical_Router_Policy 9:
    in: <Gateway/out Logical_Router>
    priority: 1002
    match: inport == "gateway/out/external" && ip6.dst == $<Gateway/out Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1880
  Gateway/out Logical_Router_Policy 10:
    in: <Gateway/out Logical_Router>
    priority: 902
    match: inport == "gateway/out/transit" && ip6.src == $<Gateway/out Port_Group>_ip6
    action: allow
reports:
  Gateway/out:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Active
    status:
      addresses:
        - 192.0.2.100
        - fd02::2
      activeNode: n3
      standby: 1
      subnets: 0
      nodes:
        - name: n3
          state: Active
        - name: n2
          state: Standby
      nodeCounts:
        ready: 2
        total: 2
      link: 1568
