rows:
  pods {"matchLabels":{"app":"db"}} of shop Address_Set:
    name: <pods {"matchLabels":{"app":"db"}} of shop Address_Set>
    addresses: []
  pods {"matchLabels":{"app":"web"}} with TCP/http of shop Address_Set:
    name: <pods {"matchLabels":{"app":"web"}} with TCP/http of shop Address_Set>
    addresses:
      - 10.244.21.5
  pods {"matchLabels":{"app":"web"}} of shop Address_Set:
    name: <pods {"matchLabels":{"app":"web"}} of shop Address_Set>
    addresses:
      - 10.244.21.5
reports:
  pods {"matchLabels":{"app":"db"}} of shop: nothing to say
  pods {"matchLabels":{"app":"web"}} with TCP/http of shop: nothing to say
  pods {"matchLabels":{"app":"web"}} of shop: nothing to say
