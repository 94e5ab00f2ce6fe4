rows:
  Gateway/all Logical_Router:
    name: gateway/all
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/all Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/all/vpc
    mac: 0a:58:a9:fe:fb:d5
    networks:
      - 169.254.251.213/30
      - fdc7:9b1e:5ad2::3bd4/127
    peer: gateway/all/transit
  Gateway/all Logical_Router_Port 2:
    in: <Gateway/all Logical_Router>
    name: gateway/all/transit
    mac: 0a:58:a9:fe:fb:d6
    networks:
      - 169.254.251.214/30
      - fdc7:9b1e:5ad2::3bd5/127
    peer: gateway/all/vpc
  Gateway/all Logical_Router_Port 3:
    in: <Gateway/all Logical_Router>
    name: gateway/all/external
    mac: 0a:58:c0:00:02:64
    networks:
      - 192.0.2.100/24
      - fd02::100/64
    ha_chassis_group: <Gateway/all HA_Chassis_Group>
  Gateway/all Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/all/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/all/external
  Gateway/all Logical_Router_Static_Route 1:
    in: <Gateway/all Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/all Logical_Router_Static_Route 2:
    in: <Gateway/all Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/all Logical_Router_Policy 1:
    in: <Gateway/all Logical_Router>
    priority: 1000
    match: inport == "gateway/all/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.251.213
  Gateway/all Logical_Router_Policy 2:
    in: <Gateway/all Logical_Router>
    priority: 1000
    match: inport == "gateway/all/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::3bd4
  Gateway/all Logical_Router_Policy 3:
    in: <Gateway/all Logical_Router>
    priority: 1001
    match: inport == "gateway/all/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/all Logical_Router_Policy 4:
    in: <Gateway/all Logical_Router>
    priority: 1001
    match: inport == "gateway/all/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/all HA_Chassis_Group:
    name: gateway/all
  Gateway/all HA_Chassis:
    in: <Gateway/all HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/all Port_Group:
    name: <Gateway/all Port_Group>
    external_ids:
      gateway: all
  Gateway/all Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/all Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.251.214
  Gateway/all Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/all Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::3bd5
  Gateway/all Logical_Router_Policy 7:
    in: <Gateway/all Logical_Router>
    priority: 1002
    match: inport == "gateway/all/external" && ip4.dst == $<Gateway/all Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.251.213
  Gateway/all Logical_Router_Policy 8:
    in: <Gateway/all Logical_Router>
    priority: 902
    match: inport == "gateway/all/transit" && ip4.src == $<Gateway/all Port_Group>_ip4
    action: allow
  Gateway/all Logical_Router_Policy 9:
    in: <Gateway/all Logical_Router>
    priority: 1002
    match: inport == "gateway/all/external" && ip6.dst == $<Gateway/all Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::3bd4
  Gateway/all Logical_Router_Policy 10:
    in: <Gateway/all Logical_Router>
    priority: 902
    match: inport == "gateway/all/transit" && ip6.src == $<Gateway/all Port_Group>_ip6
    action: allow
  Gateway/selects-nobody Logical_Router:
    name: gateway/selects-nobody
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/selects-nobody Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/selects-nobody/vpc
    mac: 0a:58:a9:fe:e7:05
    networks:
      - 169.254.231.5/30
      - fdc7:9b1e:5ad2::2704/127
    peer: gateway/selects-nobody/transit
  Gateway/selects-nobody Logical_Router_Port 2:
    in: <Gateway/selects-nobody Logical_Router>
    name: gateway/selects-nobody/transit
    mac: 0a:58:a9:fe:e7:06
    networks:
      - 169.254.231.6/30
      - fdc7:9b1e:5ad2::2705/127
    peer: gateway/selects-nobody/vpc
  Gateway/selects-nobody Logical_Router_Port 3:
    in: <Gateway/selects-nobody Logical_Router>
    name: gateway/selects-nobody/external
    mac: 0a:58:c0:00:02:65
    networks:
      - 192.0.2.101/24
      - fd02::101/64
    ha_chassis_group: <Gateway/selects-nobody HA_Chassis_Group>
  Gateway/selects-nobody Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/selects-nobody/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/selects-nobody/external
  Gateway/selects-nobody Logical_Router_Static_Route 1:
    in: <Gateway/selects-nobody Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/selects-nobody Logical_Router_Static_Route 2:
    in: <Gateway/selects-nobody Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/selects-nobody Logical_Router_Policy 1:
    in: <Gateway/selects-nobody Logical_Router>
    priority: 1000
    match: inport == "gateway/selects-nobody/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.231.5
  Gateway/selects-nobody Logical_Router_Policy 2:
    in: <Gateway/selects-nobody Logical_Router>
    priority: 1000
    match: inport == "gateway/selects-nobody/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::2704
  Gateway/selects-nobody Logical_Router_Policy 3:
    in: <Gateway/selects-nobody Logical_Router>
    priority: 1001
    match: inport == "gateway/selects-nobody/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/selects-nobody Logical_Router_Policy 4:
    in: <Gateway/selects-nobody Logical_Router>
    priority: 1001
    match: inport == "gateway/selects-nobody/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/selects-nobody HA_Chassis_Group:
    name: gateway/selects-nobody
  Gateway/selects-nobody Port_Group:
    name: <Gateway/selects-nobody Port_Group>
    external_ids:
      gateway: selects-nobody
  Gateway/selects-nobody Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/selects-nobody Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.231.6
  Gateway/selects-nobody Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/selects-nobody Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::2705
  Gateway/selects-nobody Logical_Router_Policy 7:
    in: <Gateway/selects-nobody Logical_Router>
    priority: 1002
    match: inport == "gateway/selects-nobody/external" && ip4.dst == $<Gateway/selects-nobody Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.231.5
  Gateway/selects-nobody Logical_Router_Policy 8:
    in: <Gateway/selects-nobody Logical_Router>
    priority: 902
    match: inport == "gateway/selects-nobody/transit" && ip4.src == $<Gateway/selects-nobody Port_Group>_ip4
    action: allow
  Gateway/selects-nobody Logical_Router_Policy 9:
    in: <Gateway/selects-nobody Logical_Router>
    priority: 1002
    match: inport == "gateway/selects-nobody/external" && ip6.dst == $<Gateway/selects-nobody Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::2704
  Gateway/selects-nobody Logical_Router_Policy 10:
    in: <Gateway/selects-nobody Logical_Router>
    priority: 902
    match: inport == "gateway/selects-nobody/transit" && ip6.src == $<Gateway/selects-nobody Port_Group>_ip6
    action: allow
  Gateway/denied Logical_Router:
    name: gateway/denied
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/denied Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/denied/vpc
    mac: 0a:58:a9:fe:cb:59
    networks:
      - 169.254.203.89/30
      - fdc7:9b1e:5ad2::b58/127
    peer: gateway/denied/transit
  Gateway/denied Logical_Router_Port 2:
    in: <Gateway/denied Logical_Router>
    name: gateway/denied/transit
    mac: 0a:58:a9:fe:cb:5a
    networks:
      - 169.254.203.90/30
      - fdc7:9b1e:5ad2::b59/127
    peer: gateway/denied/vpc
  Gateway/denied Logical_Router_Port 3:
    in: <Gateway/denied Logical_Router>
    name: gateway/denied/external
    mac: 0a:58:c0:00:02:66
    networks:
      - 192.0.2.102/24
      - fd02::102/64
    ha_chassis_group: <Gateway/denied HA_Chassis_Group>
  Gateway/denied Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/denied/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/denied/external
  Gateway/denied Logical_Router_Static_Route 1:
    in: <Gateway/denied Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/denied Logical_Router_Static_Route 2:
    in: <Gateway/denied Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/denied Logical_Router_Policy 1:
    in: <Gateway/denied Logical_Router>
    priority: 1000
    match: inport == "gateway/denied/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.203.89
  Gateway/denied Logical_Router_Policy 2:
    in: <Gateway/denied Logical_Router>
    priority: 1000
    match: inport == "gateway/denied/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::b58
  Gateway/denied Logical_Router_Policy 3:
    in: <Gateway/denied Logical_Router>
    priority: 1001
    match: inport == "gateway/denied/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/denied Logical_Router_Policy 4:
    in: <Gateway/denied Logical_Router>
    priority: 1001
    match: inport == "gateway/denied/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/denied HA_Chassis_Group:
    name: gateway/denied
  Gateway/denied Port_Group:
    name: <Gateway/denied Port_Group>
    external_ids:
      gateway: denied
  Gateway/denied Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/denied Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.203.90
  Gateway/denied Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/denied Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::b59
  Gateway/denied Logical_Router_Policy 7:
    in: <Gateway/denied Logical_Router>
    priority: 1002
    match: inport == "gateway/denied/external" && ip4.dst == $<Gateway/denied Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.203.89
  Gateway/denied Logical_Router_Policy 8:
    in: <Gateway/denied Logical_Router>
    priority: 902
    match: inport == "gateway/denied/transit" && ip4.src == $<Gateway/denied Port_Group>_ip4
    action: allow
  Gateway/denied Logical_Router_Policy 9:
    in: <Gateway/denied Logical_Router>
    priority: 1002
    match: inport == "gateway/denied/external" && ip6.dst == $<Gateway/denied Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::b58
  Gateway/denied Logical_Router_Policy 10:
    in: <Gateway/denied Logical_Router>
    priority: 902
    match: inport == "gateway/denied/transit" && ip6.src == $<Gateway/denied Port_Group>_ip6
    action: allow
  Gateway/dead Logical_Router:
    name: gateway/dead
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/dead Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/dead/vpc
    mac: 0a:58:a9:fe:e2:8d
    networks:
      - 169.254.226.141/30
      - fdc7:9b1e:5ad2::228c/127
    peer: gateway/dead/transit
  Gateway/dead Logical_Router_Port 2:
    in: <Gateway/dead Logical_Router>
    name: gateway/dead/transit
    mac: 0a:58:a9:fe:e2:8e
    networks:
      - 169.254.226.142/30
      - fdc7:9b1e:5ad2::228d/127
    peer: gateway/dead/vpc
  Gateway/dead Logical_Router_Port 3:
    in: <Gateway/dead Logical_Router>
    name: gateway/dead/external
    mac: 0a:58:c0:00:02:67
    networks:
      - 192.0.2.103/24
      - fd02::103/64
    ha_chassis_group: <Gateway/dead HA_Chassis_Group>
  Gateway/dead Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/dead/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/dead/external
  Gateway/dead Logical_Router_Static_Route 1:
    in: <Gateway/dead Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/dead Logical_Router_Static_Route 2:
    in: <Gateway/dead Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/dead Logical_Router_Policy 1:
    in: <Gateway/dead Logical_Router>
    priority: 1000
    match: inport == "gateway/dead/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.226.141
  Gateway/dead Logical_Router_Policy 2:
    in: <Gateway/dead Logical_Router>
    priority: 1000
    match: inport == "gateway/dead/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::228c
  Gateway/dead Logical_Router_Policy 3:
    in: <Gateway/dead Logical_Router>
    priority: 1001
    match: inport == "gateway/dead/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/dead Logical_Router_Policy 4:
    in: <Gateway/dead Logical_Router>
    priority: 1001
    match: inport == "gateway/dead/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/dead HA_Chassis_Group:
    name: gateway/dead
  Gateway/dead Port_Group:
    name: <Gateway/dead Port_Group>
    external_ids:
      gateway: dead
  Gateway/dead Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/dead Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.226.142
  Gateway/dead Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/dead Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::228d
  Gateway/dead Logical_Router_Policy 7:
    in: <Gateway/dead Logical_Router>
    priority: 1002
    match: inport == "gateway/dead/external" && ip4.dst == $<Gateway/dead Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.226.141
  Gateway/dead Logical_Router_Policy 8:
    in: <Gateway/dead Logical_Router>
    priority: 902
    match: inport == "gateway/dead/transit" && ip4.src == $<Gateway/dead Port_Group>_ip4
    action: allow
  Gateway/dead Logical_Router_Policy 9:
    in: <Gateway/dead Logical_Router>
    priority: 1002
    match: inport == "gateway/dead/external" && ip6.dst == $<Gateway/dead Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::228c
  Gateway/dead Logical_Router_Policy 10:
    in: <Gateway/dead Logical_Router>
    priority: 902
    match: inport == "gateway/dead/transit" && ip6.src == $<Gateway/dead Port_Group>_ip6
    action: allow
  Gateway/without-uplink Logical_Router:
    name: gateway/without-uplink
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/without-uplink Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/without-uplink/vpc
    mac: 0a:58:a9:fe:ca:31
    networks:
      - 169.254.202.49/30
      - fdc7:9b1e:5ad2::a30/127
    peer: gateway/without-uplink/transit
  Gateway/without-uplink Logical_Router_Port 2:
    in: <Gateway/without-uplink Logical_Router>
    name: gateway/without-uplink/transit
    mac: 0a:58:a9:fe:ca:32
    networks:
      - 169.254.202.50/30
      - fdc7:9b1e:5ad2::a31/127
    peer: gateway/without-uplink/vpc
  Gateway/without-uplink Logical_Router_Port 3:
    in: <Gateway/without-uplink Logical_Router>
    name: gateway/without-uplink/external
    mac: 0a:58:c0:00:02:68
    networks:
      - 192.0.2.104/24
      - fd02::104/64
    ha_chassis_group: <Gateway/without-uplink HA_Chassis_Group>
  Gateway/without-uplink Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/without-uplink/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/without-uplink/external
  Gateway/without-uplink Logical_Router_Static_Route 1:
    in: <Gateway/without-uplink Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/without-uplink Logical_Router_Static_Route 2:
    in: <Gateway/without-uplink Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/without-uplink Logical_Router_Policy 1:
    in: <Gateway/without-uplink Logical_Router>
    priority: 1000
    match: inport == "gateway/without-uplink/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.202.49
  Gateway/without-uplink Logical_Router_Policy 2:
    in: <Gateway/without-uplink Logical_Router>
    priority: 1000
    match: inport == "gateway/without-uplink/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::a30
  Gateway/without-uplink Logical_Router_Policy 3:
    in: <Gateway/without-uplink Logical_Router>
    priority: 1001
    match: inport == "gateway/without-uplink/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/without-uplink Logical_Router_Policy 4:
    in: <Gateway/without-uplink Logical_Router>
    priority: 1001
    match: inport == "gateway/without-uplink/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/without-uplink HA_Chassis_Group:
    name: gateway/without-uplink
  Gateway/without-uplink Port_Group:
    name: <Gateway/without-uplink Port_Group>
    external_ids:
      gateway: without-uplink
  Gateway/without-uplink Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/without-uplink Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.202.50
  Gateway/without-uplink Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/without-uplink Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::a31
  Gateway/without-uplink Logical_Router_Policy 7:
    in: <Gateway/without-uplink Logical_Router>
    priority: 1002
    match: inport == "gateway/without-uplink/external" && ip4.dst == $<Gateway/without-uplink Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.202.49
  Gateway/without-uplink Logical_Router_Policy 8:
    in: <Gateway/without-uplink Logical_Router>
    priority: 902
    match: inport == "gateway/without-uplink/transit" && ip4.src == $<Gateway/without-uplink Port_Group>_ip4
    action: allow
  Gateway/without-uplink Logical_Router_Policy 9:
    in: <Gateway/without-uplink Logical_Router>
    priority: 1002
    match: inport == "gateway/without-uplink/external" && ip6.dst == $<Gateway/without-uplink Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::a30
  Gateway/without-uplink Logical_Router_Policy 10:
    in: <Gateway/without-uplink Logical_Router>
    priority: 902
    match: inport == "gateway/without-uplink/transit" && ip6.src == $<Gateway/without-uplink Port_Group>_ip6
    action: allow
  Gateway/without-agent Logical_Router:
    name: gateway/without-agent
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/without-agent Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/without-agent/vpc
    mac: 0a:58:a9:fe:e7:59
    networks:
      - 169.254.231.89/30
      - fdc7:9b1e:5ad2::2758/127
    peer: gateway/without-agent/transit
  Gateway/without-agent Logical_Router_Port 2:
    in: <Gateway/without-agent Logical_Router>
    name: gateway/without-agent/transit
    mac: 0a:58:a9:fe:e7:5a
    networks:
      - 169.254.231.90/30
      - fdc7:9b1e:5ad2::2759/127
    peer: gateway/without-agent/vpc
  Gateway/without-agent Logical_Router_Port 3:
    in: <Gateway/without-agent Logical_Router>
    name: gateway/without-agent/external
    mac: 0a:58:c0:00:02:69
    networks:
      - 192.0.2.105/24
      - fd02::105/64
    ha_chassis_group: <Gateway/without-agent HA_Chassis_Group>
  Gateway/without-agent Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/without-agent/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/without-agent/external
  Gateway/without-agent Logical_Router_Static_Route 1:
    in: <Gateway/without-agent Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/without-agent Logical_Router_Static_Route 2:
    in: <Gateway/without-agent Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/without-agent Logical_Router_Policy 1:
    in: <Gateway/without-agent Logical_Router>
    priority: 1000
    match: inport == "gateway/without-agent/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.231.89
  Gateway/without-agent Logical_Router_Policy 2:
    in: <Gateway/without-agent Logical_Router>
    priority: 1000
    match: inport == "gateway/without-agent/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::2758
  Gateway/without-agent Logical_Router_Policy 3:
    in: <Gateway/without-agent Logical_Router>
    priority: 1001
    match: inport == "gateway/without-agent/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/without-agent Logical_Router_Policy 4:
    in: <Gateway/without-agent Logical_Router>
    priority: 1001
    match: inport == "gateway/without-agent/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/without-agent HA_Chassis_Group:
    name: gateway/without-agent
  Gateway/without-agent Port_Group:
    name: <Gateway/without-agent Port_Group>
    external_ids:
      gateway: without-agent
  Gateway/without-agent Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/without-agent Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.231.90
  Gateway/without-agent Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/without-agent Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::2759
  Gateway/without-agent Logical_Router_Policy 7:
    in: <Gateway/without-agent Logical_Router>
    priority: 1002
    match: inport == "gateway/without-agent/external" && ip4.dst == $<Gateway/without-agent Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.231.89
  Gateway/without-agent Logical_Router_Policy 8:
    in: <Gateway/without-agent Logical_Router>
    priority: 902
    match: inport == "gateway/without-agent/transit" && ip4.src == $<Gateway/without-agent Port_Group>_ip4
    action: allow
  Gateway/without-agent Logical_Router_Policy 9:
    in: <Gateway/without-agent Logical_Router>
    priority: 1002
    match: inport == "gateway/without-agent/external" && ip6.dst == $<Gateway/without-agent Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::2758
  Gateway/without-agent Logical_Router_Policy 10:
    in: <Gateway/without-agent Logical_Router>
    priority: 902
    match: inport == "gateway/without-agent/transit" && ip6.src == $<Gateway/without-agent Port_Group>_ip6
    action: allow
  Gateway/nobody-has-claimed-it Logical_Router:
    name: gateway/nobody-has-claimed-it
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/nobody-has-claimed-it Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/nobody-has-claimed-it/vpc
    mac: 0a:58:a9:fe:de:99
    networks:
      - 169.254.222.153/30
      - fdc7:9b1e:5ad2::1e98/127
    peer: gateway/nobody-has-claimed-it/transit
  Gateway/nobody-has-claimed-it Logical_Router_Port 2:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    name: gateway/nobody-has-claimed-it/transit
    mac: 0a:58:a9:fe:de:9a
    networks:
      - 169.254.222.154/30
      - fdc7:9b1e:5ad2::1e99/127
    peer: gateway/nobody-has-claimed-it/vpc
  Gateway/nobody-has-claimed-it Logical_Router_Port 3:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    name: gateway/nobody-has-claimed-it/external
    mac: 0a:58:c0:00:02:6a
    networks:
      - 192.0.2.106/24
      - fd02::106/64
    ha_chassis_group: <Gateway/nobody-has-claimed-it HA_Chassis_Group>
  Gateway/nobody-has-claimed-it Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/nobody-has-claimed-it/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/nobody-has-claimed-it/external
  Gateway/nobody-has-claimed-it Logical_Router_Static_Route 1:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/nobody-has-claimed-it Logical_Router_Static_Route 2:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/nobody-has-claimed-it Logical_Router_Policy 1:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    priority: 1000
    match: inport == "gateway/nobody-has-claimed-it/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.222.153
  Gateway/nobody-has-claimed-it Logical_Router_Policy 2:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    priority: 1000
    match: inport == "gateway/nobody-has-claimed-it/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1e98
  Gateway/nobody-has-claimed-it Logical_Router_Policy 3:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    priority: 1001
    match: inport == "gateway/nobody-has-claimed-it/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/nobody-has-claimed-it Logical_Router_Policy 4:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    priority: 1001
    match: inport == "gateway/nobody-has-claimed-it/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/nobody-has-claimed-it HA_Chassis_Group:
    name: gateway/nobody-has-claimed-it
  Gateway/nobody-has-claimed-it HA_Chassis:
    in: <Gateway/nobody-has-claimed-it HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/nobody-has-claimed-it Port_Group:
    name: <Gateway/nobody-has-claimed-it Port_Group>
    external_ids:
      gateway: nobody-has-claimed-it
  Gateway/nobody-has-claimed-it Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/nobody-has-claimed-it Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.222.154
  Gateway/nobody-has-claimed-it Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/nobody-has-claimed-it Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1e99
  Gateway/nobody-has-claimed-it Logical_Router_Policy 7:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    priority: 1002
    match: inport == "gateway/nobody-has-claimed-it/external" && ip4.dst == $<Gateway/nobody-has-claimed-it Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.222.153
  Gateway/nobody-has-claimed-it Logical_Router_Policy 8:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    priority: 902
    match: inport == "gateway/nobody-has-claimed-it/transit" && ip4.src == $<Gateway/nobody-has-claimed-it Port_Group>_ip4
    action: allow
  Gateway/nobody-has-claimed-it Logical_Router_Policy 9:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    priority: 1002
    match: inport == "gateway/nobody-has-claimed-it/external" && ip6.dst == $<Gateway/nobody-has-claimed-it Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1e98
  Gateway/nobody-has-claimed-it Logical_Router_Policy 10:
    in: <Gateway/nobody-has-claimed-it Logical_Router>
    priority: 902
    match: inport == "gateway/nobody-has-claimed-it/transit" && ip6.src == $<Gateway/nobody-has-claimed-it Port_Group>_ip6
    action: allow
  Gateway/claimed-by-the-dead Logical_Router:
    name: gateway/claimed-by-the-dead
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/claimed-by-the-dead Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/claimed-by-the-dead/vpc
    mac: 0a:58:a9:fe:dd:cd
    networks:
      - 169.254.221.205/30
      - fdc7:9b1e:5ad2::1dcc/127
    peer: gateway/claimed-by-the-dead/transit
  Gateway/claimed-by-the-dead Logical_Router_Port 2:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    name: gateway/claimed-by-the-dead/transit
    mac: 0a:58:a9:fe:dd:ce
    networks:
      - 169.254.221.206/30
      - fdc7:9b1e:5ad2::1dcd/127
    peer: gateway/claimed-by-the-dead/vpc
  Gateway/claimed-by-the-dead Logical_Router_Port 3:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    name: gateway/claimed-by-the-dead/external
    mac: 0a:58:c0:00:02:6b
    networks:
      - 192.0.2.107/24
      - fd02::107/64
    ha_chassis_group: <Gateway/claimed-by-the-dead HA_Chassis_Group>
  Gateway/claimed-by-the-dead Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/claimed-by-the-dead/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/claimed-by-the-dead/external
  Gateway/claimed-by-the-dead Logical_Router_Static_Route 1:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/claimed-by-the-dead Logical_Router_Static_Route 2:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/claimed-by-the-dead Logical_Router_Policy 1:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    priority: 1000
    match: inport == "gateway/claimed-by-the-dead/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.221.205
  Gateway/claimed-by-the-dead Logical_Router_Policy 2:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    priority: 1000
    match: inport == "gateway/claimed-by-the-dead/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1dcc
  Gateway/claimed-by-the-dead Logical_Router_Policy 3:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    priority: 1001
    match: inport == "gateway/claimed-by-the-dead/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/claimed-by-the-dead Logical_Router_Policy 4:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    priority: 1001
    match: inport == "gateway/claimed-by-the-dead/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/claimed-by-the-dead HA_Chassis_Group:
    name: gateway/claimed-by-the-dead
  Gateway/claimed-by-the-dead HA_Chassis:
    in: <Gateway/claimed-by-the-dead HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/claimed-by-the-dead Port_Group:
    name: <Gateway/claimed-by-the-dead Port_Group>
    external_ids:
      gateway: claimed-by-the-dead
  Gateway/claimed-by-the-dead Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/claimed-by-the-dead Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.221.206
  Gateway/claimed-by-the-dead Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/claimed-by-the-dead Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1dcd
  Gateway/claimed-by-the-dead Logical_Router_Policy 7:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    priority: 1002
    match: inport == "gateway/claimed-by-the-dead/external" && ip4.dst == $<Gateway/claimed-by-the-dead Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.221.205
  Gateway/claimed-by-the-dead Logical_Router_Policy 8:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    priority: 902
    match: inport == "gateway/claimed-by-the-dead/transit" && ip4.src == $<Gateway/claimed-by-the-dead Port_Group>_ip4
    action: allow
  Gateway/claimed-by-the-dead Logical_Router_Policy 9:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    priority: 1002
    match: inport == "gateway/claimed-by-the-dead/external" && ip6.dst == $<Gateway/claimed-by-the-dead Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1dcc
  Gateway/claimed-by-the-dead Logical_Router_Policy 10:
    in: <Gateway/claimed-by-the-dead Logical_Router>
    priority: 902
    match: inport == "gateway/claimed-by-the-dead/transit" && ip6.src == $<Gateway/claimed-by-the-dead Port_Group>_ip6
    action: allow
  Gateway/claimed-by-one-that-leaves Logical_Router:
    name: gateway/claimed-by-one-that-leaves
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/claimed-by-one-that-leaves Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/claimed-by-one-that-leaves/vpc
    mac: 0a:58:a9:fe:f4:95
    networks:
      - 169.254.244.149/30
      - fdc7:9b1e:5ad2::3494/127
    peer: gateway/claimed-by-one-that-leaves/transit
  Gateway/claimed-by-one-that-leaves Logical_Router_Port 2:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    name: gateway/claimed-by-one-that-leaves/transit
    mac: 0a:58:a9:fe:f4:96
    networks:
      - 169.254.244.150/30
      - fdc7:9b1e:5ad2::3495/127
    peer: gateway/claimed-by-one-that-leaves/vpc
  Gateway/claimed-by-one-that-leaves Logical_Router_Port 3:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    name: gateway/claimed-by-one-that-leaves/external
    mac: 0a:58:c0:00:02:6c
    networks:
      - 192.0.2.108/24
      - fd02::108/64
    ha_chassis_group: <Gateway/claimed-by-one-that-leaves HA_Chassis_Group>
  Gateway/claimed-by-one-that-leaves Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/claimed-by-one-that-leaves/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/claimed-by-one-that-leaves/external
  Gateway/claimed-by-one-that-leaves Logical_Router_Static_Route 1:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/claimed-by-one-that-leaves Logical_Router_Static_Route 2:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/claimed-by-one-that-leaves Logical_Router_Policy 1:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    priority: 1000
    match: inport == "gateway/claimed-by-one-that-leaves/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.244.149
  Gateway/claimed-by-one-that-leaves Logical_Router_Policy 2:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    priority: 1000
    match: inport == "gateway/claimed-by-one-that-leaves/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::3494
  Gateway/claimed-by-one-that-leaves Logical_Router_Policy 3:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    priority: 1001
    match: inport == "gateway/claimed-by-one-that-leaves/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/claimed-by-one-that-leaves Logical_Router_Policy 4:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    priority: 1001
    match: inport == "gateway/claimed-by-one-that-leaves/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/claimed-by-one-that-leaves HA_Chassis_Group:
    name: gateway/claimed-by-one-that-leaves
  Gateway/claimed-by-one-that-leaves HA_Chassis:
    in: <Gateway/claimed-by-one-that-leaves HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/claimed-by-one-that-leaves Port_Group:
    name: <Gateway/claimed-by-one-that-leaves Port_Group>
    external_ids:
      gateway: claimed-by-one-that-leaves
  Gateway/claimed-by-one-that-leaves Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/claimed-by-one-that-leaves Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.244.150
  Gateway/claimed-by-one-that-leaves Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/claimed-by-one-that-leaves Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::3495
  Gateway/claimed-by-one-that-leaves Logical_Router_Policy 7:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    priority: 1002
    match: inport == "gateway/claimed-by-one-that-leaves/external" && ip4.dst == $<Gateway/claimed-by-one-that-leaves Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.244.149
  Gateway/claimed-by-one-that-leaves Logical_Router_Policy 8:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    priority: 902
    match: inport == "gateway/claimed-by-one-that-leaves/transit" && ip4.src == $<Gateway/claimed-by-one-that-leaves Port_Group>_ip4
    action: allow
  Gateway/claimed-by-one-that-leaves Logical_Router_Policy 9:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    priority: 1002
    match: inport == "gateway/claimed-by-one-that-leaves/external" && ip6.dst == $<Gateway/claimed-by-one-that-leaves Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::3494
  Gateway/claimed-by-one-that-leaves Logical_Router_Policy 10:
    in: <Gateway/claimed-by-one-that-leaves Logical_Router>
    priority: 902
    match: inport == "gateway/claimed-by-one-that-leaves/transit" && ip6.src == $<Gateway/claimed-by-one-that-leaves Port_Group>_ip6
    action: allow
reports:
  Gateway/all:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True ReducedRedundancy: Only 1 of 3 nodes can carry it. dead: The Node is not ready. denied: Its NodeNetwork says gateway: Denied. without-agent: It has no NodeNetwork: the Subnetes agent has not run there. …"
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
        - name: dead
          state: Down
          reason: The Node is not ready.
        - name: denied
          state: Down
          reason: "Its NodeNetwork says gateway: Denied."
        - name: without-agent
          state: Down
          reason: "It has no NodeNetwork: the Subnetes agent has not run there."
        - name: without-card
          state: Down
          reason: ProviderNetwork physnet is InterfaceNotFound.
        - name: without-uplink
          state: Down
          reason: ProviderNetwork physnet is not on this node.
      nodeCounts:
        ready: 1
        total: 6
      link: 3829
  Gateway/selects-nobody:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoEligibleNode: No node matches placement.nodeSelector. Label nodes, or change the selector: kubectl get nodes --show-labels"
    Stalled: "True NoEligibleNode: No node matches placement.nodeSelector. Label nodes, or change the selector: kubectl get nodes --show-labels"
    status:
      addresses:
        - 192.0.2.101
        - fd02::101
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 2497
  Gateway/denied:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoEligibleNode: No selected node can carry this Gateway. denied: Its NodeNetwork says gateway: Denied. See kubectl describe vprov physnet"
    Stalled: "True NoEligibleNode: No selected node can carry this Gateway. denied: Its NodeNetwork says gateway: Denied. See kubectl describe vprov physnet"
    status:
      addresses:
        - 192.0.2.102
        - fd02::102
      standby: 0
      subnets: 0
      nodes:
        - name: denied
          state: Down
          reason: "Its NodeNetwork says gateway: Denied."
      nodeCounts:
        ready: 0
        total: 1
      link: 726
  Gateway/dead:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoEligibleNode: No selected node can carry this Gateway. dead: The Node is not ready. See kubectl describe vprov physnet"
    Stalled: "True NoEligibleNode: No selected node can carry this Gateway. dead: The Node is not ready. See kubectl describe vprov physnet"
    status:
      addresses:
        - 192.0.2.103
        - fd02::103
      standby: 0
      subnets: 0
      nodes:
        - name: dead
          state: Down
          reason: The Node is not ready.
      nodeCounts:
        ready: 0
        total: 1
      link: 2211
  Gateway/without-uplink:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False UplinkMissing: No selected node can carry this Gateway. without-card: ProviderNetwork physnet is InterfaceNotFound. without-uplink: ProviderNetwork physnet is not on this node. See kubectl describe vprov physnet"
    Stalled: "True UplinkMissing: No selected node can carry this Gateway. without-card: ProviderNetwork physnet is InterfaceNotFound. without-uplink: ProviderNetwork physnet is not on this node. See kubectl describe vprov physnet"
    status:
      addresses:
        - 192.0.2.104
        - fd02::104
      standby: 0
      subnets: 0
      nodes:
        - name: without-card
          state: Down
          reason: ProviderNetwork physnet is InterfaceNotFound.
        - name: without-uplink
          state: Down
          reason: ProviderNetwork physnet is not on this node.
      nodeCounts:
        ready: 0
        total: 2
      link: 652
  Gateway/without-agent:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoEligibleNode: No selected node can carry this Gateway. without-agent: It has no NodeNetwork: the Subnetes agent has not run there. See kubectl describe vprov physnet"
    Stalled: "True NoEligibleNode: No selected node can carry this Gateway. without-agent: It has no NodeNetwork: the Subnetes agent has not run there. See kubectl describe vprov physnet"
    status:
      addresses:
        - 192.0.2.105
        - fd02::105
      standby: 0
      subnets: 0
      nodes:
        - name: without-agent
          state: Down
          reason: "It has no NodeNetwork: the Subnetes agent has not run there."
      nodeCounts:
        ready: 0
        total: 1
      link: 2518
  Gateway/nobody-has-claimed-it:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoActiveNode: No node has claimed this Gateway yet. Expected: n1. See kubectl describe vnode n1"
    Reconciling: "True NoActiveNode: No node has claimed this Gateway yet. Expected: n1. See kubectl describe vnode n1"
    status:
      addresses:
        - 192.0.2.106
        - fd02::106
      standby: 1
      subnets: 0
      nodes:
        - name: n1
          state: Standby
        - name: dead
          state: Down
          reason: The Node is not ready.
        - name: denied
          state: Down
          reason: "Its NodeNetwork says gateway: Denied."
        - name: without-agent
          state: Down
          reason: "It has no NodeNetwork: the Subnetes agent has not run there."
        - name: without-card
          state: Down
          reason: ProviderNetwork physnet is InterfaceNotFound.
        - name: without-uplink
          state: Down
          reason: ProviderNetwork physnet is not on this node.
      nodeCounts:
        ready: 1
        total: 6
      link: 1958
  Gateway/claimed-by-the-dead:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoActiveNode: No node has claimed this Gateway yet. Expected: n1. See kubectl describe vnode n1"
    Reconciling: "True NoActiveNode: No node has claimed this Gateway yet. Expected: n1. See kubectl describe vnode n1"
    status:
      addresses:
        - 192.0.2.107
        - fd02::107
      standby: 1
      subnets: 0
      nodes:
        - name: n1
          state: Standby
        - name: dead
          state: Down
          reason: The Node is not ready.
        - name: denied
          state: Down
          reason: "Its NodeNetwork says gateway: Denied."
        - name: without-agent
          state: Down
          reason: "It has no NodeNetwork: the Subnetes agent has not run there."
        - name: without-card
          state: Down
          reason: ProviderNetwork physnet is InterfaceNotFound.
        - name: without-uplink
          state: Down
          reason: ProviderNetwork physnet is not on this node.
      nodeCounts:
        ready: 1
        total: 6
      link: 1907
  Gateway/claimed-by-one-that-leaves:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Active
    status:
      addresses:
        - 192.0.2.108
        - fd02::108
      activeNode: denied
      standby: 1
      subnets: 0
      nodes:
        - name: denied
          state: Active
        - name: n1
          state: Standby
        - name: dead
          state: Down
          reason: The Node is not ready.
        - name: without-agent
          state: Down
          reason: "It has no NodeNetwork: the Subnetes agent has not run there."
        - name: without-card
          state: Down
          reason: ProviderNetwork physnet is InterfaceNotFound.
        - name: without-uplink
          state: Down
          reason: ProviderNetwork physnet is not on this node.
      nodeCounts:
        ready: 2
        total: 6
      link: 3365
