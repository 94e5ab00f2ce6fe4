rows: {}
reports:
  BGPPeer/fabric:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True AddressesLeftOut: The address 172.30.0.11 of Service t/web belongs to node n1, so it is not announced. Give the Service another address, or narrow the entry of announce."
    status:
      nodes: 1
      nodeCounts:
        ready: 1
        total: 1
      sessions: 1/1
      announced: 1
      learnt: 0
      prefixes:
        - 198.18.0.1/32
