rows: {}
reports:
  MirrorSession/t/look:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotPermitted: NetworkConfig default does not permit mirroring to interfaces of the nodes. The network admin can set spec.mirroring.nodeInterfaces to Allowed."
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: "False RefNotPermitted: NetworkConfig default does not permit mirroring to interfaces of the nodes. The network admin can set spec.mirroring.nodeInterfaces to Allowed."
    Stalled: "True RefNotPermitted: NetworkConfig default does not permit mirroring to interfaces of the nodes. The network admin can set spec.mirroring.nodeInterfaces to Allowed."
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
  MirrorSession/t/gre:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotPermitted: NetworkConfig default does not permit collector 192.0.2.200. The network admin can add it to spec.mirroring.collectors."
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: "False RefNotPermitted: NetworkConfig default does not permit collector 192.0.2.200. The network admin can add it to spec.mirroring.collectors."
    Stalled: "True RefNotPermitted: NetworkConfig default does not permit collector 192.0.2.200. The network admin can add it to spec.mirroring.collectors."
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      nodeCounts:
        ready: 0
        total: 0
      sink: gre 192.0.2.200 key 0
  MirrorSession/t/erspan:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotPermitted: NetworkConfig default does not permit collector fd02::200. The network admin can add it to spec.mirroring.collectors."
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: "False RefNotPermitted: NetworkConfig default does not permit collector fd02::200. The network admin can add it to spec.mirroring.collectors."
    Stalled: "True RefNotPermitted: NetworkConfig default does not permit collector fd02::200. The network admin can add it to spec.mirroring.collectors."
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      nodeCounts:
        ready: 0
        total: 0
      sink: erspan fd02::200 index 1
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
