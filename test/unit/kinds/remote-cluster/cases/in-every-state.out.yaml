rows: {}
reports:
  RemoteCluster/west:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      nodes:
        - n1
      nodeCounts:
        ready: 1
        total: 1
      link: Encrypted
      offer:
        cluster: east
        nodes:
          - address: 203.0.113.11
            publicKey: CCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCA=
        mtu: 1500
        encryption: Required
        peerings:
          - vpc: red
            peer: green
            cidrs:
              - 10.1.0.0/24
            peerCidrs:
              - 10.2.0.0/16
            mtu: 1400
      heard:
        cluster: west
        nodes:
          - address: 198.51.100.2
        encryption: Required
        peerings: []
  RemoteCluster/north:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False ClusterUnreachable: It does not answer."
    Reconciling: "True ClusterUnreachable: It does not answer."
    status:
      nodes:
        - n1
      nodeCounts:
        ready: 1
        total: 1
      link: Clear
      offer:
        cluster: east
        nodes:
          - address: 203.0.113.11
            publicKey: CCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCA=
        mtu: 1500
        encryption: Preferred
        peerings: []
      heard:
        cluster: north
        nodes: []
        peerings: []
  RemoteCluster/south:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False EncryptionRequired: Cluster east enforces encryption and cluster south does not, so no packets pass. Write encryption: Enabled into the NetworkConfig of south, or clearTraffic: Allowed into RemoteCluster south in cluster east."
    Stalled: "True EncryptionRequired: Cluster east enforces encryption and cluster south does not, so no packets pass. Write encryption: Enabled into the NetworkConfig of south, or clearTraffic: Allowed into RemoteCluster south in cluster east."
    status:
      nodes:
        - n1
      nodeCounts:
        ready: 1
        total: 1
      offer:
        cluster: east
        nodes:
          - address: 203.0.113.11
            publicKey: CCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCCA=
        mtu: 1500
        encryption: Required
        peerings: []
      heard:
        cluster: south
        nodes: []
        peerings: []
  RemoteCluster/far:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False NoEligibleNode: spec.placement.nodeSelector of RemoteCluster far selects no node. Label a node, or change the selector."
    Stalled: "True NoEligibleNode: spec.placement.nodeSelector of RemoteCluster far selects no node. Label a node, or change the selector."
    status:
      nodes: []
      nodeCounts:
        ready: 0
        total: 0
      offer:
        cluster: east
        nodes: []
        mtu: 1500
        encryption: Required
        peerings: []
  RemoteCluster/east:
    Accepted: "False ClusterNameInvalid: east is the name of this cluster. Delete this RemoteCluster, and create one with the clusterName of the other cluster."
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False ClusterNameInvalid: east is the name of this cluster. Delete this RemoteCluster, and create one with the clusterName of the other cluster."
    Stalled: "True ClusterNameInvalid: east is the name of this cluster. Delete this RemoteCluster, and create one with the clusterName of the other cluster."
    status: {}
