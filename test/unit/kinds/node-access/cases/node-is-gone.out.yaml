rows: {}
reports:
  NodeAccess/a: nothing to say
