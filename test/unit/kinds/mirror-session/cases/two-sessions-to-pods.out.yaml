rows: {}
reports:
  MirrorSession/t/younger:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesPending: 0 of 2 nodes mirror. Waiting for n1, n2."
    Reconciling: "True NodesPending: 0 of 2 nodes mirror. Waiting for n1, n2."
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
        key: 16316194
        address: 172.30.0.12
  MirrorSession/t/older:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NodesPending: 0 of 2 nodes mirror. Waiting for n1, n2."
    Reconciling: "True NodesPending: 0 of 2 nodes mirror. Waiting for n1, n2."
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
        key: 9538786
        address: 172.30.0.12
