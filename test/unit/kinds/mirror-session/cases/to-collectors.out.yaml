rows: {}
reports:
  MirrorSession/t/gre:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Mirroring
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 2
      nodes:
        - n1
        - n2
      nodeCount: 2
      nodeCounts:
        ready: 2
        total: 2
      sink: gre 192.0.2.200 key 7
      mechanism: OpenVSwitch
  MirrorSession/t/erspan:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Mirroring
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 2
      nodes:
        - n1
        - n2
      nodeCount: 2
      nodeCounts:
        ready: 2
        total: 2
      sink: erspan fd02::200 index 3
      mechanism: OpenVSwitch
