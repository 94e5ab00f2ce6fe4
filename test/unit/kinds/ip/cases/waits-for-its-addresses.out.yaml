rows: {}
reports:
  IP/t/spare: unresolved
