rows:
  Service/kube-system/kube-dns Load_Balancer:
    name: service/kube-system/kube-dns/default/UDP/ipv4
    protocol: udp
    vips:
      ^s_7cdaad2e2fb95a8c943481a194e61d0c:53: ^s_d86608eaf53a54c29c6c16c6874733c7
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
  NodeNetwork/n1 Chassis_Template_Var variables s_7cdaad2e2fb95a8c943481a194e61d0c: 10.96.0.10
  NodeNetwork/n1 Chassis_Template_Var variables s_d86608eaf53a54c29c6c16c6874733c7: 10.1.0.20:53
reports:
  Service/kube-system/kube-dns: nothing to say
