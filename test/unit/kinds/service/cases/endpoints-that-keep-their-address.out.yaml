rows:
  Service/t/web Load_Balancer 1:
    name: service/t/web/red/TCP
    protocol: tcp
    vips:
      10.96.0.10:80: 10.1.0.5:8080,10.2.0.5:8080
      "[fd96::10]:80": "[fd00:1::5]:8080"
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/web Load_Balancer 2:
    name: service/t/web/gateway/edge/TCP
    protocol: tcp
    vips:
      192.0.2.50:80: 10.1.0.5:8080,10.2.0.5:8080
      "[fd02::50]:80": "[fd00:1::5]:8080"
    selection_fields:
      - ip_src
      - tp_src
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/web Address_Set:
    name: <Service/t/web Address_Set>
    addresses:
      - 10.2.0.5
  Service/t/web NAT:
    in: <Gateway/edge Logical_Router>
    type: snat
    external_ip: 192.0.2.50
    external_port_range: "80"
    logical_ip: 0.0.0.0/0
    match: ip4.src == $<Service/t/web Address_Set> && tcp.src == 8080 && tcp.flags == 0x010/0x010 && ip4.dst == {0.0.0.0/1, 192.0.0.0/2}
    priority: 3500
reports:
  Service/t/web: nothing to say
