rows: {}
reports:
  MirrorSession/t/look:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False SinkDown: Sink pod s is not connected yet on node n2. See kubectl -n t describe pod s"
    Reconciling: "True SinkDown: Sink pod s is not connected yet on node n2. See kubectl -n t describe pod s"
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 2
      nodes:
        - n1
        - n2
      nodeCount: 2
      nodeCounts:
        ready: 0
        total: 2
      sink: pod s
      mechanism: OpenVSwitch
      relay:
        node: n2
        key: 2521671
        address: 172.30.0.12
