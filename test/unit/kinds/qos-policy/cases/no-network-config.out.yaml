rows: {}
reports:
  QoSPolicy/t/slow:
    Accepted: True Accepted
    ResolvedRefs: "False NoNetworkConfig: There is no NetworkConfig \"default\", which holds the settings of this installation. Create it: kubectl apply -f - <<< '{\"apiVersion\":\"subnetes.io/v1alpha1\",\"kind\":\"NetworkConfig\",\"metadata\":{\"name\":\"default\"}}'"
    Programmed: True Programmed
    Ready: "False NoNetworkConfig: There is no NetworkConfig \"default\", which holds the settings of this installation. Create it: kubectl apply -f - <<< '{\"apiVersion\":\"subnetes.io/v1alpha1\",\"kind\":\"NetworkConfig\",\"metadata\":{\"name\":\"default\"}}'"
    Stalled: "True NoNetworkConfig: There is no NetworkConfig \"default\", which holds the settings of this installation. Create it: kubectl apply -f - <<< '{\"apiVersion\":\"subnetes.io/v1alpha1\",\"kind\":\"NetworkConfig\",\"metadata\":{\"name\":\"default\"}}'"
    status:
      pods:
        selected: 0
        shadowed: 0
