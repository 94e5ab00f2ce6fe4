rows: {}
reports:
  IP/t/spare:
    Accepted: True Accepted
    ResolvedRefs: 'False NoNetworkConfig: There is no NetworkConfig "default", which holds the settings of this installation. Ask the network admin to create it.'
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: 'False NoNetworkConfig: There is no NetworkConfig "default", which holds the settings of this installation. Ask the network admin to create it.'
    Stalled: 'True NoNetworkConfig: There is no NetworkConfig "default", which holds the settings of this installation. Ask the network admin to create it.'
    status:
      port: t.spare
