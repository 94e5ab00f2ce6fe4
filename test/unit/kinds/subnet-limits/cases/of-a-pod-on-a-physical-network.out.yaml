rows:
  SubnetLimits/office Logical_Switch_Port:
    in: <Subnet/office Logical_Switch 2>
    name: subnet/office/limits
    enabled: false
  SubnetLimits/office Port_Group 1:
    name: <SubnetLimits/office Port_Group 1>
    external_ids:
      limits: "#0"
      subnet: office
    ports:
      - <SubnetLimits/office Logical_Switch_Port>
  SubnetLimits/office QoS 1:
    in: <Subnet/office Logical_Switch 2>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/office Port_Group 1> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/office Port_Group 2:
    name: <SubnetLimits/office Port_Group 2>
    external_ids:
      limits: "#1"
      subnet: office
    ports:
      - <IP/t/p-x Logical_Switch_Port>
      - <SubnetLimits/office Logical_Switch_Port>
  SubnetLimits/office QoS 2:
    in: <Subnet/office Logical_Switch 2>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/office Port_Group 2> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/office Port_Group 3:
    name: <SubnetLimits/office Port_Group 3>
    external_ids:
      limits: "#2"
      subnet: office
    ports:
      - <SubnetLimits/office Logical_Switch_Port>
  SubnetLimits/office QoS 3:
    in: <Subnet/office Logical_Switch 2>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/office Port_Group 3> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/office Port_Group 4:
    name: <SubnetLimits/office Port_Group 4>
    external_ids:
      limits: "#3"
      subnet: office
    ports:
      - <SubnetLimits/office Logical_Switch_Port>
  SubnetLimits/office QoS 4:
    in: <Subnet/office Logical_Switch 2>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/office Port_Group 4> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/office Port_Group 5:
    name: <SubnetLimits/office Port_Group 5>
    external_ids:
      limits: all
      subnet: office
    ports:
      - <IP/t/p-x Logical_Switch_Port>
      - <SubnetLimits/office Logical_Switch_Port>
  SubnetLimits/office QoS 5:
    in: <Subnet/office Logical_Switch 2>
    direction: from-lport
    priority: 1
    match: inport == @<SubnetLimits/office Port_Group 5> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
reports:
  SubnetLimits/office: nothing to say
