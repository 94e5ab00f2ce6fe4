rows: {}
reports:
  NodeFlows/n1: nothing to say
