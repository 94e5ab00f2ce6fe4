rows: {}
reports:
  Subnet/homeless:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Vpc nowhere not found. Create it, or recreate this Subnet in another one: kubectl get vpc"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotFound: Vpc nowhere not found. Create it, or recreate this Subnet in another one: kubectl get vpc"
    Stalled: "True RefNotFound: Vpc nowhere not found. Create it, or recreate this Subnet in another one: kubectl get vpc"
    status:
      logicalSwitch: subnet/homeless
      namespaces:
        serving: 0
        shadowed: []
  Subnet/db:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Subnet gone (isolation.allowFrom) not found. Create it, or remove the entry."
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False RefNotFound: Subnet gone (isolation.allowFrom) not found. Create it, or remove the entry."
    Stalled: "True RefNotFound: Subnet gone (isolation.allowFrom) not found. Create it, or remove the entry."
    status:
      logicalSwitch: subnet/db
      cidrs:
        - 10.1.1.0/24
      gateways:
        - 10.1.1.1
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
  Subnet/held:
    Accepted: True Accepted
    ResolvedRefs: "False RefNotFound: Subnet gone (isolation.allowFrom) not found. Create it, or remove the entry."
    Programmed: "True Held: The configuration of an earlier generation stays in force."
    Ready: "False RefNotFound: Subnet gone (isolation.allowFrom) not found. Create it, or remove the entry."
    Stalled: "True RefNotFound: Subnet gone (isolation.allowFrom) not found. Create it, or remove the entry."
    status:
      logicalSwitch: subnet/held
      cidrs:
        - 10.1.2.0/24
      gateways:
        - 10.1.2.1
      mtu: 1400
      namespaces:
        serving: 0
        shadowed: []
