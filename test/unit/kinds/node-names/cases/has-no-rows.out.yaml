rows: {}
reports:
  NodeNames/n1: nothing to say
