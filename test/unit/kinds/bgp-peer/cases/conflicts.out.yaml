rows: {}
reports:
  BGPPeer/edited:
    Accepted: "False ASNConflict: Node n1 has AS number 65001 from BGPPeer incumbent, and a node has only one. Write localASN: 65001, or select other nodes."
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False ASNConflict: Node n1 has AS number 65001 from BGPPeer incumbent, and a node has only one. Write localASN: 65001, or select other nodes."
    Stalled: "True ASNConflict: Node n1 has AS number 65001 from BGPPeer incumbent, and a node has only one. Write localASN: 65001, or select other nodes."
    status:
      nodes: 2
      nodeCounts:
        ready: 1
        total: 2
      sessions: 2/2
      announced: 0
      learnt: 0
      failing:
        - node: n1
          router: 172.30.0.2
          reason: ASNConflict
  BGPPeer/greedy:
    Accepted: "False RouterTaken: Node n1 has a session with 172.30.0.1 from BGPPeer incumbent. Remove this router and add the entries to that BGPPeer, or select other nodes."
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False RouterTaken: Node n1 has a session with 172.30.0.1 from BGPPeer incumbent. Remove this router and add the entries to that BGPPeer, or select other nodes."
    Stalled: "True RouterTaken: Node n1 has a session with 172.30.0.1 from BGPPeer incumbent. Remove this router and add the entries to that BGPPeer, or select other nodes."
    status:
      nodes: 1
      nodeCounts:
        ready: 0
        total: 1
      sessions: 0/1
      announced: 0
      learnt: 0
      failing:
        - node: n1
          router: 172.30.0.1
          reason: RouterTaken
  BGPPeer/incumbent:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Established
    status:
      nodes: 2
      nodeCounts:
        ready: 2
        total: 2
      sessions: 2/2
      announced: 0
      learnt: 0
