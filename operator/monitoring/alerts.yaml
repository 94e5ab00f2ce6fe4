# Generated from crds/schemas and operator/install by `make generate`: do not edit.
groups:
  - name: subnetes
    rules:
      - alert: SubnetesNoLeader
        expr: absent(subnetes_leader{program="controller"} == 1)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No replica of the Subnetes controller is the leader
          description: Running pods keep their network. New pods wait for an address, and changes of networks, policies and Services have no effect.
          runbook: operator/monitoring/README.md#subnetesnoleader
      - alert: SubnetesProgramDown
        expr: up{namespace="subnetes-system"} == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.pod }} does not answer"
          description: If an agent is down, its pods stay connected, and new pods on the node wait. The node's Gateways and its tunnels to other clusters move to other nodes, and BGP routers prefer other nodes. A controller that is down has no effect, as long as another controller leads.
          runbook: operator/monitoring/README.md#subnetesprogramdown
      - alert: SubnetesBGPSessionDown
        expr: subnetes_bgp_session_up == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The BGP session of {{ $labels.pod }} with {{ $labels.router }} is down
          description: This router sends nothing to the node. Services with externalTrafficPolicy Local get no external traffic at their endpoints on this node, unless the node has a session with another router.
          runbook: operator/monitoring/README.md#subnetesbgpsessiondown
      - alert: SubnetesDatabaseRefuses
        expr: increase(subnetes_line_failures_total{program="controller"}[10m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Objects can not be programmed in OVN
          description: The objects concerned keep their last working state; all others are not affected.
          runbook: operator/monitoring/README.md#subnetesdatabaserefuses
      - alert: SubnetesOvnHasKnownFaults
        expr: count by (version) (subnetes_ovn_known_fault) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: OVN {{ $labels.version }} has known faults
          description: The network works, but these faults weaken the isolation of tenants. SECURITY.md lists them.
          runbook: operator/monitoring/README.md#subnetesovnhasknownfaults
      - alert: SubnetesNorthdResultsDiffered
        expr: sum(increase(subnetes_northd_checks_total{result="different"}[6h])) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: ovn-northd had computed wrong flows
          description: Until the controller's check repaired the flows, packets may have been dropped, or have reached the wrong network. The fault can return with the next change. The alert ends six hours after the last repair.
          runbook: operator/monitoring/README.md#subnetesnorthdresultsdiffered
      - alert: SubnetesRowsContested
        expr: sum by (program) (increase(subnetes_line_heals_total[30m])) > 10
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Another client keeps changing what the {{ $labels.program }} wrote to its database
          description: After each change by the other client, packets may be dropped until Subnetes has restored its configuration.
          runbook: operator/monitoring/README.md#subnetesrowscontested
      - alert: SubnetesPodsWaitForNetwork
        expr: histogram_quantile(0.99, sum by (le, part) (rate(subnetes_cni_add_seconds_bucket[10m]))) > 10
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Pods wait more than 10 s for their network: {{ $labels.part }}"
          description: Pods stay in ContainerCreating for longer.
          runbook: operator/monitoring/README.md#subnetespodswaitfornetwork
      - alert: SubnetesApiErrors
        expr: sum by (program) (rate(subnetes_api_requests_total{status=~"0|5.."}[10m])) / sum by (program) (rate(subnetes_api_requests_total[10m])) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: More than a tenth of the requests of the {{ $labels.program }} to the API server fail
          description: "Everything that needs the API server is slow: new pods, changes of networks. Running pods keep their network."
          runbook: operator/monitoring/README.md#subnetesapierrors
      - alert: SubnetesWatchBroken
        expr: count by (program, resource) (subnetes_watch_broken_seconds > 60)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: The {{ $labels.program }} cannot watch {{ $labels.resource }}
          description: Running pods keep their network. Changes of these objects take effect late or not at all, and new pods may wait for their network.
          runbook: operator/monitoring/README.md#subneteswatchbroken
      - alert: SubnetesTunnelsBroken
        expr: subnetes_tunnel_peers{loses!="nothing"} > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Tunnels from {{ $labels.instance }} to other nodes lose {{ $labels.loses }} packets
          description: If all packets get lost, pods on these nodes cannot reach each other. If large ones do, connections open and then hang.
          runbook: operator/monitoring/README.md#subnetestunnelsbroken
      - alert: SubnetesEncryptionIncomplete
        expr: subnetes_encryption_enforced == 0 or subnetes_encryption_pairs_encrypted < subnetes_encryption_pairs
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: Not all pairs of nodes are encrypted
          description: Before encryption is enforced, these pairs of nodes exchange unencrypted traffic. Afterwards their pods cannot reach each other.
          runbook: operator/monitoring/README.md#subnetesencryptionincomplete
      - alert: SubnetesKeysNotReplaced
        expr: subnetes_encryption_key_age_seconds > 32 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The keys of encryption were not replaced after 30 days
          description: Traffic stays encrypted with the old keys.
          runbook: operator/monitoring/README.md#subneteskeysnotreplaced
      - alert: SubnetesDatabaseMemberLost
        expr: max by (database) (subnetes_database_members < subnetes_database_members_wanted)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The {{ $labels.database }} database of the bundled OVN lacks a member
          description: There is no effect while two of the database's three replicas (members) are left. Without a majority, new pods get no network until the database is back or rebuilt.
          runbook: operator/monitoring/README.md#subnetesdatabasememberlost
      - alert: SubnetesOvnDeploymentDown
        expr: max by (deployment) (subnetes_ovn_deployment_ready) == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.deployment }} has no ready pod"
          description: Without ovn-keeper, lost members of the databases are neither reported nor replaced. Without ovn-certificates, new nodes get no network, and the certificates of existing nodes begin to expire in 30 days.
          runbook: operator/monitoring/README.md#subnetesovndeploymentdown
      - alert: SubnetesCertificateEndsSoon
        expr: min by (certificate) (subnetes_certificate_expiration_timestamp_seconds) - time() < 21 * 86400
        for: 1h
        labels:
          severity: critical
        annotations:
          summary: The {{ $labels.certificate }} certificate for the OVN databases ends within 21 days
          description: After the certificate expires, no new connection to a database succeeds, so new pods get no network.
          runbook: operator/monitoring/README.md#subnetescertificateendssoon
      - alert: SubnetesNeighbourTableFull
        expr: increase(subnetes_neighbour_table_overflows_total[10m]) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: The {{ $labels.family }} neighbour table of {{ $labels.instance }} overflows
          description: The node and all its pods can't send packets to neighbours whose MAC address is not in the table yet.
          runbook: operator/monitoring/README.md#subnetesneighbourtablefull
