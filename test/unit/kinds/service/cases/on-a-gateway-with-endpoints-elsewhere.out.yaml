rows:
  Service/t/mixed Load_Balancer 1:
    name: service/t/mixed/blue/TCP
    protocol: tcp
    vips:
      10.96.0.10:80: 10.1.0.5:8080,10.2.0.5:8080,192.0.2.150:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/mixed Load_Balancer 2:
    name: service/t/mixed/red/TCP
    protocol: tcp
    vips:
      10.96.0.10:80: 10.1.0.5:8080,10.2.0.5:8080,192.0.2.150:8080,198.51.100.7:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/mixed Load_Balancer 3:
    name: service/t/mixed/gateway/edge/TCP
    protocol: tcp
    vips:
      192.0.2.50:80: 10.1.0.5:8080
    selection_fields:
      - ip_src
      - tp_src
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/mixed Address_Set:
    name: <Service/t/mixed Address_Set>
    addresses:
      - 10.1.0.5
  Service/t/mixed NAT:
    in: <Gateway/edge Logical_Router>
    type: snat
    external_ip: 192.0.2.50
    external_port_range: "80"
    logical_ip: 0.0.0.0/0
    match: ip4.src == $<Service/t/mixed Address_Set> && tcp.src == 8080 && tcp.flags == 0x010/0x010
    priority: 3500
reports:
  Service/t/mixed: "Gateway edge does not use these endpoints, because their answers would not return through it: 198.51.100.7 (outside of Vpc red), pod far (in Vpc blue), pod wired (on a physical network)."
