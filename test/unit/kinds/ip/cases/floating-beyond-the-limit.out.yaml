rows: {}
reports:
  IP/t/one:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The address is reserved. Set spec.target to use it."
    status:
      ipv4: 192.0.2.150
  IP/t/two:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The address is reserved. Set spec.target to use it."
    status:
      ipv4: 192.0.2.151
  IP/t/three:
    Accepted: "False QuotaExceeded: Namespace t has 2 IPs in Subnet campus, which is its limit (spec.limits.addressesPerNamespace). Release one: kubectl -n t get ips --field-selector spec.subnet=campus"
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False QuotaExceeded: Namespace t has 2 IPs in Subnet campus, which is its limit (spec.limits.addressesPerNamespace). Release one: kubectl -n t get ips --field-selector spec.subnet=campus"
    Stalled: "True QuotaExceeded: Namespace t has 2 IPs in Subnet campus, which is its limit (spec.limits.addressesPerNamespace). Release one: kubectl -n t get ips --field-selector spec.subnet=campus"
    status: {}
