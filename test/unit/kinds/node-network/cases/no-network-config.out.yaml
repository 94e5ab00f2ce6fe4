rows: {}
reports:
  NodeNetwork/n1: unresolved
  NodeNetwork/n2: unresolved
