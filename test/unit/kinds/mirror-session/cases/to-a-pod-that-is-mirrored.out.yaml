rows: {}
reports:
  MirrorSession/t/look:
    Accepted: "False SinkIsMirrored: Pod a1 is the sink and is also selected by podSelector. Select other pods, or create a session with another sink."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: "False SinkIsMirrored: Pod a1 is the sink and is also selected by podSelector. Select other pods, or create a session with another sink."
    Stalled: "True SinkIsMirrored: Pod a1 is the sink and is also selected by podSelector. Select other pods, or create a session with another sink."
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      nodeCounts:
        ready: 0
        total: 0
      sink: pod a1
