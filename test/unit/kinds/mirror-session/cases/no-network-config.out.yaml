rows: {}
reports:
  MirrorSession/t/look:
    Accepted: True Accepted
    ResolvedRefs: 'False NoNetworkConfig: There is no NetworkConfig "default", which holds the settings of this installation. Ask the network admin to create it.'
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: 'False NoNetworkConfig: There is no NetworkConfig "default", which holds the settings of this installation. Ask the network admin to create it.'
    Stalled: 'True NoNetworkConfig: There is no NetworkConfig "default", which holds the settings of this installation. Ask the network admin to create it.'
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      nodeCounts:
        ready: 0
        total: 0
      sink: pod s
