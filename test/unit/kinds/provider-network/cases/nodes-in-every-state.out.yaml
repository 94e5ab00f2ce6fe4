rows: {}
reports:
  ProviderNetwork/ext:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesFailing: 3 of 7 nodes are not connected; node rolled-back: Behind br-ext the node no longer heard 192.0.2.1."
    Stalled: "True NodesFailing: 3 of 7 nodes are not connected; node rolled-back: Behind br-ext the node no longer heard 192.0.2.1."
    status:
      nodes:
        total: 7
        ready: 2
      nodeCounts:
        total: 7
        ready: 2
      failing:
        - node: on-its-way
        - node: rolled-back
          reason: RolledBack
        - node: without-a-link
          reason: LinkDown
        - node: without-an-agent
        - node: without-the-card
          reason: InterfaceNotFound
