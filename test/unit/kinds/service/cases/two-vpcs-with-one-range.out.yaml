rows:
  Service/red/web Load_Balancer:
    name: service/red/web/red/TCP
    protocol: tcp
    vips:
      10.96.0.20:80: 10.70.0.20:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/blue/web Load_Balancer:
    name: service/blue/web/blue/TCP
    protocol: tcp
    vips:
      10.96.0.21:80: 10.70.0.20:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
reports:
  Service/red/web: nothing to say
  Service/blue/web: nothing to say
