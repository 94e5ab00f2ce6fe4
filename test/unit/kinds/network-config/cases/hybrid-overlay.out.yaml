rows: {}
reports:
  NetworkConfig/default:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True PeersOmitted: Foreign node w2 is not announced: its annotation k8s.ovn.org/hybrid-overlay-distributed-router-gateway-mac has no unicast MAC address for its range. Start hybrid-overlay-node on that node, or see its log."
    status:
      databaseSchema: 7.3.0
      hybridOverlay:
        subnet: default
        vni: 4097
        port: 4789
        connected: 2/3
        peers:
          - name: endpoint/rack
            address: 192.0.2.70
            mac: 02:00:00:00:07:01
            cidrs:
              - 10.244.200.0/24
          - name: w1
            address: 192.0.2.21
            mac: 00:15:5d:0a:0b:0c
            cidrs:
              - 10.244.21.0/24
        nodeCidrs:
          - 10.244.0.0/23
        omitted:
          - name: w2
            reason: NotAnnounced
            message: "Foreign node w2 is not announced: its annotation k8s.ovn.org/hybrid-overlay-distributed-router-gateway-mac has no unicast MAC address for its range. Start hybrid-overlay-node on that node, or see its log."
