rows:
  SubnetLimits/web Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: subnet/web/limits
    enabled: false
    addresses:
      - 0a:58:00:00:00:00
  SubnetLimits/web Port_Group 1:
    name: <SubnetLimits/web Port_Group 1>
    external_ids:
      limits: t/slow#0
      subnet: web
    ports:
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 1:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 1> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/web Port_Group 2:
    name: <SubnetLimits/web Port_Group 2>
    external_ids:
      limits: t/slow#1
      subnet: web
    ports:
      - <IP/t/p-x Logical_Switch_Port>
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 2:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 2> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/web Port_Group 3:
    name: <SubnetLimits/web Port_Group 3>
    external_ids:
      limits: t/slow#2
      subnet: web
    ports:
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 3:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 3> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/web Port_Group 4:
    name: <SubnetLimits/web Port_Group 4>
    external_ids:
      limits: t/slow#3
      subnet: web
    ports:
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 4:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 4> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
reports:
  SubnetLimits/web: nothing to say
