rows:
  NodeNetwork/n1 Chassis_Template_Var:
    chassis: n1
reports:
  NodeNetwork/n1: nothing to say
