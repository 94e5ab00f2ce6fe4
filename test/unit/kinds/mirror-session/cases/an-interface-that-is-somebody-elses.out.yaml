rows: {}
reports:
  MirrorSession/t/look:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False SinkDown: Node n2: Open vSwitch has a port mirror0 that is none of ours. Remove it, or make a session with another interface."
    Reconciling: "True SinkDown: Node n2: Open vSwitch has a port mirror0 that is none of ours. Remove it, or make a session with another interface."
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 2
      nodes:
        - n1
        - n2
      nodeCount: 2
      nodeCounts:
        ready: 1
        total: 2
      sink: mirror0 on the nodes
      mechanism: OpenVSwitch
