rows:
  NodeNetwork/n1 Chassis_Template_Var:
    chassis: n1
  NodeNetwork/n2 Chassis_Template_Var:
    chassis: n2
reports:
  NodeNetwork/n1:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "Unknown AgentLost: Node n1 is not ready, so what its agent last said may be outdated. See kubectl describe node n1"
    Reconciling: "True AgentLost: Node n1 is not ready, so what its agent last said may be outdated. See kubectl describe node n1"
    status: {}
  NodeNetwork/n2: nothing to say
