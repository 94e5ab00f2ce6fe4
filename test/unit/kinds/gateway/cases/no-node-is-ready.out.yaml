rows:
  Gateway/g Logical_Router:
    name: gateway/g
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/g Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/g/vpc
    mac: 0a:58:a9:fe:f4:29
    networks:
      - 169.254.244.41/30
    peer: gateway/g/transit
  Gateway/g Logical_Router_Port 2:
    in: <Gateway/g Logical_Router>
    name: gateway/g/transit
    mac: 0a:58:a9:fe:f4:2a
    networks:
      - 169.254.244.42/30
    peer: gateway/g/vpc
  Gateway/g Logical_Router_Port 3:
    in: <Gateway/g Logical_Router>
    name: gateway/g/external
    mac: 0a:58:c0:00:02:64
    networks:
      - 192.0.2.100/24
    ha_chassis_group: <Gateway/g HA_Chassis_Group>
  Gateway/g Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/g/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/g/external
  Gateway/g Logical_Router_Static_Route:
    in: <Gateway/g Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/g Logical_Router_Policy 1:
    in: <Gateway/g Logical_Router>
    priority: 1000
    match: inport == "gateway/g/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.244.41
  Gateway/g Logical_Router_Policy 2:
    in: <Gateway/g Logical_Router>
    priority: 1001
    match: inport == "gateway/g/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/g HA_Chassis_Group:
    name: gateway/g
  Gateway/g HA_Chassis 1:
    in: <Gateway/g HA_Chassis_Group>
    chassis_name: chassis-n2
    priority: 100
  Gateway/g HA_Chassis 2:
    in: <Gateway/g HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 99
  Gateway/g Port_Group:
    name: <Gateway/g Port_Group>
    external_ids:
      gateway: g
  Gateway/g Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/g Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.244.42
  Gateway/g Logical_Router_Policy 4:
    in: <Gateway/g Logical_Router>
    priority: 1002
    match: inport == "gateway/g/external" && ip4.dst == $<Gateway/g Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.244.41
  Gateway/g Logical_Router_Policy 5:
    in: <Gateway/g Logical_Router>
    priority: 902
    match: inport == "gateway/g/transit" && ip4.src == $<Gateway/g Port_Group>_ip4
    action: allow
reports:
  Gateway/g:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Active
    status:
      addresses:
        - 192.0.2.100
      activeNode: n2
      standby: 1
      subnets: 0
      nodes:
        - name: n2
          state: Active
        - name: n1
          state: Standby
      nodeCounts:
        ready: 2
        total: 2
      link: 3338
