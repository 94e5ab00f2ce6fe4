rows: {}
reports:
  Service/t/web: nothing to say
  Service/t/elsewhere: nothing to say
  Service/t/foreign: nothing to say
  Service/t/labelled-headless: nothing to say
