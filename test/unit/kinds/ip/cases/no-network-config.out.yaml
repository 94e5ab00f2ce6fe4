rows: {}
reports:
  IP/t/spare:
    Accepted: True Accepted
    ResolvedRefs: "False NoNetworkConfig: There is no NetworkConfig \"default\", which holds the settings of this installation. Create it: kubectl apply -f - <<< '{\"apiVersion\":\"subnetes.io/v1alpha1\",\"kind\":\"NetworkConfig\",\"metadata\":{\"name\":\"default\"}}'"
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False NoNetworkConfig: There is no NetworkConfig \"default\", which holds the settings of this installation. Create it: kubectl apply -f - <<< '{\"apiVersion\":\"subnetes.io/v1alpha1\",\"kind\":\"NetworkConfig\",\"metadata\":{\"name\":\"default\"}}'"
    Stalled: "True NoNetworkConfig: There is no NetworkConfig \"default\", which holds the settings of this installation. Create it: kubectl apply -f - <<< '{\"apiVersion\":\"subnetes.io/v1alpha1\",\"kind\":\"NetworkConfig\",\"metadata\":{\"name\":\"default\"}}'"
    status:
      port: t.spare
