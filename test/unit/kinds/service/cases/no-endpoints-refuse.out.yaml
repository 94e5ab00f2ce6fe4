rows:
  Service/t/web Load_Balancer:
    name: service/t/web/default/TCP
    protocol: tcp
    vips:
      10.96.0.10:80: ""
      "[fd96::10]:80": ""
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/not-ready Load_Balancer:
    name: service/t/not-ready/default/TCP
    protocol: tcp
    vips:
      10.96.0.11:80: ""
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
reports:
  Service/t/web: nothing to say
  Service/t/not-ready: nothing to say
