rows: {}
reports:
  MirrorSession/t/look:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Expired: Expired at 2026-01-01T00:10:00Z. To continue, raise spec.expiresAfterSeconds, which counts from status.startedAt."
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T00:10:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      nodeCounts:
        ready: 0
        total: 0
      sink: mirror0 on the nodes
