rows: {}
reports:
  NetworkConfig/default:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Unsupported: This OVN cannot answer ARP for the ranges of foreign nodes, so there is no hybrid overlay. Upgrade to OVN 23.06 or later, or remove spec.hybridOverlay."
    Ready: "False Unsupported: This OVN cannot answer ARP for the ranges of foreign nodes, so there is no hybrid overlay. Upgrade to OVN 23.06 or later, or remove spec.hybridOverlay."
    Stalled: "True Unsupported: This OVN cannot answer ARP for the ranges of foreign nodes, so there is no hybrid overlay. Upgrade to OVN 23.06 or later, or remove spec.hybridOverlay."
    status:
      databaseSchema: 7.0.0
