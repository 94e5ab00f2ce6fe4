rows: {}
reports:
  MirrorSession/t/look:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotPermitted: NetworkConfig default does not permit namespace t to mirror to nodes or collectors. The network admin can change spec.mirroring.namespaceSelector, or label the namespace."
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: "False RefNotPermitted: NetworkConfig default does not permit namespace t to mirror to nodes or collectors. The network admin can change spec.mirroring.namespaceSelector, or label the namespace."
    Stalled: "True RefNotPermitted: NetworkConfig default does not permit namespace t to mirror to nodes or collectors. The network admin can change spec.mirroring.namespaceSelector, or label the namespace."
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
  MirrorSession/t/pod:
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
        key: 8022153
        address: 172.30.0.12
