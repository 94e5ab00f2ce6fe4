rows:
  Gateway/used Logical_Router:
    name: gateway/used
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/used Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/used/vpc
    mac: 0a:58:a9:fe:e0:e5
    networks:
      - 169.254.224.229/30
      - fdc7:9b1e:5ad2::20e4/127
    peer: gateway/used/transit
  Gateway/used Logical_Router_Port 2:
    in: <Gateway/used Logical_Router>
    name: gateway/used/transit
    mac: 0a:58:a9:fe:e0:e6
    networks:
      - 169.254.224.230/30
      - fdc7:9b1e:5ad2::20e5/127
    peer: gateway/used/vpc
  Gateway/used Logical_Router_Port 3:
    in: <Gateway/used Logical_Router>
    name: gateway/used/external
    mac: 0a:58:c0:00:02:64
    networks:
      - 192.0.2.100/24
      - fd02::100/64
    ha_chassis_group: <Gateway/used HA_Chassis_Group>
    options:
      gateway_mtu: "1396"
  Gateway/used Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/used/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/used/external
  Gateway/used Logical_Router_Static_Route 1:
    in: <Gateway/used Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/used Logical_Router_Static_Route 2:
    in: <Gateway/used Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/used Logical_Router_Policy 1:
    in: <Gateway/used Logical_Router>
    priority: 1000
    match: inport == "gateway/used/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.224.229
  Gateway/used Logical_Router_Policy 2:
    in: <Gateway/used Logical_Router>
    priority: 1000
    match: inport == "gateway/used/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::20e4
  Gateway/used Logical_Router_Policy 3:
    in: <Gateway/used Logical_Router>
    priority: 1001
    match: inport == "gateway/used/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/used Logical_Router_Policy 4:
    in: <Gateway/used Logical_Router>
    priority: 1001
    match: inport == "gateway/used/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/used HA_Chassis_Group:
    name: gateway/used
  Gateway/used HA_Chassis:
    in: <Gateway/used HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/used Port_Group:
    name: <Gateway/used Port_Group>
    external_ids:
      gateway: used
  Gateway/used Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/used Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.224.230
  Gateway/used Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/used Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::20e5
  Gateway/used Logical_Router_Policy 7:
    in: <Gateway/used Logical_Router>
    priority: 1002
    match: inport == "gateway/used/external" && ip4.dst == $<Gateway/used Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.224.229
  Gateway/used Logical_Router_Policy 8:
    in: <Gateway/used Logical_Router>
    priority: 902
    match: inport == "gateway/used/transit" && ip4.src == $<Gateway/used Port_Group>_ip4
    action: allow
  Gateway/used Logical_Router_Policy 9:
    in: <Gateway/used Logical_Router>
    priority: 1002
    match: inport == "gateway/used/external" && ip6.dst == $<Gateway/used Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::20e4
  Gateway/used Logical_Router_Policy 10:
    in: <Gateway/used Logical_Router>
    priority: 902
    match: inport == "gateway/used/transit" && ip6.src == $<Gateway/used Port_Group>_ip6
    action: allow
  Gateway/serving Logical_Router:
    name: gateway/serving
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group:
      - <Gateway/serving Load_Balancer_Group>
  Gateway/serving Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/serving/vpc
    mac: 0a:58:a9:fe:f7:19
    networks:
      - 169.254.247.25/30
      - fdc7:9b1e:5ad2::3718/127
    peer: gateway/serving/transit
  Gateway/serving Logical_Router_Port 2:
    in: <Gateway/serving Logical_Router>
    name: gateway/serving/transit
    mac: 0a:58:a9:fe:f7:1a
    networks:
      - 169.254.247.26/30
      - fdc7:9b1e:5ad2::3719/127
    peer: gateway/serving/vpc
  Gateway/serving Logical_Router_Port 3:
    in: <Gateway/serving Logical_Router>
    name: gateway/serving/external
    mac: 0a:58:c0:00:02:66
    networks:
      - 192.0.2.102/24
      - fd02::102/64
    ha_chassis_group: <Gateway/serving HA_Chassis_Group>
    options:
      gateway_mtu: "1396"
  Gateway/serving Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/serving/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/serving/external
  Gateway/serving Logical_Router_Static_Route 1:
    in: <Gateway/serving Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/serving Logical_Router_Static_Route 2:
    in: <Gateway/serving Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
  Gateway/serving Logical_Router_Policy 1:
    in: <Gateway/serving Logical_Router>
    priority: 1000
    match: inport == "gateway/serving/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.247.25
  Gateway/serving Logical_Router_Policy 2:
    in: <Gateway/serving Logical_Router>
    priority: 1000
    match: inport == "gateway/serving/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::3718
  Gateway/serving Logical_Router_Policy 3:
    in: <Gateway/serving Logical_Router>
    priority: 1001
    match: inport == "gateway/serving/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/serving Logical_Router_Policy 4:
    in: <Gateway/serving Logical_Router>
    priority: 1001
    match: inport == "gateway/serving/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/serving HA_Chassis_Group:
    name: gateway/serving
  Gateway/serving HA_Chassis:
    in: <Gateway/serving HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/serving Load_Balancer_Group:
    name: laws/Gateway/serving
    load_balancer:
      - <Service/t/web Load_Balancer 2>
  Gateway/serving Port_Group 1:
    name: <Gateway/serving Port_Group 1>
    external_ids:
      gateway: serving
  Gateway/serving Port_Group 2:
    name: <Gateway/serving Port_Group 2>
    external_ids:
      gateway: serving
  Gateway/serving Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/serving Port_Group 1>_ip4
    action: reroute
    nexthops:
      - 169.254.247.26
  Gateway/serving Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/serving Port_Group 1>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::3719
  Gateway/serving Logical_Router_Policy 7:
    in: <Vpc/a Logical_Router>
    priority: 16900
    match: ip4.src == $<Gateway/serving Port_Group 2>_ip4 && tcp.src == 8080
    action: reroute
    nexthops:
      - 169.254.247.26
  Gateway/serving Logical_Router_Policy 8:
    in: <Vpc/a Logical_Router>
    priority: 16900
    match: ip6.src == $<Gateway/serving Port_Group 2>_ip6 && tcp.src == 8080
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::3719
  Gateway/serving Logical_Router_Policy 9:
    in: <Gateway/serving Logical_Router>
    priority: 1002
    match: inport == "gateway/serving/external" && ip4.dst == $<Gateway/serving Port_Group 1>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.247.25
  Gateway/serving Logical_Router_Policy 10:
    in: <Gateway/serving Logical_Router>
    priority: 902
    match: inport == "gateway/serving/transit" && ip4.src == $<Gateway/serving Port_Group 1>_ip4
    action: allow
  Gateway/serving Logical_Router_Policy 11:
    in: <Gateway/serving Logical_Router>
    priority: 1002
    match: inport == "gateway/serving/external" && ip6.dst == $<Gateway/serving Port_Group 1>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::3718
  Gateway/serving Logical_Router_Policy 12:
    in: <Gateway/serving Logical_Router>
    priority: 902
    match: inport == "gateway/serving/transit" && ip6.src == $<Gateway/serving Port_Group 1>_ip6
    action: allow
  Gateway/serving Logical_Router_Policy 13:
    in: <Gateway/serving Logical_Router>
    priority: 1003
    match: inport == "gateway/serving/external" && ip4 && ct_mark.natted == 1 && ct.trk
    action: reroute
    nexthops:
      - 169.254.247.25
  Gateway/serving Logical_Router_Policy 14:
    in: <Gateway/serving Logical_Router>
    priority: 903
    match: inport == "gateway/serving/transit" && ip4.src == $<Gateway/serving Port_Group 2>_ip4 && tcp.src == 8080
    action: allow
  Gateway/serving Logical_Router_Policy 15:
    in: <Gateway/serving Logical_Router>
    priority: 1003
    match: inport == "gateway/serving/external" && ip6 && ct_mark.natted == 1 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::3718
  Gateway/serving Logical_Router_Policy 16:
    in: <Gateway/serving Logical_Router>
    priority: 903
    match: inport == "gateway/serving/transit" && ip6.src == $<Gateway/serving Port_Group 2>_ip6 && tcp.src == 8080
    action: allow
reports:
  Gateway/used:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False InUse: Being deleted: waits for 1 Subnet: web. Traffic goes on. Change egress of the Subnets, or delete them."
    Stalled: "True InUse: Being deleted: waits for 1 Subnet: web. Traffic goes on. Change egress of the Subnets, or delete them."
    status:
      addresses:
        - 192.0.2.100
        - fd02::100
      activeNode: n1
      standby: 0
      subnets: 1
      nodes:
        - name: n1
          state: Active
      nodeCounts:
        ready: 1
        total: 1
      link: 2105
  Gateway/unused:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False InUse: Being deleted: waits for 2 IPs: subnetes-system/gateway-unused-v4, subnetes-system/gateway-unused-v6. They are deleted once its rows are gone from the database."
    Stalled: "True InUse: Being deleted: waits for 2 IPs: subnetes-system/gateway-unused-v4, subnetes-system/gateway-unused-v6. They are deleted once its rows are gone from the database."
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
      link: 3774
  Gateway/serving:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False InUse: Being deleted: waits for 1 Service: t/web. They still work. Delete them, or change their type."
    Stalled: "True InUse: Being deleted: waits for 1 Service: t/web. They still work. Delete them, or change their type."
    status:
      addresses:
        - 192.0.2.102
        - fd02::102
      standby: 1
      subnets: 0
      nodes:
        - name: n1
          state: Standby
      nodeCounts:
        ready: 1
        total: 1
      link: 3526
