rows:
  Service/t/api Load_Balancer 1:
    name: service/t/api/default/TCP
    protocol: tcp
    vips:
      10.96.0.1:443: 192.0.2.11:6443
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/api Load_Balancer 2:
    name: service/t/api/second/TCP
    protocol: tcp
    vips:
      10.96.0.1:443: 192.0.2.11:6443
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/host Load_Balancer 1:
    name: service/t/host/default/TCP
    protocol: tcp
    vips:
      10.96.0.2:80: 192.0.2.11:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/host Load_Balancer 2:
    name: service/t/host/second/TCP
    protocol: tcp
    vips:
      10.96.0.2:80: 192.0.2.11:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/by-hand Load_Balancer:
    name: service/t/by-hand/second/TCP
    protocol: tcp
    vips:
      10.96.0.3:80: 10.2.0.9:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
reports:
  Service/t/api: nothing to say
  Service/t/host: nothing to say
  Service/t/by-hand: nothing to say
