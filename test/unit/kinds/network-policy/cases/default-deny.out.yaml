rows: {}
reports:
  NetworkPolicy/shop/deny: nothing to say
