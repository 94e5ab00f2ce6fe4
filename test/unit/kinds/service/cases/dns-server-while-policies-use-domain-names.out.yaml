rows:
  Service/kube-system/kube-dns Load_Balancer:
    name: service/kube-system/kube-dns/default/UDP/ipv4
    protocol: udp
    vips:
      ^s_4bf12a487a645e67a9470cb1343c73b2:53: 10.1.0.20:53
    selection_fields: []
    options:
      address-family: ipv4
      ct_flush: "true"
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
      template: "true"
  Service/kube-system/kube-dns ACL:
    in: <Vpc/default Port_Group>
    tier: 0
    priority: 30500
    direction: to-lport
    match: ip4.src == 100.64.0.0/16 && ((ip4.dst == 10.1.0.20 && udp.dst == 53))
    action: allow-related
entries:
  NodeNetwork/n1 Chassis_Template_Var variables s_4bf12a487a645e67a9470cb1343c73b2: 10.96.0.10
reports:
  Service/kube-system/kube-dns: nothing to say
