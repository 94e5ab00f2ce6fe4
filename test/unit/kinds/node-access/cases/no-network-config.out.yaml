rows: {}
reports:
  NodeAccess/a: unresolved
  NodeAccess/b: unresolved
