rows:
  SubnetLimits/web Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: subnet/web/limits
    enabled: false
  SubnetLimits/web Port_Group 1:
    name: <SubnetLimits/web Port_Group 1>
    external_ids:
      limits: "#0"
      subnet: web
    ports:
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 1:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 1> && ip
    action: {}
    bandwidth:
      burst: 25000
      rate: 50000
  SubnetLimits/web QoS 2:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 1> && ip
    action: {}
    bandwidth:
      burst: 2000
      rate: 40000
  SubnetLimits/web Port_Group 2:
    name: <SubnetLimits/web Port_Group 2>
    external_ids:
      limits: "#1"
      subnet: web
    ports:
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 3:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 2> && ip
    action: {}
    bandwidth:
      burst: 25000
      rate: 50000
  SubnetLimits/web QoS 4:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 2> && ip
    action: {}
    bandwidth:
      burst: 2000
      rate: 40000
  SubnetLimits/web Port_Group 3:
    name: <SubnetLimits/web Port_Group 3>
    external_ids:
      limits: "#2"
      subnet: web
    ports:
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 5:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 3> && ip
    action: {}
    bandwidth:
      burst: 25000
      rate: 50000
  SubnetLimits/web QoS 6:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 3> && ip
    action: {}
    bandwidth:
      burst: 2000
      rate: 40000
  SubnetLimits/web Port_Group 4:
    name: <SubnetLimits/web Port_Group 4>
    external_ids:
      limits: "#3"
      subnet: web
    ports:
      - <IP/t/q-x Logical_Switch_Port>
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 7:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 4> && ip
    action: {}
    bandwidth:
      burst: 25000
      rate: 50000
  SubnetLimits/web QoS 8:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 4> && ip
    action: {}
    bandwidth:
      burst: 2000
      rate: 40000
  SubnetLimits/web Port_Group 5:
    name: <SubnetLimits/web Port_Group 5>
    external_ids:
      limits: t/slow#0
      subnet: web
    ports:
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 9:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 5> && ip
    action: {}
    bandwidth:
      burst: 10000
      rate: 20000
  SubnetLimits/web QoS 10:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 5> && ip4.dst == $<SubnetLimits/web Address_Set>
    action: {}
    bandwidth:
      burst: 2000
      rate: 10000
  SubnetLimits/web QoS 11:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19999
    match: inport == @<SubnetLimits/web Port_Group 5> && ip
    action: {}
    bandwidth:
      burst: 2000
      rate: 40000
  SubnetLimits/web Port_Group 6:
    name: <SubnetLimits/web Port_Group 6>
    external_ids:
      limits: t/slow#1
      subnet: web
    ports:
      - <IP/t/p-x Logical_Switch_Port>
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 12:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 6> && ip
    action: {}
    bandwidth:
      burst: 10000
      rate: 20000
  SubnetLimits/web QoS 13:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 6> && ip4.dst == $<SubnetLimits/web Address_Set>
    action: {}
    bandwidth:
      burst: 2000
      rate: 10000
  SubnetLimits/web QoS 14:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19999
    match: inport == @<SubnetLimits/web Port_Group 6> && ip
    action: {}
    bandwidth:
      burst: 2000
      rate: 40000
  SubnetLimits/web Port_Group 7:
    name: <SubnetLimits/web Port_Group 7>
    external_ids:
      limits: t/slow#2
      subnet: web
    ports:
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 15:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 7> && ip
    action: {}
    bandwidth:
      burst: 10000
      rate: 20000
  SubnetLimits/web QoS 16:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 7> && ip4.dst == $<SubnetLimits/web Address_Set>
    action: {}
    bandwidth:
      burst: 2000
      rate: 10000
  SubnetLimits/web QoS 17:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19999
    match: inport == @<SubnetLimits/web Port_Group 7> && ip
    action: {}
    bandwidth:
      burst: 2000
      rate: 40000
  SubnetLimits/web Port_Group 8:
    name: <SubnetLimits/web Port_Group 8>
    external_ids:
      limits: t/slow#3
      subnet: web
    ports:
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 18:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 8> && ip
    action: {}
    bandwidth:
      burst: 10000
      rate: 20000
  SubnetLimits/web QoS 19:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 8> && ip4.dst == $<SubnetLimits/web Address_Set>
    action: {}
    bandwidth:
      burst: 2000
      rate: 10000
  SubnetLimits/web QoS 20:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19999
    match: inport == @<SubnetLimits/web Port_Group 8> && ip
    action: {}
    bandwidth:
      burst: 2000
      rate: 40000
  SubnetLimits/web Port_Group 9:
    name: <SubnetLimits/web Port_Group 9>
    external_ids:
      limits: all
      subnet: web
    ports:
      - <IP/t/p-x Logical_Switch_Port>
      - <IP/t/q-x Logical_Switch_Port>
      - <SubnetLimits/web Logical_Switch_Port>
  SubnetLimits/web QoS 21:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 1
    match: outport == @<SubnetLimits/web Port_Group 9> && ip
    action: {}
    bandwidth:
      burst: 25000
      rate: 50000
  SubnetLimits/web QoS 22:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 1
    match: inport == @<SubnetLimits/web Port_Group 9> && ip
    action: {}
    bandwidth:
      burst: 2000
      rate: 40000
  SubnetLimits/web Address_Set:
    name: <SubnetLimits/web Address_Set>
    addresses:
      - 10.8.0.0/24
reports:
  SubnetLimits/web: nothing to say
