rows:
  Service/t/web Load_Balancer 1:
    name: service/t/web/blue/TCP
    protocol: tcp
    vips:
      10.96.0.10:80: 10.3.0.5:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/web Load_Balancer 2:
    name: service/t/web/green/TCP
    protocol: tcp
    vips:
      10.96.0.10:80: 10.1.0.5:8080,10.3.0.5:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/web Load_Balancer 3:
    name: service/t/web/red/TCP
    protocol: tcp
    vips:
      10.96.0.10:80: 10.1.0.200:8080,10.1.0.5:8080,10.3.0.5:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/nobody Load_Balancer 1:
    name: service/t/nobody/green/TCP
    protocol: tcp
    vips:
      10.96.0.11:80: ""
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/nobody Load_Balancer 2:
    name: service/t/nobody/red/TCP
    protocol: tcp
    vips:
      10.96.0.11:80: ""
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
reports:
  Service/t/web: nothing to say
  Service/t/nobody: nothing to say
