rows:
  SubnetLimits/closed Logical_Switch_Port:
    in: <Subnet/closed Logical_Switch>
    name: subnet/closed/limits
    enabled: false
  SubnetLimits/closed Port_Group 1:
    name: <SubnetLimits/closed Port_Group 1>
    external_ids:
      limits: t/slow#0
      subnet: closed
    ports:
      - <IP/t/p-z Logical_Switch_Port>
      - <SubnetLimits/closed Logical_Switch_Port>
  SubnetLimits/closed QoS 1:
    in: <Subnet/closed Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/closed Port_Group 1> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/closed Port_Group 2:
    name: <SubnetLimits/closed Port_Group 2>
    external_ids:
      limits: t/slow#1
      subnet: closed
    ports:
      - <SubnetLimits/closed Logical_Switch_Port>
  SubnetLimits/closed QoS 2:
    in: <Subnet/closed Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/closed Port_Group 2> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/closed Port_Group 3:
    name: <SubnetLimits/closed Port_Group 3>
    external_ids:
      limits: t/slow#2
      subnet: closed
    ports:
      - <SubnetLimits/closed Logical_Switch_Port>
  SubnetLimits/closed QoS 3:
    in: <Subnet/closed Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/closed Port_Group 3> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/closed Port_Group 4:
    name: <SubnetLimits/closed Port_Group 4>
    external_ids:
      limits: t/slow#3
      subnet: closed
    ports:
      - <SubnetLimits/closed Logical_Switch_Port>
  SubnetLimits/closed QoS 4:
    in: <Subnet/closed Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/closed Port_Group 4> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/storage Logical_Switch_Port:
    in: <Subnet/storage Logical_Switch>
    name: subnet/storage/limits
    enabled: false
  SubnetLimits/storage Port_Group 1:
    name: <SubnetLimits/storage Port_Group 1>
    external_ids:
      limits: t/slow#0
      subnet: storage
    ports:
      - <SubnetLimits/storage Logical_Switch_Port>
  SubnetLimits/storage QoS 1:
    in: <Subnet/storage Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/storage Port_Group 1> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/storage Port_Group 2:
    name: <SubnetLimits/storage Port_Group 2>
    external_ids:
      limits: t/slow#1
      subnet: storage
    ports:
      - <SubnetLimits/storage Logical_Switch_Port>
  SubnetLimits/storage QoS 2:
    in: <Subnet/storage Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/storage Port_Group 2> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/storage Port_Group 3:
    name: <SubnetLimits/storage Port_Group 3>
    external_ids:
      limits: t/slow#2
      subnet: storage
    ports:
      - <SubnetLimits/storage Logical_Switch_Port>
  SubnetLimits/storage QoS 3:
    in: <Subnet/storage Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/storage Port_Group 3> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/storage Port_Group 4:
    name: <SubnetLimits/storage Port_Group 4>
    external_ids:
      limits: t/slow#3
      subnet: storage
    ports:
      - <IP/t/p-y Logical_Switch_Port>
      - <SubnetLimits/storage Logical_Switch_Port>
  SubnetLimits/storage QoS 4:
    in: <Subnet/storage Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/storage Port_Group 4> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/web Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: subnet/web/limits
    enabled: false
  SubnetLimits/web Port_Group 1:
    name: <SubnetLimits/web Port_Group 1>
    external_ids:
      limits: t/slow#0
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
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 2> && ip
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
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 3> && ip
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
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 4> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
reports:
  SubnetLimits/closed: nothing to say
  SubnetLimits/storage: nothing to say
  SubnetLimits/web: nothing to say
