rows: {}
reports:
  NodeNetwork/n1: nothing to say
