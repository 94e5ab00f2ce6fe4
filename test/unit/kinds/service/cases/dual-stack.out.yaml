rows:
  Service/t/web Load_Balancer:
    name: service/t/web/default/TCP
    protocol: tcp
    vips:
      10.96.0.10:80: 10.1.0.20:8080,10.1.0.21:8080
      "[fd96::10]:80": "[fd01::20]:8080,[fd01::21]:8080"
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
reports:
  Service/t/web: nothing to say
