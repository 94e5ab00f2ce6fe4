rows: {}
reports:
  MirrorSession/t/look:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotAccepted: Pod h uses its node's network and has no port of its own. Create a session with another sink."
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: "False RefNotAccepted: Pod h uses its node's network and has no port of its own. Create a session with another sink."
    Stalled: "True RefNotAccepted: Pod h uses its node's network and has no port of its own. Create a session with another sink."
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      nodeCounts:
        ready: 0
        total: 0
      sink: pod h
