rows: {}
reports:
  ClusterNetworkPolicy/guard: nothing to say
