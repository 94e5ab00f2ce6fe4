rows: {}
reports:
  MirrorSession/t/a:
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
      sink: gre 192.0.2.200 key 7
      mechanism: OpenVSwitch
  MirrorSession/t/b:
    Accepted: "False PortTaken: The tunnel gre 192.0.2.200 key 7 is in use by MirrorSession t/a. Create a session with another key."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: "False PortTaken: The tunnel gre 192.0.2.200 key 7 is in use by MirrorSession t/a. Create a session with another key."
    Stalled: "True PortTaken: The tunnel gre 192.0.2.200 key 7 is in use by MirrorSession t/a. Create a session with another key."
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      nodeCounts:
        ready: 0
        total: 0
      sink: gre 192.0.2.200 key 7
  MirrorSession/t/c:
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
      sink: gre 192.0.2.200 key 8
      mechanism: OpenVSwitch
  MirrorSession/t/d:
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
      sink: erspan 192.0.2.200 index 8
      mechanism: OpenVSwitch
  MirrorSession/t/e:
    Accepted: "False PortTaken: The tunnel erspan 192.0.2.200 index 8 is in use by MirrorSession t/d. Create a session with another index."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: "False PortTaken: The tunnel erspan 192.0.2.200 index 8 is in use by MirrorSession t/d. Create a session with another index."
    Stalled: "True PortTaken: The tunnel erspan 192.0.2.200 index 8 is in use by MirrorSession t/d. Create a session with another index."
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      nodeCounts:
        ready: 0
        total: 0
      sink: erspan 192.0.2.200 index 8
