rows:
  Vpc/a Logical_Router:
    name: vpc/a
  Vpc/a Load_Balancer_Group:
    name: laws/Vpc/a
  Vpc/a Logical_Router_Policy 1:
    in: <Vpc/a Logical_Router>
    priority: 32453
    match: ip4 && ip4.src == {10.1.0.0/24} && ip4.dst == {0.0.0.0/5, 8.0.0.0/7, 10.0.0.0/16, 10.1.1.0/24, 10.1.2.0/23, 10.1.4.0/22, 10.1.8.0/21, 10.1.16.0/20, 10.1.32.0/19, 10.1.64.0/18, 10.1.128.0/17, 10.2.0.0/15, 10.4.0.0/14, 10.8.0.0/13, 10.16.0.0/12, 10.32.0.0/11, 10.64.0.0/10, 10.128.0.0/9, 11.0.0.0/8, 12.0.0.0/6, 16.0.0.0/4, 32.0.0.0/3, 64.0.0.0/3, 96.0.0.0/6, 100.0.0.0/10, 100.65.0.0/16, 100.66.0.0/15, 100.68.0.0/14, 100.72.0.0/13, 100.80.0.0/12, 100.96.0.0/11, 100.128.0.0/9, 101.0.0.0/8, 102.0.0.0/7, 104.0.0.0/5, 112.0.0.0/4, 128.0.0.0/3, 160.0.0.0/5, 168.0.0.0/8, 169.0.0.0/9, 169.128.0.0/10, 169.192.0.0/11, 169.224.0.0/12, 169.240.0.0/13, 169.248.0.0/14, 169.252.0.0/15, 169.254.64.0/19, 169.254.96.0/20, 169.254.112.0/22, 169.254.116.0/26, 169.254.116.64/27, 169.254.116.96/29, 169.254.116.104/30, 169.254.116.109/32, 169.254.116.110/31, 169.254.116.112/28, 169.254.116.128/25, 169.254.117.0/24, 169.254.118.0/23, 169.254.120.0/21, 169.254.128.0/17, 169.255.0.0/16, 170.0.0.0/7, 172.0.0.0/6, 176.0.0.0/4, 192.0.0.0/23, 192.0.2.0/29, 192.0.2.8/31, 192.0.2.10/32, 192.0.2.12/30, 192.0.2.16/28, 192.0.2.32/27, 192.0.2.64/26, 192.0.2.128/25, 192.0.3.0/24, 192.0.4.0/22, 192.0.8.0/21, 192.0.16.0/20, 192.0.32.0/19, 192.0.64.0/18, 192.0.128.0/17, 192.1.0.0/16, 192.2.0.0/15, 192.4.0.0/14, 192.8.0.0/13, 192.16.0.0/12, 192.32.0.0/11, 192.64.0.0/10, 192.128.0.0/9, 193.0.0.0/8, 194.0.0.0/7, 196.0.0.0/6, 200.0.0.0/5, 208.0.0.0/4, 224.0.0.0/3}
    action: reroute
    nexthops:
      - 10.1.0.10
      - 10.1.0.9
  Vpc/a Logical_Router_Policy 2:
    in: <Vpc/a Logical_Router>
    priority: 32452
    match: ip4 && ip4.src == {10.1.0.0/24} && ip4.dst == {0.0.0.0/5, 8.0.0.0/7, 10.0.0.0/16, 10.1.1.0/24, 10.1.2.0/23, 10.1.4.0/22, 10.1.8.0/21, 10.1.16.0/20, 10.1.32.0/19, 10.1.64.0/18, 10.1.128.0/17, 10.2.0.0/15, 10.4.0.0/14, 10.8.0.0/13, 10.16.0.0/12, 10.32.0.0/11, 10.64.0.0/10, 10.128.0.0/9, 11.0.0.0/8, 12.0.0.0/6, 16.0.0.0/4, 32.0.0.0/3, 64.0.0.0/3, 96.0.0.0/6, 100.0.0.0/10, 100.65.0.0/16, 100.66.0.0/15, 100.68.0.0/14, 100.72.0.0/13, 100.80.0.0/12, 100.96.0.0/11, 100.128.0.0/9, 101.0.0.0/8, 102.0.0.0/7, 104.0.0.0/5, 112.0.0.0/4, 128.0.0.0/3, 160.0.0.0/5, 168.0.0.0/8, 169.0.0.0/9, 169.128.0.0/10, 169.192.0.0/11, 169.224.0.0/12, 169.240.0.0/13, 169.248.0.0/14, 169.252.0.0/15, 169.254.64.0/19, 169.254.96.0/20, 169.254.112.0/22, 169.254.116.0/26, 169.254.116.64/27, 169.254.116.96/29, 169.254.116.104/30, 169.254.116.109/32, 169.254.116.110/31, 169.254.116.112/28, 169.254.116.128/25, 169.254.117.0/24, 169.254.118.0/23, 169.254.120.0/21, 169.254.128.0/17, 169.255.0.0/16, 170.0.0.0/7, 172.0.0.0/6, 176.0.0.0/4, 192.0.0.0/23, 192.0.2.0/29, 192.0.2.8/31, 192.0.2.10/32, 192.0.2.12/30, 192.0.2.16/28, 192.0.2.32/27, 192.0.2.64/26, 192.0.2.128/25, 192.0.3.0/24, 192.0.4.0/22, 192.0.8.0/21, 192.0.16.0/20, 192.0.32.0/19, 192.0.64.0/18, 192.0.128.0/17, 192.1.0.0/16, 192.2.0.0/15, 192.4.0.0/14, 192.8.0.0/13, 192.16.0.0/12, 192.32.0.0/11, 192.64.0.0/10, 192.128.0.0/9, 193.0.0.0/8, 194.0.0.0/7, 196.0.0.0/6, 200.0.0.0/5, 208.0.0.0/4, 224.0.0.0/3}
    action: drop
  Vpc/a Logical_Router_Static_Route 1:
    in: <Vpc/a Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.64.0.1
    policy: dst-ip
  Vpc/a Logical_Router_Static_Route 2:
    in: <Vpc/a Logical_Router>
    ip_prefix: ::/0
    nexthop: fd00:100:64::1
    policy: dst-ip
  Vpc/a Logical_Router_Policy 3:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip4.dst == {100.64.0.0/16}
    action: allow
  Vpc/a Logical_Router_Policy 4:
    in: <Vpc/a Logical_Router>
    priority: 17000
    match: ip6.dst == {fd00:100:64::/112}
    action: allow
  Vpc/a Logical_Router_Policy 5:
    in: <Vpc/a Logical_Router>
    priority: 17500
    match: ip4.dst == {10.96.0.0/16}
    action: drop
  Vpc/a Logical_Router_Policy 6:
    in: <Vpc/a Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/a Logical_Router_Policy 7:
    in: <Vpc/a Logical_Router>
    priority: 1
    match: ip6
    action: drop
  Vpc/a Logical_Router_Policy 8:
    in: <Vpc/a Logical_Router>
    priority: 10500
    match: ip4.src == 100.64.0.0/16
    action: drop
  Vpc/a Logical_Router_Policy 9:
    in: <Vpc/a Logical_Router>
    priority: 10500
    match: ip6.src == fd00:100:64::/112
    action: drop
  Vpc/a Port_Group:
    name: <Vpc/a Port_Group>
    external_ids:
      vpc: a
    ports:
      - <Subnet/web Logical_Switch_Port>
  Vpc/a Logical_Switch:
    name: join/a
    load_balancer_group:
      - <Vpc/a Load_Balancer_Group>
  Vpc/a Logical_Router_Port:
    in: <Vpc/a Logical_Router>
    name: join/a/router
    mac: 0a:58:64:40:00:01
    networks:
      - 100.64.0.1/16
      - fd00:100:64::1/112
  Vpc/a Logical_Switch_Port:
    in: <Vpc/a Logical_Switch>
    name: join/a/switch
    type: router
    addresses:
      - router
    options:
      router-port: join/a/router
  Vpc/a ACL:
    in: <Vpc/a Logical_Switch>
    tier: 0
    priority: 31250
    direction: from-lport
    action: drop
    options:
      apply-after-lb: "true"
    match: ip4.dst == 10.96.0.0/16
  Vpc/by-source-too Logical_Router:
    name: vpc/by-source-too
  Vpc/by-source-too Load_Balancer_Group:
    name: laws/Vpc/by-source-too
  Vpc/by-source-too Logical_Router_Static_Route 1:
    in: <Vpc/by-source-too Logical_Router>
    ip_prefix: 10.5.1.0/24
    nexthop: 10.5.0.9
    policy: src-ip
  Vpc/by-source-too Logical_Router_Policy 1:
    in: <Vpc/by-source-too Logical_Router>
    priority: 32453
    match: ip4 && ip4.src == {10.5.0.0/24} && ip4.dst == {0.0.0.0/5, 8.0.0.0/7, 10.0.0.0/14, 10.4.0.0/16, 10.5.1.0/24, 10.5.2.0/23, 10.5.4.0/22, 10.5.8.0/21, 10.5.16.0/20, 10.5.32.0/19, 10.5.64.0/18, 10.5.128.0/17, 10.6.0.0/15, 10.8.0.0/13, 10.16.0.0/12, 10.32.0.0/11, 10.64.0.0/10, 10.128.0.0/9, 11.0.0.0/8, 12.0.0.0/6, 16.0.0.0/4, 32.0.0.0/3, 64.0.0.0/2, 128.0.0.0/3, 160.0.0.0/5, 168.0.0.0/8, 169.0.0.0/9, 169.128.0.0/10, 169.192.0.0/11, 169.224.0.0/12, 169.240.0.0/13, 169.248.0.0/14, 169.252.0.0/15, 169.254.0.0/17, 169.254.128.4/30, 169.254.128.8/29, 169.254.128.16/28, 169.254.128.32/27, 169.254.128.64/26, 169.254.128.128/25, 169.254.129.0/24, 169.254.130.0/23, 169.254.132.0/22, 169.254.136.0/21, 169.254.144.0/20, 169.254.160.0/19, 169.254.192.0/18, 169.255.0.0/16, 170.0.0.0/7, 172.0.0.0/6, 176.0.0.0/4, 192.0.0.0/2}
    action: reroute
    nexthops:
      - 10.5.0.8
  Vpc/by-source-too Logical_Router_Policy 2:
    in: <Vpc/by-source-too Logical_Router>
    priority: 32452
    match: ip4 && ip4.src == {10.5.0.0/24} && ip4.dst == {0.0.0.0/5, 8.0.0.0/7, 10.0.0.0/14, 10.4.0.0/16, 10.5.1.0/24, 10.5.2.0/23, 10.5.4.0/22, 10.5.8.0/21, 10.5.16.0/20, 10.5.32.0/19, 10.5.64.0/18, 10.5.128.0/17, 10.6.0.0/15, 10.8.0.0/13, 10.16.0.0/12, 10.32.0.0/11, 10.64.0.0/10, 10.128.0.0/9, 11.0.0.0/8, 12.0.0.0/6, 16.0.0.0/4, 32.0.0.0/3, 64.0.0.0/2, 128.0.0.0/3, 160.0.0.0/5, 168.0.0.0/8, 169.0.0.0/9, 169.128.0.0/10, 169.192.0.0/11, 169.224.0.0/12, 169.240.0.0/13, 169.248.0.0/14, 169.252.0.0/15, 169.254.0.0/17, 169.254.128.4/30, 169.254.128.8/29, 169.254.128.16/28, 169.254.128.32/27, 169.254.128.64/26, 169.254.128.128/25, 169.254.129.0/24, 169.254.130.0/23, 169.254.132.0/22, 169.254.136.0/21, 169.254.144.0/20, 169.254.160.0/19, 169.254.192.0/18, 169.255.0.0/16, 170.0.0.0/7, 172.0.0.0/6, 176.0.0.0/4, 192.0.0.0/2}
    action: drop
  Vpc/by-source-too Logical_Router_Static_Route 2:
    in: <Vpc/by-source-too Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 10.5.0.8
    policy: dst-ip
  Vpc/by-source-too Logical_Router_Policy 3:
    in: <Vpc/by-source-too Logical_Router>
    priority: 1
    match: ip4 && ip4.dst == {0.0.0.0/5, 8.0.0.0/7, 10.0.0.0/14, 10.4.0.0/16, 10.5.1.0/24, 10.5.2.0/23, 10.5.4.0/22, 10.5.8.0/21, 10.5.16.0/20, 10.5.32.0/19, 10.5.64.0/18, 10.5.128.0/17, 10.6.0.0/15, 10.8.0.0/13, 10.16.0.0/12, 10.32.0.0/11, 10.64.0.0/10, 10.128.0.0/9, 11.0.0.0/8, 12.0.0.0/6, 16.0.0.0/4, 32.0.0.0/3, 64.0.0.0/2, 128.0.0.0/3, 160.0.0.0/5, 168.0.0.0/8, 169.0.0.0/9, 169.128.0.0/10, 169.192.0.0/11, 169.224.0.0/12, 169.240.0.0/13, 169.248.0.0/14, 169.252.0.0/15, 169.254.0.0/17, 169.254.128.4/30, 169.254.128.8/29, 169.254.128.16/28, 169.254.128.32/27, 169.254.128.64/26, 169.254.128.128/25, 169.254.129.0/24, 169.254.130.0/23, 169.254.132.0/22, 169.254.136.0/21, 169.254.144.0/20, 169.254.160.0/19, 169.254.192.0/18, 169.255.0.0/16, 170.0.0.0/7, 172.0.0.0/6, 176.0.0.0/4, 192.0.0.0/2} && ip4.src == {0.0.0.0/5, 8.0.0.0/7, 10.0.0.0/14, 10.4.0.0/16, 10.5.0.0/24, 10.5.2.0/23, 10.5.4.0/22, 10.5.8.0/21, 10.5.16.0/20, 10.5.32.0/19, 10.5.64.0/18, 10.5.128.0/17, 10.6.0.0/15, 10.8.0.0/13, 10.16.0.0/12, 10.32.0.0/11, 10.64.0.0/10, 10.128.0.0/9, 11.0.0.0/8, 12.0.0.0/6, 16.0.0.0/4, 32.0.0.0/3, 64.0.0.0/2, 128.0.0.0/1}
    action: drop
  Vpc/by-source-too Logical_Switch:
    name: link/by-source-too
  Vpc/by-source-too Logical_Switch_Port 1:
    in: <Vpc/by-source-too Logical_Switch>
    name: link/by-source-too/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/by-source-too Logical_Switch_Port 2:
    in: <Vpc/by-source-too Logical_Switch>
    name: link/by-source-too/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/by-source-too/router
  Vpc/by-source-too Logical_Router_Port:
    in: <Vpc/by-source-too Logical_Router>
    name: link/by-source-too/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
reports:
  Vpc/a:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/a
      subnets: 1
      gateways: 0
      attachedNodes: 0
      joinCidrs:
        - 100.64.0.0/16
        - fd00:100:64::/112
      routesRepliesToNodes: true
      link: 274
  Vpc/by-source-too:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/by-source-too
      subnets: 1
      gateways: 0
      attachedNodes: 0
      link: 234
