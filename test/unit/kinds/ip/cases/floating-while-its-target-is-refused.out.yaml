rows: {}
reports:
  IP/t/db-x:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotAccepted: Subnet red is not accepted (Invalid). Ask the network admin to correct it."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotAccepted: Subnet red is not accepted (Invalid). Ask the network admin to correct it."
    Stalled: "True RefNotAccepted: Subnet red is not accepted (Invalid). Ask the network admin to correct it."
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
