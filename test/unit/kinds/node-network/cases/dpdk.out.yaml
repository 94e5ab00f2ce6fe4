rows:
  NodeNetwork/n1 Chassis_Template_Var:
    chassis: n1
  NodeNetwork/n2 Chassis_Template_Var:
    chassis: n2
reports:
  NodeNetwork/n1: nothing to say
  NodeNetwork/n2: nothing to say
