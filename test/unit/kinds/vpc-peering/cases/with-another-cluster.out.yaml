rows:
  VpcPeering/red-green Logical_Router_Static_Route 1:
    in: <Vpc/red Logical_Router>
    ip_prefix: 10.2.0.0/16
    nexthop: 169.254.150.102
    policy: dst-ip
  VpcPeering/red-green Logical_Router_Static_Route 2:
    in: <Vpc/red Logical_Router>
    ip_prefix: fd00:2::/48
    nexthop: fdc7:9b1e:5ad2:3::666
    policy: dst-ip
  VpcPeering/red-green Logical_Router:
    name: peering/red-green
  VpcPeering/red-green Logical_Router_Port 1:
    in: <Vpc/red Logical_Router>
    name: peering/red-green/red
    peer: peering/red-green/border/inside
    mac: 0a:58:a9:fe:96:65
    networks:
      - 169.254.150.101/30
      - fdc7:9b1e:5ad2:3::665/126
  VpcPeering/red-green Logical_Router_Port 2:
    in: <VpcPeering/red-green Logical_Router>
    name: peering/red-green/border/inside
    peer: peering/red-green/red
    mac: 0a:58:a9:fe:96:66
    networks:
      - 169.254.150.102/30
      - fdc7:9b1e:5ad2:3::666/126
  VpcPeering/red-green Logical_Router_Port 3:
    in: <VpcPeering/red-green Logical_Router>
    name: peering/red-green/border/outside
    mac: 0a:58:a9:fe:a0:01
    networks:
      - 169.254.160.1/30
      - fdc7:9b1e:5ad2:6::1/126
    ha_chassis_group: <VpcPeering/red-green HA_Chassis_Group>
    options:
      gateway_mtu: "1350"
  VpcPeering/red-green Logical_Router_Static_Route 3:
    in: <VpcPeering/red-green Logical_Router>
    ip_prefix: 10.1.0.0/24
    nexthop: 169.254.150.101
    policy: dst-ip
  VpcPeering/red-green Logical_Router_Static_Route 4:
    in: <VpcPeering/red-green Logical_Router>
    ip_prefix: 10.2.0.0/16
    nexthop: 169.254.160.2
    policy: dst-ip
  VpcPeering/red-green Logical_Router_Policy 1:
    in: <VpcPeering/red-green Logical_Router>
    priority: 1000
    match: inport == "peering/red-green/border/outside" && ip4.src == {10.2.0.0/16, 169.254.160.2} && ip4.dst == {10.1.0.0/24}
    action: allow
  VpcPeering/red-green Logical_Router_Policy 2:
    in: <VpcPeering/red-green Logical_Router>
    priority: 1000
    match: inport == "peering/red-green/border/inside" && ip4.src == {10.1.0.0/24} && ip4.dst == {10.2.0.0/16}
    action: allow
  VpcPeering/red-green Logical_Router_Policy 3:
    in: <VpcPeering/red-green Logical_Router>
    priority: 1
    match: inport == {"peering/red-green/border/inside", "peering/red-green/border/outside"} && ip4.src != {169.254.150.102, 169.254.160.1}
    action: drop
  VpcPeering/red-green Logical_Router_Static_Route 5:
    in: <VpcPeering/red-green Logical_Router>
    ip_prefix: fd00:1::/64
    nexthop: fdc7:9b1e:5ad2:3::665
    policy: dst-ip
  VpcPeering/red-green Logical_Router_Static_Route 6:
    in: <VpcPeering/red-green Logical_Router>
    ip_prefix: fd00:2::/48
    nexthop: fdc7:9b1e:5ad2:6::2
    policy: dst-ip
  VpcPeering/red-green Logical_Router_Policy 4:
    in: <VpcPeering/red-green Logical_Router>
    priority: 1000
    match: inport == "peering/red-green/border/outside" && ip6.src == {fd00:2::/48, fdc7:9b1e:5ad2:6::2} && ip6.dst == {fd00:1::/64}
    action: allow
  VpcPeering/red-green Logical_Router_Policy 5:
    in: <VpcPeering/red-green Logical_Router>
    priority: 1000
    match: inport == "peering/red-green/border/inside" && ip6.src == {fd00:1::/64} && ip6.dst == {fd00:2::/48}
    action: allow
  VpcPeering/red-green Logical_Router_Policy 6:
    in: <VpcPeering/red-green Logical_Router>
    priority: 1
    match: inport == {"peering/red-green/border/inside", "peering/red-green/border/outside"} && ip6.src != {fdc7:9b1e:5ad2:3::666, fdc7:9b1e:5ad2:6::1}
    action: drop
  VpcPeering/red-green Logical_Switch:
    name: peering/red-green/link
  VpcPeering/red-green Logical_Switch_Port 1:
    in: <VpcPeering/red-green Logical_Switch>
    name: peering/red-green/link/router
    type: router
    addresses:
      - router
    options:
      nat-addresses: router
      router-port: peering/red-green/border/outside
  VpcPeering/red-green Logical_Switch_Port 2:
    in: <VpcPeering/red-green Logical_Switch>
    name: peering/red-green/link/tunnels
    type: localnet
    addresses:
      - unknown
    options:
      network_name: peering/red-green
  VpcPeering/red-green HA_Chassis_Group:
    name: peering/red-green
  VpcPeering/red-green HA_Chassis:
    in: <VpcPeering/red-green HA_Chassis_Group>
    chassis_name: n1
    priority: 100
reports:
  VpcPeering/red-green:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      cidrs:
        - 10.1.0.0/24
        - fd00:1::/64
      peerCidrs:
        - 10.2.0.0/16
        - fd00:2::/48
      link: 409
      tunnel:
        key: 1351228
        mtu: 1350
        nodes:
          - name: n1
        remotes:
          - address: 198.51.100.1
      activeNode: n1
