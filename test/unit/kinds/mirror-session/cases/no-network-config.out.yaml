rows: {}
reports:
  MirrorSession/t/look:
    Accepted: True Accepted
    ResolvedRefs: "False NoNetworkConfig: There is no NetworkConfig \"default\", which holds the settings of this installation. Create it: kubectl apply -f - <<< '{\"apiVersion\":\"subnetes.io/v1alpha1\",\"kind\":\"NetworkConfig\",\"metadata\":{\"name\":\"default\"}}'"
    Programmed: "False Withheld: No traffic is mirrored."
    Ready: "False NoNetworkConfig: There is no NetworkConfig \"default\", which holds the settings of this installation. Create it: kubectl apply -f - <<< '{\"apiVersion\":\"subnetes.io/v1alpha1\",\"kind\":\"NetworkConfig\",\"metadata\":{\"name\":\"default\"}}'"
    Stalled: "True NoNetworkConfig: There is no NetworkConfig \"default\", which holds the settings of this installation. Create it: kubectl apply -f - <<< '{\"apiVersion\":\"subnetes.io/v1alpha1\",\"kind\":\"NetworkConfig\",\"metadata\":{\"name\":\"default\"}}'"
    status:
      startedAt: 2026-01-01T00:00:00Z
      expiresAt: 2026-01-01T01:00:00Z
      pods: 0
      nodes: []
      nodeCount: 0
      sink: pod s
