rows: {}
reports:
  QoSPolicy/t/slow:
    Accepted: 'False Invalid: Invalid value "20 Mbit". Use a rate such as 20M or a CIDR such as 10.1.0.0/24.'
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: 'False Invalid: Invalid value "20 Mbit". Use a rate such as 20M or a CIDR such as 10.1.0.0/24.'
    Stalled: 'True Invalid: Invalid value "20 Mbit". Use a rate such as 20M or a CIDR such as 10.1.0.0/24.'
    status:
      pods:
        selected: 0
        shadowed: 0
