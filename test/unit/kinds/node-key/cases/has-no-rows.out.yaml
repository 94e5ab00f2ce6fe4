rows: {}
reports:
  NodeKey/n1: nothing to say
