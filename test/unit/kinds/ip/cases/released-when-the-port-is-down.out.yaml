rows: {}
reports:
  IP/t/p-x:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False PortDown: Pod p is gone. The address is released when its port on node n1 is down. If the node is lost for good, ask the cluster's admin to give it the taint node.kubernetes.io/out-of-service=:NoExecute."
    Reconciling: "True PortDown: Pod p is gone. The address is released when its port on node n1 is down. If the node is lost for good, ask the cluster's admin to give it the taint node.kubernetes.io/out-of-service=:NoExecute."
    status:
      ipv4: 10.1.0.10
      ipv6: fd01::10
      mac: 0a:58:0a:01:00:15
      mtu: 1400
      node: n1
      uid: p-uid
      port: t.p-x
