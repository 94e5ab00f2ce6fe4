rows: {}
reports:
  NetworkConfig/default:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      databaseSchema: 7.0.0
