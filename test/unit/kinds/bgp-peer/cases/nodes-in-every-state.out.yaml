rows: {}
reports:
  BGPPeer/fabric:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True SessionsDown: 3 of 6 sessions have a problem. Node n2, router eth2: The node has no NIC eth2."
    status:
      nodes: 3
      nodeCounts:
        ready: 1
        total: 3
      sessions: 3/6
      announced: 0
      learnt: 3
      failing:
        - node: n2
          router: eth2
          reason: InterfaceNotFound
        - node: n3
          router: 172.30.0.1
        - node: n3
          router: eth2
