rows:
  Service/t/dns Load_Balancer 1:
    name: service/t/dns/default/SCTP
    protocol: sctp
    vips:
      10.96.0.53:2905: 10.1.0.20:2905
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/dns Load_Balancer 2:
    name: service/t/dns/default/TCP
    protocol: tcp
    vips:
      10.96.0.53:53: 10.1.0.20:5353,10.1.0.21:5353
      10.96.0.53:9153: ""
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/dns Load_Balancer 3:
    name: service/t/dns/default/UDP
    protocol: udp
    vips:
      10.96.0.53:53: 10.1.0.20:5353,10.1.0.20:5354,10.1.0.21:5354
    selection_fields: []
    options:
      ct_flush: "true"
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
reports:
  Service/t/dns: nothing to say
