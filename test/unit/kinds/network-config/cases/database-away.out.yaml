rows: {}
reports:
  NetworkConfig/default:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: "Unknown DatabaseUnreachable: The northbound database does not answer: see whether OVN central runs, and spec.database.northbound."
    Ready: "Unknown DatabaseUnreachable: The northbound database does not answer: see whether OVN central runs, and spec.database.northbound."
    Reconciling: "True DatabaseUnreachable: The northbound database does not answer: see whether OVN central runs, and spec.database.northbound."
    status:
      databaseSchema: ""
