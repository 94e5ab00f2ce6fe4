rows:
  Service/t/zones Load_Balancer:
    name: service/t/zones/default/TCP/ipv4
    protocol: tcp
    vips:
      ^s_9a4dff86e4d2586cae49cd7acf75f5bd:80: 10.1.0.20:8080,10.1.0.21:8080
      ^s_a850458adb005032b96098ce57cbd581:80: 10.1.0.21:8080
      ^s_abc7d705d2895e13b44a3f7d635dc076:80: 10.1.0.20:8080
    selection_fields: []
    options:
      address-family: ipv4
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
      template: "true"
  Service/t/nodes Load_Balancer:
    name: service/t/nodes/default/TCP/ipv4
    protocol: tcp
    vips:
      ^s_650717c6a5b25948bef939cf0d5defeb:80: 10.1.0.20:8080
      ^s_906cd826ed4f517098eeb184ba90919c:80: 10.1.0.20:8080
      ^s_9489ba1b9a325eedb8a3376efba1f9f5:80: 10.1.0.20:8080,10.1.0.21:8080
      ^s_c8f8622e727c5942a563b94ddac5a1ac:80: 10.1.0.21:8080
    selection_fields: []
    options:
      address-family: ipv4
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
      template: "true"
  Service/t/some Load_Balancer:
    name: service/t/some/default/TCP
    protocol: tcp
    vips:
      10.96.0.12:80: 10.1.0.20:8080,10.1.0.21:8080
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
entries:
  NodeNetwork/n1 Chassis_Template_Var variables s_abc7d705d2895e13b44a3f7d635dc076: 10.96.0.10
  NodeNetwork/n3 Chassis_Template_Var variables s_abc7d705d2895e13b44a3f7d635dc076: 10.96.0.10
  NodeNetwork/n2 Chassis_Template_Var variables s_a850458adb005032b96098ce57cbd581: 10.96.0.10
  NodeNetwork/n4 Chassis_Template_Var variables s_9a4dff86e4d2586cae49cd7acf75f5bd: 10.96.0.10
  NodeNetwork/n1 Chassis_Template_Var variables s_650717c6a5b25948bef939cf0d5defeb: 10.96.0.11
  NodeNetwork/n2 Chassis_Template_Var variables s_c8f8622e727c5942a563b94ddac5a1ac: 10.96.0.11
  NodeNetwork/n3 Chassis_Template_Var variables s_906cd826ed4f517098eeb184ba90919c: 10.96.0.11
  NodeNetwork/n4 Chassis_Template_Var variables s_9489ba1b9a325eedb8a3376efba1f9f5: 10.96.0.11
reports:
  Service/t/zones: nothing to say
  Service/t/nodes: nothing to say
  Service/t/some: nothing to say
