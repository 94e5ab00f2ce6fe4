rows:
  Service/t/last Load_Balancer:
    name: service/t/last/default/TCP
    protocol: tcp
    vips:
      10.96.0.11:80: 10.1.0.20:8080,10.1.0.22:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/some Load_Balancer:
    name: service/t/some/default/TCP
    protocol: tcp
    vips:
      10.96.0.12:80: 10.1.0.21:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
reports:
  Service/t/last: nothing to say
  Service/t/some: nothing to say
