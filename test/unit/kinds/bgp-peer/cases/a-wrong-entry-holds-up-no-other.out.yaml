rows:
  BGPPeer/fabric Address_Set:
    name: <BGPPeer/fabric Address_Set>
    addresses:
      - 0.0.0.0/2
      - 100.0.0.0/10
      - 100.128.0.0/9
      - 100.65.0.0/16
      - 100.66.0.0/15
      - 100.68.0.0/14
      - 100.72.0.0/13
      - 100.80.0.0/12
      - 100.96.0.0/11
      - 101.0.0.0/8
      - 102.0.0.0/7
      - 104.0.0.0/5
      - 112.0.0.0/4
      - 128.0.0.0/3
      - 160.0.0.0/5
      - 168.0.0.0/6
      - 172.0.0.0/12
      - 172.128.0.0/9
      - 172.16.0.0/13
      - 172.24.0.0/14
      - 172.28.0.0/15
      - 172.30.0.0/29
      - 172.30.0.10/32
      - 172.30.0.12/30
      - 172.30.0.128/25
      - 172.30.0.16/28
      - 172.30.0.32/27
      - 172.30.0.64/26
      - 172.30.0.8/31
      - 172.30.1.0/24
      - 172.30.128.0/17
      - 172.30.16.0/20
      - 172.30.2.0/23
      - 172.30.32.0/19
      - 172.30.4.0/22
      - 172.30.64.0/18
      - 172.30.8.0/21
      - 172.31.0.0/16
      - 172.32.0.0/11
      - 172.64.0.0/10
      - 173.0.0.0/8
      - 174.0.0.0/7
      - 176.0.0.0/4
      - 192.0.0.0/2
      - 64.0.0.0/3
      - 96.0.0.0/6
  BGPPeer/fabric ACL 1:
    in: <Vpc/default Logical_Switch>
    tier: 0
    priority: 30450
    direction: from-lport
    match: (ip4.src == {10.1.0.0/24} && ip4.dst == $<BGPPeer/fabric Address_Set>) || (ip4.dst == {10.1.0.0/24} && ip4.src == $<BGPPeer/fabric Address_Set>)
    action: allow-stateless
  BGPPeer/fabric ACL 2:
    in: <Vpc/default Logical_Switch>
    tier: 0
    priority: 30450
    direction: to-lport
    match: (ip4.src == {10.1.0.0/24} && ip4.dst == $<BGPPeer/fabric Address_Set>) || (ip4.dst == {10.1.0.0/24} && ip4.src == $<BGPPeer/fabric Address_Set>)
    action: allow-stateless
reports:
  BGPPeer/fabric:
    Accepted: True Accepted
    ResolvedRefs: "False NotAnnounceable: Subnet hidden has source NAT, so its pods would answer from another address. Write egress.snat: Disabled there, or list the clients in egress.snatExceptions."
    Programmed: True Programmed
    Ready: "False NotAnnounceable: Subnet hidden has source NAT, so its pods would answer from another address. Write egress.snat: Disabled there, or list the clients in egress.snatExceptions."
    Stalled: "True NotAnnounceable: Subnet hidden has source NAT, so its pods would answer from another address. Write egress.snat: Disabled there, or list the clients in egress.snatExceptions."
    status:
      nodes: 1
      nodeCounts:
        ready: 0
        total: 1
      sessions: 0/1
      announced: 0
      learnt: 0
      prefixes:
        - 10.1.0.0/24
        - 198.18.0.1/32
      failing:
        - node: n1
          router: 172.30.0.1
      announcements:
        - loadBalancerIPPool: public
          ranges:
            - 198.18.0.1-198.18.0.9
          from: Nodes
        - subnet: open
          ranges:
            - 10.1.0.0/24
          from: Nodes
