rows:
  Service/t/web Load_Balancer 1:
    name: service/t/web/default/TCP
    protocol: tcp
    vips:
      198.51.100.9:80: 10.1.0.20:8080,10.1.0.21:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/web Load_Balancer 2:
    name: service/t/web/default/TCP/ipv4
    protocol: tcp
    vips:
      ^s_5331233ccf7e593681d82a354e05abee:80: 10.1.0.20:8080
      ^s_be8f7eaf01c25e91a8eb68672e9ed232:80: 10.1.0.21:8080
    selection_fields: []
    options:
      address-family: ipv4
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
      template: "true"
  Service/t/web Load_Balancer 3:
    name: service/t/web/default/TCP/ipv6
    protocol: tcp
    vips:
      ^s_63e720f48d945d48b3961273c2ad0e4c:80: "[fd01::20]:8080"
      ^s_a936a66134a6570cb28bec300a71c229:80: "[fd01::21]:8080"
    selection_fields: []
    options:
      address-family: ipv6
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
      template: "true"
entries:
  NodeNetwork/n1 Chassis_Template_Var variables s_5331233ccf7e593681d82a354e05abee: 10.96.0.10
  NodeNetwork/n2 Chassis_Template_Var variables s_be8f7eaf01c25e91a8eb68672e9ed232: 10.96.0.10
  NodeNetwork/n1 Chassis_Template_Var variables s_63e720f48d945d48b3961273c2ad0e4c: fd96::10
  NodeNetwork/n2 Chassis_Template_Var variables s_a936a66134a6570cb28bec300a71c229: fd96::10
reports:
  Service/t/web: nothing to say
