rows:
  Vpc/home Logical_Router:
    name: vpc/home
  Vpc/home Load_Balancer_Group:
    name: laws/Vpc/home
    load_balancer:
      - <Service/kube-system/kube-dns Load_Balancer>
  Vpc/home Logical_Router_Static_Route:
    in: <Vpc/home Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.64.0.1
    policy: dst-ip
  Vpc/home Logical_Router_Policy 1:
    in: <Vpc/home Logical_Router>
    priority: 17000
    match: ip4.dst == {100.64.0.0/16}
    action: allow
  Vpc/home Logical_Router_Policy 2:
    in: <Vpc/home Logical_Router>
    priority: 17500
    match: ip4.dst == {10.96.0.0/16}
    action: drop
  Vpc/home Logical_Router_Policy 3:
    in: <Vpc/home Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/home Logical_Router_Policy 4:
    in: <Vpc/home Logical_Router>
    priority: 10500
    match: ip4.src == 100.64.0.0/16
    action: drop
  Vpc/home Port_Group:
    name: <Vpc/home Port_Group>
    external_ids:
      vpc: home
    ports:
      - <Subnet/home Logical_Switch_Port>
  Vpc/home Logical_Switch:
    name: join/home
    load_balancer_group:
      - <Vpc/home Load_Balancer_Group>
  Vpc/home Logical_Router_Port:
    in: <Vpc/home Logical_Router>
    name: join/home/router
    mac: 0a:58:64:40:00:01
    networks:
      - 100.64.0.1/16
  Vpc/home Logical_Switch_Port:
    in: <Vpc/home Logical_Switch>
    name: join/home/switch
    type: router
    addresses:
      - router
    options:
      router-port: join/home/router
  Vpc/home ACL:
    in: <Vpc/home Logical_Switch>
    tier: 0
    priority: 31250
    direction: from-lport
    action: drop
    options:
      apply-after-lb: "true"
    match: ip4.dst == 10.96.0.0/16
  Vpc/attached Logical_Router:
    name: vpc/attached
  Vpc/attached Load_Balancer_Group:
    name: laws/Vpc/attached
  Vpc/attached Logical_Router_Static_Route 1:
    in: <Vpc/attached Logical_Router>
    ip_prefix: 0.0.0.0/0
    nexthop: 100.65.0.1
    policy: dst-ip
  Vpc/attached Logical_Router_Policy 1:
    in: <Vpc/attached Logical_Router>
    priority: 17000
    match: ip4.dst == {100.65.0.0/16}
    action: allow
  Vpc/attached Logical_Router_Policy 2:
    in: <Vpc/attached Logical_Router>
    priority: 17500
    match: ip4.dst == {10.96.0.0/29, 10.96.0.8/31, 10.96.0.11/32, 10.96.0.12/30, 10.96.0.16/28, 10.96.0.32/27, 10.96.0.64/26, 10.96.0.128/25, 10.96.1.0/24, 10.96.2.0/23, 10.96.4.0/22, 10.96.8.0/21, 10.96.16.0/20, 10.96.32.0/19, 10.96.64.0/18, 10.96.128.0/17}
    action: drop
  Vpc/attached Logical_Router_Policy 3:
    in: <Vpc/attached Logical_Router>
    priority: 1
    match: ip4
    action: drop
  Vpc/attached Logical_Router_Policy 4:
    in: <Vpc/attached Logical_Router>
    priority: 10500
    match: ip4.src == 100.65.0.0/16
    action: drop
  Vpc/attached Logical_Router_Policy 5:
    in: <Vpc/attached Logical_Router>
    priority: 17000
    match: ip4.dst == {169.254.128.0/30, 10.96.0.10/32}
    action: allow
  Vpc/attached Logical_Router_Policy 6:
    in: <Vpc/attached Logical_Router>
    priority: 17000
    match: ip6.dst == {fdc7:9b1e:5ad2:1::/126}
    action: allow
  Vpc/attached Port_Group:
    name: <Vpc/attached Port_Group>
    external_ids:
      vpc: attached
    ports:
      - <Subnet/attached Logical_Switch_Port>
  Vpc/attached Logical_Switch 1:
    name: join/attached
    load_balancer_group:
      - <Vpc/attached Load_Balancer_Group>
  Vpc/attached Logical_Router_Port 1:
    in: <Vpc/attached Logical_Router>
    name: join/attached/router
    mac: 0a:58:64:41:00:01
    networks:
      - 100.65.0.1/16
  Vpc/attached Logical_Switch_Port 1:
    in: <Vpc/attached Logical_Switch 1>
    name: join/attached/switch
    type: router
    addresses:
      - router
    options:
      router-port: join/attached/router
  Vpc/attached ACL:
    in: <Vpc/attached Logical_Switch 1>
    tier: 0
    priority: 31250
    direction: from-lport
    action: drop
    options:
      apply-after-lb: "true"
    match: ip4.dst == 10.96.0.0/16
  Vpc/attached Logical_Switch 2:
    name: link/attached
  Vpc/attached Logical_Switch_Port 2:
    in: <Vpc/attached Logical_Switch 2>
    name: link/attached/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/attached Logical_Switch_Port 3:
    in: <Vpc/attached Logical_Switch 2>
    name: link/attached/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/attached/router
  Vpc/attached Logical_Router_Port 2:
    in: <Vpc/attached Logical_Router>
    name: link/attached/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
  Vpc/attached Logical_Router_Static_Route 2:
    in: <Vpc/attached Logical_Router>
    ip_prefix: 10.96.0.10/32
    nexthop: 169.254.128.2
    policy: dst-ip
  Vpc/private Logical_Router:
    name: vpc/private
  Vpc/private Load_Balancer_Group:
    name: laws/Vpc/private
  Vpc/private Logical_Switch:
    name: link/private
  Vpc/private Logical_Switch_Port 1:
    in: <Vpc/private Logical_Switch>
    name: link/private/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/private Logical_Switch_Port 2:
    in: <Vpc/private Logical_Switch>
    name: link/private/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/private/router
  Vpc/private Logical_Router_Port:
    in: <Vpc/private Logical_Router>
    name: link/private/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
  Vpc/private Logical_Router_Static_Route:
    in: <Vpc/private Logical_Router>
    ip_prefix: 10.96.0.10/32
    nexthop: 169.254.128.2
    policy: dst-ip
  Vpc/without Logical_Router:
    name: vpc/without
  Vpc/without Load_Balancer_Group:
    name: laws/Vpc/without
  Vpc/without Logical_Switch:
    name: link/without
  Vpc/without Logical_Switch_Port 1:
    in: <Vpc/without Logical_Switch>
    name: link/without/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/without Logical_Switch_Port 2:
    in: <Vpc/without Logical_Switch>
    name: link/without/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/without/router
  Vpc/without Logical_Router_Port:
    in: <Vpc/without Logical_Router>
    name: link/without/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
  Vpc/mistaken Logical_Router:
    name: vpc/mistaken
  Vpc/mistaken Load_Balancer_Group:
    name: laws/Vpc/mistaken
  Vpc/mistaken Logical_Switch:
    name: link/mistaken
  Vpc/mistaken Logical_Switch_Port 1:
    in: <Vpc/mistaken Logical_Switch>
    name: link/mistaken/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/mistaken Logical_Switch_Port 2:
    in: <Vpc/mistaken Logical_Switch>
    name: link/mistaken/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/mistaken/router
  Vpc/mistaken Logical_Router_Port:
    in: <Vpc/mistaken Logical_Router>
    name: link/mistaken/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
  Vpc/mistaken Logical_Router_Static_Route:
    in: <Vpc/mistaken Logical_Router>
    ip_prefix: 10.96.0.10/32
    nexthop: 169.254.128.2
    policy: dst-ip
  Vpc/missing Logical_Router:
    name: vpc/missing
  Vpc/missing Load_Balancer_Group:
    name: laws/Vpc/missing
  Vpc/missing Logical_Switch:
    name: link/missing
  Vpc/missing Logical_Switch_Port 1:
    in: <Vpc/missing Logical_Switch>
    name: link/missing/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/missing Logical_Switch_Port 2:
    in: <Vpc/missing Logical_Switch>
    name: link/missing/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/missing/router
  Vpc/missing Logical_Router_Port:
    in: <Vpc/missing Logical_Router>
    name: link/missing/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
  Vpc/covered Logical_Router:
    name: vpc/covered
  Vpc/covered Load_Balancer_Group:
    name: laws/Vpc/covered
  Vpc/covered Logical_Switch:
    name: link/covered
  Vpc/covered Logical_Switch_Port 1:
    in: <Vpc/covered Logical_Switch>
    name: link/covered/node
    type: localport
    addresses:
      - 0a:58:a9:fe:80:02 169.254.128.2 fdc7:9b1e:5ad2:1::2
  Vpc/covered Logical_Switch_Port 2:
    in: <Vpc/covered Logical_Switch>
    name: link/covered/switch
    type: router
    addresses:
      - router
    options:
      router-port: link/covered/router
  Vpc/covered Logical_Router_Port:
    in: <Vpc/covered Logical_Router>
    name: link/covered/router
    mac: 0a:58:a9:fe:80:01
    networks:
      - 169.254.128.1/30
      - fdc7:9b1e:5ad2:1::1/126
reports:
  Vpc/home:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/home
      subnets: 1
      gateways: 0
      attachedNodes: 0
      joinCidrs:
        - 100.64.0.0/16
      routesRepliesToNodes: true
      link: 88
  Vpc/attached:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/attached
      subnets: 1
      gateways: 0
      attachedNodes: 0
      joinCidrs:
        - 100.65.0.0/16
      routesRepliesToNodes: true
      link: 1662
      clusterServices:
        - kube-system/kube-dns
  Vpc/private:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/private
      subnets: 0
      gateways: 0
      attachedNodes: 0
      link: 2121
      clusterServices:
        - kube-system/kube-dns
  Vpc/without:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      router: vpc/without
      subnets: 0
      gateways: 0
      attachedNodes: 0
      link: 680
  Vpc/mistaken:
    Accepted: True Accepted
    ResolvedRefs: "False ServiceOutOfReach: Service kube-system/hidden (clusterServices) has no ClusterIP, so it can only be used inside its own Vpc. List a Service with a ClusterIP."
    Programmed: True Programmed
    Ready: "False ServiceOutOfReach: Service kube-system/hidden (clusterServices) has no ClusterIP, so it can only be used inside its own Vpc. List a Service with a ClusterIP."
    Stalled: "True ServiceOutOfReach: Service kube-system/hidden (clusterServices) has no ClusterIP, so it can only be used inside its own Vpc. List a Service with a ClusterIP."
    status:
      router: vpc/mistaken
      subnets: 0
      gateways: 0
      attachedNodes: 0
      link: 1705
      clusterServices:
        - kube-system/kube-dns
  Vpc/missing:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Service kube-system/nowhere (clusterServices) not found. Create it, or remove the entry: kubectl get services -A"
    Programmed: True Programmed
    Ready: "False RefNotFound: Service kube-system/nowhere (clusterServices) not found. Create it, or remove the entry: kubectl get services -A"
    Stalled: "True RefNotFound: Service kube-system/nowhere (clusterServices) not found. Create it, or remove the entry: kubectl get services -A"
    status:
      router: vpc/missing
      subnets: 0
      gateways: 0
      attachedNodes: 0
      link: 1411
  Vpc/covered:
    Accepted: True Accepted
    ResolvedRefs: "False ServiceOverlaps: Service kube-system/kube-dns (clusterServices) has an address in Subnet covered of this Vpc, so pods look for it there. Replace the Subnet by one with another range, or remove the entry."
    Programmed: True Programmed
    Ready: "False ServiceOverlaps: Service kube-system/kube-dns (clusterServices) has an address in Subnet covered of this Vpc, so pods look for it there. Replace the Subnet by one with another range, or remove the entry."
    Stalled: "True ServiceOverlaps: Service kube-system/kube-dns (clusterServices) has an address in Subnet covered of this Vpc, so pods look for it there. Replace the Subnet by one with another range, or remove the entry."
    status:
      router: vpc/covered
      subnets: 1
      gateways: 0
      attachedNodes: 0
      link: 557
