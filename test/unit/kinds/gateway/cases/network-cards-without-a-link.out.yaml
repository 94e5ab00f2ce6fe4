rows:
  Gateway/another-took-over Logical_Router:
    name: gateway/another-took-over
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/another-took-over Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/another-took-over/vpc
    mac: 0a:58:a9:fe:eb:09
    networks:
      - 169.254.235.9/30
    peer: gateway/another-took-over/transit
  Gateway/another-took-over Logical_Router_Port 2:
    in: <Gateway/another-took-over Logical_Router>
    name: gateway/another-took-over/transit
    mac: 0a:58:a9:fe:eb:0a
    networks:
      - 169.254.235.10/30
    peer: gateway/another-took-over/vpc
  Gateway/another-took-over Logical_Router_Port 3:
    in: <Gateway/another-took-over Logical_Router>
    name: gateway/another-took-over/external
    mac: 0a:58:c0:00:02:64
    networks:
      - 192.0.2.100/24
    ha_chassis_group: <Gateway/another-took-over HA_Chassis_Group>
  Gateway/another-took-over Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/another-took-over/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/another-took-over/external
  Gateway/another-took-over Logical_Router_Static_Route:
    in: <Gateway/another-took-over Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/another-took-over Logical_Router_Policy 1:
    in: <Gateway/another-took-over Logical_Router>
    priority: 1000
    match: inport == "gateway/another-took-over/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.235.9
  Gateway/another-took-over Logical_Router_Policy 2:
    in: <Gateway/another-took-over Logical_Router>
    priority: 1001
    match: inport == "gateway/another-took-over/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/another-took-over HA_Chassis_Group:
    name: gateway/another-took-over
  Gateway/another-took-over HA_Chassis 1:
    in: <Gateway/another-took-over HA_Chassis_Group>
    chassis_name: chassis-n2
    priority: 100
  Gateway/another-took-over HA_Chassis 2:
    in: <Gateway/another-took-over HA_Chassis_Group>
    chassis_name: chassis-n3
    priority: 99
  Gateway/another-took-over HA_Chassis 3:
    in: <Gateway/another-took-over HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 98
  Gateway/another-took-over Port_Group:
    name: <Gateway/another-took-over Port_Group>
    external_ids:
      gateway: another-took-over
  Gateway/another-took-over Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/another-took-over Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.235.10
  Gateway/another-took-over Logical_Router_Policy 4:
    in: <Gateway/another-took-over Logical_Router>
    priority: 1002
    match: inport == "gateway/another-took-over/external" && ip4.dst == $<Gateway/another-took-over Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.235.9
  Gateway/another-took-over Logical_Router_Policy 5:
    in: <Gateway/another-took-over Logical_Router>
    priority: 902
    match: inport == "gateway/another-took-over/transit" && ip4.src == $<Gateway/another-took-over Port_Group>_ip4
    action: allow
  Gateway/nobody-took-over-yet Logical_Router:
    name: gateway/nobody-took-over-yet
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/nobody-took-over-yet Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/nobody-took-over-yet/vpc
    mac: 0a:58:a9:fe:fc:35
    networks:
      - 169.254.252.53/30
    peer: gateway/nobody-took-over-yet/transit
  Gateway/nobody-took-over-yet Logical_Router_Port 2:
    in: <Gateway/nobody-took-over-yet Logical_Router>
    name: gateway/nobody-took-over-yet/transit
    mac: 0a:58:a9:fe:fc:36
    networks:
      - 169.254.252.54/30
    peer: gateway/nobody-took-over-yet/vpc
  Gateway/nobody-took-over-yet Logical_Router_Port 3:
    in: <Gateway/nobody-took-over-yet Logical_Router>
    name: gateway/nobody-took-over-yet/external
    mac: 0a:58:c0:00:02:65
    networks:
      - 192.0.2.101/24
    ha_chassis_group: <Gateway/nobody-took-over-yet HA_Chassis_Group>
  Gateway/nobody-took-over-yet Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/nobody-took-over-yet/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/nobody-took-over-yet/external
  Gateway/nobody-took-over-yet Logical_Router_Static_Route:
    in: <Gateway/nobody-took-over-yet Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/nobody-took-over-yet Logical_Router_Policy 1:
    in: <Gateway/nobody-took-over-yet Logical_Router>
    priority: 1000
    match: inport == "gateway/nobody-took-over-yet/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.252.53
  Gateway/nobody-took-over-yet Logical_Router_Policy 2:
    in: <Gateway/nobody-took-over-yet Logical_Router>
    priority: 1001
    match: inport == "gateway/nobody-took-over-yet/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/nobody-took-over-yet HA_Chassis_Group:
    name: gateway/nobody-took-over-yet
  Gateway/nobody-took-over-yet HA_Chassis 1:
    in: <Gateway/nobody-took-over-yet HA_Chassis_Group>
    chassis_name: chassis-n2
    priority: 100
  Gateway/nobody-took-over-yet HA_Chassis 2:
    in: <Gateway/nobody-took-over-yet HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 99
  Gateway/nobody-took-over-yet Port_Group:
    name: <Gateway/nobody-took-over-yet Port_Group>
    external_ids:
      gateway: nobody-took-over-yet
  Gateway/nobody-took-over-yet Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/nobody-took-over-yet Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.252.54
  Gateway/nobody-took-over-yet Logical_Router_Policy 4:
    in: <Gateway/nobody-took-over-yet Logical_Router>
    priority: 1002
    match: inport == "gateway/nobody-took-over-yet/external" && ip4.dst == $<Gateway/nobody-took-over-yet Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.252.53
  Gateway/nobody-took-over-yet Logical_Router_Policy 5:
    in: <Gateway/nobody-took-over-yet Logical_Router>
    priority: 902
    match: inport == "gateway/nobody-took-over-yet/transit" && ip4.src == $<Gateway/nobody-took-over-yet Port_Group>_ip4
    action: allow
  Gateway/stands-elsewhere Logical_Router:
    name: gateway/stands-elsewhere
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/stands-elsewhere Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/stands-elsewhere/vpc
    mac: 0a:58:a9:fe:dd:f5
    networks:
      - 169.254.221.245/30
    peer: gateway/stands-elsewhere/transit
  Gateway/stands-elsewhere Logical_Router_Port 2:
    in: <Gateway/stands-elsewhere Logical_Router>
    name: gateway/stands-elsewhere/transit
    mac: 0a:58:a9:fe:dd:f6
    networks:
      - 169.254.221.246/30
    peer: gateway/stands-elsewhere/vpc
  Gateway/stands-elsewhere Logical_Router_Port 3:
    in: <Gateway/stands-elsewhere Logical_Router>
    name: gateway/stands-elsewhere/external
    mac: 0a:58:c0:00:02:66
    networks:
      - 192.0.2.102/24
    ha_chassis_group: <Gateway/stands-elsewhere HA_Chassis_Group>
  Gateway/stands-elsewhere Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/stands-elsewhere/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/stands-elsewhere/external
  Gateway/stands-elsewhere Logical_Router_Static_Route:
    in: <Gateway/stands-elsewhere Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/stands-elsewhere Logical_Router_Policy 1:
    in: <Gateway/stands-elsewhere Logical_Router>
    priority: 1000
    match: inport == "gateway/stands-elsewhere/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.221.245
  Gateway/stands-elsewhere Logical_Router_Policy 2:
    in: <Gateway/stands-elsewhere Logical_Router>
    priority: 1001
    match: inport == "gateway/stands-elsewhere/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/stands-elsewhere HA_Chassis_Group:
    name: gateway/stands-elsewhere
  Gateway/stands-elsewhere HA_Chassis:
    in: <Gateway/stands-elsewhere HA_Chassis_Group>
    chassis_name: chassis-n3
    priority: 100
  Gateway/stands-elsewhere Port_Group:
    name: <Gateway/stands-elsewhere Port_Group>
    external_ids:
      gateway: stands-elsewhere
  Gateway/stands-elsewhere Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/stands-elsewhere Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.221.246
  Gateway/stands-elsewhere Logical_Router_Policy 4:
    in: <Gateway/stands-elsewhere Logical_Router>
    priority: 1002
    match: inport == "gateway/stands-elsewhere/external" && ip4.dst == $<Gateway/stands-elsewhere Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.221.245
  Gateway/stands-elsewhere Logical_Router_Policy 5:
    in: <Gateway/stands-elsewhere Logical_Router>
    priority: 902
    match: inport == "gateway/stands-elsewhere/transit" && ip4.src == $<Gateway/stands-elsewhere Port_Group>_ip4
    action: allow
  Gateway/nobody-can Logical_Router:
    name: gateway/nobody-can
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/nobody-can Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/nobody-can/vpc
    mac: 0a:58:a9:fe:fc:15
    networks:
      - 169.254.252.21/30
    peer: gateway/nobody-can/transit
  Gateway/nobody-can Logical_Router_Port 2:
    in: <Gateway/nobody-can Logical_Router>
    name: gateway/nobody-can/transit
    mac: 0a:58:a9:fe:fc:16
    networks:
      - 169.254.252.22/30
    peer: gateway/nobody-can/vpc
  Gateway/nobody-can Logical_Router_Port 3:
    in: <Gateway/nobody-can Logical_Router>
    name: gateway/nobody-can/external
    mac: 0a:58:c0:00:02:67
    networks:
      - 192.0.2.103/24
    ha_chassis_group: <Gateway/nobody-can HA_Chassis_Group>
  Gateway/nobody-can Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/nobody-can/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/nobody-can/external
  Gateway/nobody-can Logical_Router_Static_Route:
    in: <Gateway/nobody-can Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
  Gateway/nobody-can Logical_Router_Policy 1:
    in: <Gateway/nobody-can Logical_Router>
    priority: 1000
    match: inport == "gateway/nobody-can/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.252.21
  Gateway/nobody-can Logical_Router_Policy 2:
    in: <Gateway/nobody-can Logical_Router>
    priority: 1001
    match: inport == "gateway/nobody-can/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/nobody-can HA_Chassis_Group:
    name: gateway/nobody-can
  Gateway/nobody-can HA_Chassis:
    in: <Gateway/nobody-can HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/nobody-can Port_Group:
    name: <Gateway/nobody-can Port_Group>
    external_ids:
      gateway: nobody-can
  Gateway/nobody-can Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/nobody-can Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.252.22
  Gateway/nobody-can Logical_Router_Policy 4:
    in: <Gateway/nobody-can Logical_Router>
    priority: 1002
    match: inport == "gateway/nobody-can/external" && ip4.dst == $<Gateway/nobody-can Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.252.21
  Gateway/nobody-can Logical_Router_Policy 5:
    in: <Gateway/nobody-can Logical_Router>
    priority: 902
    match: inport == "gateway/nobody-can/transit" && ip4.src == $<Gateway/nobody-can Port_Group>_ip4
    action: allow
reports:
  Gateway/another-took-over:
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
        - name: n3
          state: Standby
        - name: n1
          state: Down
          reason: ProviderNetwork physnet is LinkDown.
      nodeCounts:
        ready: 2
        total: 3
      link: 2754
  Gateway/nobody-took-over-yet:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoActiveNode: The NIC of node n1, which carries this Gateway, has no link. Node n2 should take over. See kubectl describe vnode n2"
    Reconciling: "True NoActiveNode: The NIC of node n1, which carries this Gateway, has no link. Node n2 should take over. See kubectl describe vnode n2"
    status:
      addresses:
        - 192.0.2.101
      standby: 1
      subnets: 0
      nodes:
        - name: n2
          state: Standby
        - name: n1
          state: Down
          reason: ProviderNetwork physnet is LinkDown.
      nodeCounts:
        ready: 1
        total: 2
      link: 3853
  Gateway/stands-elsewhere:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Active
    status:
      addresses:
        - 192.0.2.102
      activeNode: n3
      standby: 0
      subnets: 0
      nodes:
        - name: n3
          state: Active
        - name: n1
          state: Down
          reason: ProviderNetwork physnet is LinkDown.
      nodeCounts:
        ready: 1
        total: 2
      link: 1917
  Gateway/nobody-can:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False UplinkMissing: No selected node can carry this Gateway. n1: ProviderNetwork physnet is LinkDown. See kubectl describe vprov physnet"
    Stalled: "True UplinkMissing: No selected node can carry this Gateway. n1: ProviderNetwork physnet is LinkDown. See kubectl describe vprov physnet"
    status:
      addresses:
        - 192.0.2.103
      standby: 0
      subnets: 0
      nodes:
        - name: n1
          state: Down
          reason: ProviderNetwork physnet is LinkDown.
      nodeCounts:
        ready: 0
        total: 1
      link: 3845
