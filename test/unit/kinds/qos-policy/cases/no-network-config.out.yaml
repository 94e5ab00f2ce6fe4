rows: {}
reports:
  QoSPolicy/t/slow:
    Accepted: True Accepted
    ResolvedRefs: 'False NoNetworkConfig: There is no NetworkConfig "default", which holds the settings of this installation. Ask the network admin to create it.'
    Programmed: True Programmed
    Ready: 'False NoNetworkConfig: There is no NetworkConfig "default", which holds the settings of this installation. Ask the network admin to create it.'
    Stalled: 'True NoNetworkConfig: There is no NetworkConfig "default", which holds the settings of this installation. Ask the network admin to create it.'
    status:
      pods:
        selected: 0
        shadowed: 0
