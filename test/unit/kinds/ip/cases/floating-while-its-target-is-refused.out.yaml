rows: {}
reports:
  IP/t/db-x:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotAccepted: Subnet red is not accepted: spec.excludes: 10.1.0.300 is not an address or range. Use a form such as 10.0.0.5 or 10.0.0.5-10.0.0.9."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotAccepted: Subnet red is not accepted: spec.excludes: 10.1.0.300 is not an address or range. Use a form such as 10.0.0.5 or 10.0.0.5-10.0.0.9."
    Stalled: "True RefNotAccepted: Subnet red is not accepted: spec.excludes: 10.1.0.300 is not an address or range. Use a form such as 10.0.0.5 or 10.0.0.5-10.0.0.9."
    status:
      node: n1
      uid: uid-of-t-db
      port: t.db-x
  IP/t/leads:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: "True Held: The configuration of an earlier generation stays in force."
    Ready: "True Reserved: The address of Pod db is not accepted now, so this one leads where it led before. See kubectl -n t get ips"
    status:
      ipv4: 192.0.2.150
      gateway: edge
      translatedTo:
        - 10.1.0.5
