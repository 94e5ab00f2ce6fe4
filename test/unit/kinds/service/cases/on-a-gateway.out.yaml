rows:
  Service/t/web Load_Balancer 1:
    name: service/t/web/red/TCP
    protocol: tcp
    vips:
      10.96.0.10:80: 10.1.0.5:8080,198.51.100.7:8080
      "[fd96::10]:80": "[fd00:1::5]:8080"
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/web Load_Balancer 2:
    name: service/t/web/gateway/edge/TCP
    protocol: tcp
    vips:
      192.0.2.50:80: 10.1.0.5:8080
      "[fd02::50]:80": "[fd00:1::5]:8080"
    selection_fields:
      - ip_src
      - tp_src
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/web ACL 1:
    in: <Subnet/campus Logical_Switch>
    direction: from-lport
    tier: 0
    priority: 30480
    action: allow
    match: inport == "subnet/campus/physical" && ip4.dst == 192.0.2.50 && (tcp.dst == 80) && ip4.src == {198.51.100.0/24}
  Service/t/web ACL 2:
    in: <Subnet/campus Logical_Switch>
    direction: from-lport
    tier: 0
    priority: 30470
    match: inport == "subnet/campus/physical" && ip4.dst == 192.0.2.50 && (tcp.dst == 80)
    action: drop
  Service/t/web ACL 3:
    in: <Subnet/campus Logical_Switch>
    direction: from-lport
    tier: 0
    priority: 30470
    match: inport == "subnet/campus/physical" && ip6.dst == fd02::50 && (tcp.dst == 80)
    action: drop
  Service/t/web Address_Set 1:
    name: <Service/t/web Address_Set 1>
    addresses:
      - 10.1.0.5
  Service/t/web NAT 1:
    in: <Gateway/edge Logical_Router>
    type: snat
    external_ip: 192.0.2.50
    external_port_range: "80"
    logical_ip: 0.0.0.0/0
    match: ip4.src == $<Service/t/web Address_Set 1> && tcp.src == 8080 && tcp.flags == 0x010/0x010
    priority: 3500
  Service/t/web Address_Set 2:
    name: <Service/t/web Address_Set 2>
    addresses:
      - fd00:1::5
  Service/t/web NAT 2:
    in: <Gateway/edge Logical_Router>
    type: snat
    external_ip: fd02::50
    external_port_range: "80"
    logical_ip: ::/0
    match: ip6.src == $<Service/t/web Address_Set 2> && tcp.src == 8080 && tcp.flags == 0x010/0x010
    priority: 3500
  Service/t/mail Load_Balancer 1:
    name: service/t/mail/red/TCP
    protocol: tcp
    vips:
      10.96.0.11:25: 10.1.0.5:2525
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/mail Load_Balancer 2:
    name: service/t/mail/gateway/edge/TCP
    protocol: tcp
    vips:
      192.0.2.100:25: 10.1.0.5:2525
    selection_fields:
      - ip_src
      - tp_src
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/mail Address_Set:
    name: <Service/t/mail Address_Set>
    addresses:
      - 10.1.0.5
  Service/t/mail NAT:
    in: <Gateway/edge Logical_Router>
    type: snat
    external_ip: 192.0.2.100
    external_port_range: "25"
    logical_ip: 0.0.0.0/0
    match: ip4.src == $<Service/t/mail Address_Set> && tcp.src == 2525 && tcp.flags == 0x010/0x010
    priority: 3500
reports:
  Service/t/web: "Gateway edge does not use these endpoints, because their answers would not return through it: 198.51.100.7 (outside of Vpc red)."
  Service/t/mail: nothing to say
