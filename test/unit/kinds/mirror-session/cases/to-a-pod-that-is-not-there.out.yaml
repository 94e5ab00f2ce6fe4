rows: {}
reports:
  MirrorSession/t/look:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Sink pod z not found in namespace t. Mirroring starts when it runs; or create a session with another sink."
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: "False RefNotFound: Sink pod z not found in namespace t. Mirroring starts when it runs; or create a session with another sink."
    Stalled: "True RefNotFound: Sink pod z not found in namespace t. Mirroring starts when it runs; or create a session with another sink."
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      nodeCounts:
        ready: 0
        total: 0
      sink: pod z
