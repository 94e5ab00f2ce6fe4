rows:
  Gateway/some Logical_Router:
    name: gateway/some
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/some Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/some/vpc
    mac: 0a:58:a9:fe:da:d1
    networks:
      - 169.254.218.209/30
      - fdc7:9b1e:5ad2::1ad0/127
    peer: gateway/some/transit
  Gateway/some Logical_Router_Port 2:
    in: <Gateway/some Logical_Router>
    name: gateway/some/transit
    mac: 0a:58:a9:fe:da:d2
    networks:
      - 169.254.218.210/30
      - fdc7:9b1e:5ad2::1ad1/127
    peer: gateway/some/vpc
  Gateway/some Logical_Router_Port 3:
    in: <Gateway/some Logical_Router>
    name: gateway/some/external
    mac: 0a:58:c0:00:02:64
    networks:
      - 192.0.2.100/24
      - fd02::100/64
    ha_chassis_group: <Gateway/some HA_Chassis_Group>
  Gateway/some Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/some/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/some/external
  Gateway/some Logical_Router_Static_Route 1:
    in: <Gateway/some Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.2
    policy: dst-ip
    bfd: <Gateway/some BFD 1>
  Gateway/some BFD 1:
    logical_port: gateway/some/external
    dst_ip: 192.0.2.2
    min_tx: 300
    min_rx: 300
    detect_mult: 3
  Gateway/some Logical_Router_Static_Route 2:
    in: <Gateway/some Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.3
    policy: dst-ip
    bfd: <Gateway/some BFD 2>
  Gateway/some BFD 2:
    logical_port: gateway/some/external
    dst_ip: 192.0.2.3
    min_tx: 300
    min_rx: 300
    detect_mult: 3
  Gateway/some Logical_Router_Static_Route 3:
    in: <Gateway/some Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
    bfd: <Gateway/some BFD 3>
  Gateway/some BFD 3:
    logical_port: gateway/some/external
    dst_ip: fd02::1
    min_tx: 300
    min_rx: 300
    detect_mult: 3
  Gateway/some Logical_Router_Policy 1:
    in: <Gateway/some Logical_Router>
    priority: 1000
    match: inport == "gateway/some/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.218.209
  Gateway/some Logical_Router_Policy 2:
    in: <Gateway/some Logical_Router>
    priority: 1000
    match: inport == "gateway/some/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1ad0
  Gateway/some Logical_Router_Policy 3:
    in: <Gateway/some Logical_Router>
    priority: 1001
    match: inport == "gateway/some/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/some Logical_Router_Policy 4:
    in: <Gateway/some Logical_Router>
    priority: 1001
    match: inport == "gateway/some/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/some HA_Chassis_Group:
    name: gateway/some
  Gateway/some HA_Chassis:
    in: <Gateway/some HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/some Port_Group:
    name: <Gateway/some Port_Group>
    external_ids:
      gateway: some
  Gateway/some Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/some Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.218.210
  Gateway/some Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/some Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1ad1
  Gateway/some Logical_Router_Policy 7:
    in: <Gateway/some Logical_Router>
    priority: 1002
    match: inport == "gateway/some/external" && ip4.dst == $<Gateway/some Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.218.209
  Gateway/some Logical_Router_Policy 8:
    in: <Gateway/some Logical_Router>
    priority: 902
    match: inport == "gateway/some/transit" && ip4.src == $<Gateway/some Port_Group>_ip4
    action: allow
  Gateway/some Logical_Router_Policy 9:
    in: <Gateway/some Logical_Router>
    priority: 1002
    match: inport == "gateway/some/external" && ip6.dst == $<Gateway/some Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1ad0
  Gateway/some Logical_Router_Policy 10:
    in: <Gateway/some Logical_Router>
    priority: 902
    match: inport == "gateway/some/transit" && ip6.src == $<Gateway/some Port_Group>_ip6
    action: allow
  Gateway/none Logical_Router:
    name: gateway/none
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/none Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/none/vpc
    mac: 0a:58:a9:fe:d0:2d
    networks:
      - 169.254.208.45/30
      - fdc7:9b1e:5ad2::102c/127
    peer: gateway/none/transit
  Gateway/none Logical_Router_Port 2:
    in: <Gateway/none Logical_Router>
    name: gateway/none/transit
    mac: 0a:58:a9:fe:d0:2e
    networks:
      - 169.254.208.46/30
      - fdc7:9b1e:5ad2::102d/127
    peer: gateway/none/vpc
  Gateway/none Logical_Router_Port 3:
    in: <Gateway/none Logical_Router>
    name: gateway/none/external
    mac: 0a:58:c0:00:02:65
    networks:
      - 192.0.2.101/24
      - fd02::101/64
    ha_chassis_group: <Gateway/none HA_Chassis_Group>
  Gateway/none Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/none/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/none/external
  Gateway/none Logical_Router_Static_Route 1:
    in: <Gateway/none Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.1
    policy: dst-ip
    bfd: <Gateway/none BFD 1>
  Gateway/none BFD 1:
    logical_port: gateway/none/external
    dst_ip: 192.0.2.1
    min_tx: 300
    min_rx: 300
    detect_mult: 3
  Gateway/none Logical_Router_Static_Route 2:
    in: <Gateway/none Logical_Router>
    ip_prefix: ::/0
    nexthop: fd02::1
    policy: dst-ip
    bfd: <Gateway/none BFD 2>
  Gateway/none BFD 2:
    logical_port: gateway/none/external
    dst_ip: fd02::1
    min_tx: 300
    min_rx: 300
    detect_mult: 3
  Gateway/none Logical_Router_Policy 1:
    in: <Gateway/none Logical_Router>
    priority: 1000
    match: inport == "gateway/none/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.208.45
  Gateway/none Logical_Router_Policy 2:
    in: <Gateway/none Logical_Router>
    priority: 1000
    match: inport == "gateway/none/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::102c
  Gateway/none Logical_Router_Policy 3:
    in: <Gateway/none Logical_Router>
    priority: 1001
    match: inport == "gateway/none/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/none Logical_Router_Policy 4:
    in: <Gateway/none Logical_Router>
    priority: 1001
    match: inport == "gateway/none/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/none HA_Chassis_Group:
    name: gateway/none
  Gateway/none HA_Chassis:
    in: <Gateway/none HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/none Port_Group:
    name: <Gateway/none Port_Group>
    external_ids:
      gateway: none
  Gateway/none Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/none Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.208.46
  Gateway/none Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/none Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::102d
  Gateway/none Logical_Router_Policy 7:
    in: <Gateway/none Logical_Router>
    priority: 1002
    match: inport == "gateway/none/external" && ip4.dst == $<Gateway/none Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.208.45
  Gateway/none Logical_Router_Policy 8:
    in: <Gateway/none Logical_Router>
    priority: 902
    match: inport == "gateway/none/transit" && ip4.src == $<Gateway/none Port_Group>_ip4
    action: allow
  Gateway/none Logical_Router_Policy 9:
    in: <Gateway/none Logical_Router>
    priority: 1002
    match: inport == "gateway/none/external" && ip6.dst == $<Gateway/none Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::102c
  Gateway/none Logical_Router_Policy 10:
    in: <Gateway/none Logical_Router>
    priority: 902
    match: inport == "gateway/none/transit" && ip6.src == $<Gateway/none Port_Group>_ip6
    action: allow
  Gateway/unwatched Logical_Router:
    name: gateway/unwatched
    options:
      dynamic_neigh_routers: "true"
      mac_binding_age_threshold: "300"
    load_balancer_group: []
  Gateway/unwatched Logical_Router_Port 1:
    in: <Vpc/a Logical_Router>
    name: gateway/unwatched/vpc
    mac: 0a:58:a9:fe:df:85
    networks:
      - 169.254.223.133/30
      - fdc7:9b1e:5ad2::1f84/127
    peer: gateway/unwatched/transit
  Gateway/unwatched Logical_Router_Port 2:
    in: <Gateway/unwatched Logical_Router>
    name: gateway/unwatched/transit
    mac: 0a:58:a9:fe:df:86
    networks:
      - 169.254.223.134/30
      - fdc7:9b1e:5ad2::1f85/127
    peer: gateway/unwatched/vpc
  Gateway/unwatched Logical_Router_Port 3:
    in: <Gateway/unwatched Logical_Router>
    name: gateway/unwatched/external
    mac: 0a:58:c0:00:02:66
    networks:
      - 192.0.2.102/24
      - fd02::102/64
    ha_chassis_group: <Gateway/unwatched HA_Chassis_Group>
  Gateway/unwatched Logical_Switch_Port:
    in: <Subnet/ext Logical_Switch>
    name: gateway/unwatched/switch
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: gateway/unwatched/external
  Gateway/unwatched Logical_Router_Static_Route 1:
    in: <Gateway/unwatched Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 192.0.2.2
    policy: dst-ip
  Gateway/unwatched Logical_Router_Static_Route 2:
    in: <Gateway/unwatched Logical_Router>
    ip_prefix: ::/0
    nexthop: fe80::1
    policy: dst-ip
    output_port: gateway/unwatched/external
  Gateway/unwatched Logical_Router_Policy 1:
    in: <Gateway/unwatched Logical_Router>
    priority: 1000
    match: inport == "gateway/unwatched/external" && ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.223.133
  Gateway/unwatched Logical_Router_Policy 2:
    in: <Gateway/unwatched Logical_Router>
    priority: 1000
    match: inport == "gateway/unwatched/external" && ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1f84
  Gateway/unwatched Logical_Router_Policy 3:
    in: <Gateway/unwatched Logical_Router>
    priority: 1001
    match: inport == "gateway/unwatched/external" && ip4.dst == 192.0.2.0/24 && ct.trk
    action: drop
  Gateway/unwatched Logical_Router_Policy 4:
    in: <Gateway/unwatched Logical_Router>
    priority: 1001
    match: inport == "gateway/unwatched/external" && ip6.dst == fd02::/64 && ct.trk
    action: drop
  Gateway/unwatched HA_Chassis_Group:
    name: gateway/unwatched
  Gateway/unwatched HA_Chassis:
    in: <Gateway/unwatched HA_Chassis_Group>
    chassis_name: chassis-n1
    priority: 100
  Gateway/unwatched Port_Group:
    name: <Gateway/unwatched Port_Group>
    external_ids:
      gateway: unwatched
  Gateway/unwatched Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip4.src == $<Gateway/unwatched Port_Group>_ip4
    action: reroute
    nexthops:
      - 169.254.223.134
  Gateway/unwatched Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 16800
    match: ip6.src == $<Gateway/unwatched Port_Group>_ip6
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1f85
  Gateway/unwatched Logical_Router_Policy 7:
    in: <Gateway/unwatched Logical_Router>
    priority: 1002
    match: inport == "gateway/unwatched/external" && ip4.dst == $<Gateway/unwatched Port_Group>_ip4 && ct.trk
    action: reroute
    nexthops:
      - 169.254.223.133
  Gateway/unwatched Logical_Router_Policy 8:
    in: <Gateway/unwatched Logical_Router>
    priority: 902
    match: inport == "gateway/unwatched/transit" && ip4.src == $<Gateway/unwatched Port_Group>_ip4
    action: allow
  Gateway/unwatched Logical_Router_Policy 9:
    in: <Gateway/unwatched Logical_Router>
    priority: 1002
    match: inport == "gateway/unwatched/external" && ip6.dst == $<Gateway/unwatched Port_Group>_ip6 && ct.trk
    action: reroute
    nexthops:
      - fdc7:9b1e:5ad2::1f84
  Gateway/unwatched Logical_Router_Policy 10:
    in: <Gateway/unwatched Logical_Router>
    priority: 902
    match: inport == "gateway/unwatched/transit" && ip6.src == $<Gateway/unwatched Port_Group>_ip6
    action: allow
reports:
  Gateway/some:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True NextHopDown: 192.0.2.3, fd02::1: no answer to BFD. No IPv6 traffic leaves through it: configure BFD on a router of that family, or write external.bfd: Disabled."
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
      link: 1716
  Gateway/none:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NextHopsDown: Nothing leaves: 192.0.2.1, fd02::1 do not answer to BFD. Check that BFD is configured there for 192.0.2.101, fd02::101, or write external.bfd: Disabled."
    Reconciling: "True NextHopsDown: Nothing leaves: 192.0.2.1, fd02::1 do not answer to BFD. Check that BFD is configured there for 192.0.2.101, fd02::101, or write external.bfd: Disabled."
    status:
      addresses:
        - 192.0.2.101
        - fd02::101
      activeNode: n1
      standby: 0
      subnets: 0
      nodes:
        - name: n1
          state: Active
      nodeCounts:
        ready: 1
        total: 1
      link: 1035
  Gateway/unwatched:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Active
    status:
      addresses:
        - 192.0.2.102
        - fd02::102
      activeNode: n1
      standby: 0
      subnets: 0
      nodes:
        - name: n1
          state: Active
      nodeCounts:
        ready: 1
        total: 1
      link: 2017
  Gateway/strange:
    Accepted: "False AddressOutOfRange: external.nextHops: 198.51.100.1 is not in 192.0.2.0/24 and fd02::/64 of Subnet ext. Use a router in that range."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressOutOfRange: external.nextHops: 198.51.100.1 is not in 192.0.2.0/24 and fd02::/64 of Subnet ext. Use a router in that range."
    Stalled: "True AddressOutOfRange: external.nextHops: 198.51.100.1 is not in 192.0.2.0/24 and fd02::/64 of Subnet ext. Use a router in that range."
    status:
      addresses: []
      standby: 0
      subnets: 0
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      link: 435
