rows: {}
reports:
  MirrorSession/t/second:
    Accepted: "False PortTaken: Interface mirror0 is in use by MirrorSession t/first. Create a session with another one, for example mirror2."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: "False PortTaken: Interface mirror0 is in use by MirrorSession t/first. Create a session with another one, for example mirror2."
    Stalled: "True PortTaken: Interface mirror0 is in use by MirrorSession t/first. Create a session with another one, for example mirror2."
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      nodeCounts:
        ready: 0
        total: 0
      sink: mirror0 on the nodes
  MirrorSession/t/first:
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
      sink: mirror0 on the nodes
      mechanism: OpenVSwitch
  MirrorSession/t/over:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Expired: Expired at 2026-01-01T01:00:00Z. To continue, raise spec.expiresAfterSeconds, which counts from status.startedAt."
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      nodeCounts:
        ready: 0
        total: 0
      sink: mirror1 on the nodes
  MirrorSession/t/free:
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
      sink: mirror1 on the nodes
      mechanism: OpenVSwitch
