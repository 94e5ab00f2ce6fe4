rows: {}
reports:
  Inspection/shop/question: nothing to say
