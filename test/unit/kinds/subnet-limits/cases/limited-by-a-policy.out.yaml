rows:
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
    match: outport == @<SubnetLimits/web Port_Group 1> && ip4.src == $<SubnetLimits/web Address_Set 1> && tcp.dst == 443
    action: {}
    bandwidth:
      burst: 50000
      rate: 100000
  SubnetLimits/web QoS 2:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 19999
    match: outport == @<SubnetLimits/web Port_Group 1> && ip
    action: {}
    bandwidth:
      burst: 4000
      rate: 20000
  SubnetLimits/web QoS 3:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 1> && (ip4.dst == $<SubnetLimits/web Address_Set 2> || ip6.dst == $<SubnetLimits/web Address_Set 3>) && ((udp.dst >= 5000 && udp.dst <= 5010) || sctp)
    action:
      dscp: 46
    bandwidth:
      burst: 1000000000
      rate: 1000000000
  SubnetLimits/web QoS 4:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19999
    match: inport == @<SubnetLimits/web Port_Group 1> && (ip4.dst == $<SubnetLimits/web Address_Set 2> || ip6.dst == $<SubnetLimits/web Address_Set 3>)
    action: {}
    bandwidth:
      burst: 1000000000
      rate: 1000000000
  SubnetLimits/web QoS 5:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19998
    match: inport == @<SubnetLimits/web Port_Group 1> && ((udp.dst >= 5000 && udp.dst <= 5010) || sctp)
    action:
      dscp: 46
    bandwidth:
      burst: 500
      rate: 1000
  SubnetLimits/web QoS 6:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19997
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
  SubnetLimits/web QoS 7:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 2> && ip4.src == $<SubnetLimits/web Address_Set 1> && tcp.dst == 443
    action: {}
    bandwidth:
      burst: 50000
      rate: 100000
  SubnetLimits/web QoS 8:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 19999
    match: outport == @<SubnetLimits/web Port_Group 2> && ip
    action: {}
    bandwidth:
      burst: 4000
      rate: 20000
  SubnetLimits/web QoS 9:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 2> && (ip4.dst == $<SubnetLimits/web Address_Set 2> || ip6.dst == $<SubnetLimits/web Address_Set 3>) && ((udp.dst >= 5000 && udp.dst <= 5010) || sctp)
    action:
      dscp: 46
    bandwidth:
      burst: 1000000000
      rate: 1000000000
  SubnetLimits/web QoS 10:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19999
    match: inport == @<SubnetLimits/web Port_Group 2> && (ip4.dst == $<SubnetLimits/web Address_Set 2> || ip6.dst == $<SubnetLimits/web Address_Set 3>)
    action: {}
    bandwidth:
      burst: 1000000000
      rate: 1000000000
  SubnetLimits/web QoS 11:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19998
    match: inport == @<SubnetLimits/web Port_Group 2> && ((udp.dst >= 5000 && udp.dst <= 5010) || sctp)
    action:
      dscp: 46
    bandwidth:
      burst: 500
      rate: 1000
  SubnetLimits/web QoS 12:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19997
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
  SubnetLimits/web QoS 13:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 3> && ip4.src == $<SubnetLimits/web Address_Set 1> && tcp.dst == 443
    action: {}
    bandwidth:
      burst: 50000
      rate: 100000
  SubnetLimits/web QoS 14:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 19999
    match: outport == @<SubnetLimits/web Port_Group 3> && ip
    action: {}
    bandwidth:
      burst: 4000
      rate: 20000
  SubnetLimits/web QoS 15:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 3> && (ip4.dst == $<SubnetLimits/web Address_Set 2> || ip6.dst == $<SubnetLimits/web Address_Set 3>) && ((udp.dst >= 5000 && udp.dst <= 5010) || sctp)
    action:
      dscp: 46
    bandwidth:
      burst: 1000000000
      rate: 1000000000
  SubnetLimits/web QoS 16:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19999
    match: inport == @<SubnetLimits/web Port_Group 3> && (ip4.dst == $<SubnetLimits/web Address_Set 2> || ip6.dst == $<SubnetLimits/web Address_Set 3>)
    action: {}
    bandwidth:
      burst: 1000000000
      rate: 1000000000
  SubnetLimits/web QoS 17:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19998
    match: inport == @<SubnetLimits/web Port_Group 3> && ((udp.dst >= 5000 && udp.dst <= 5010) || sctp)
    action:
      dscp: 46
    bandwidth:
      burst: 500
      rate: 1000
  SubnetLimits/web QoS 18:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19997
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
  SubnetLimits/web QoS 19:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 20000
    match: outport == @<SubnetLimits/web Port_Group 4> && ip4.src == $<SubnetLimits/web Address_Set 1> && tcp.dst == 443
    action: {}
    bandwidth:
      burst: 50000
      rate: 100000
  SubnetLimits/web QoS 20:
    in: <Subnet/web Logical_Switch>
    direction: to-lport
    priority: 19999
    match: outport == @<SubnetLimits/web Port_Group 4> && ip
    action: {}
    bandwidth:
      burst: 4000
      rate: 20000
  SubnetLimits/web QoS 21:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 20000
    match: inport == @<SubnetLimits/web Port_Group 4> && (ip4.dst == $<SubnetLimits/web Address_Set 2> || ip6.dst == $<SubnetLimits/web Address_Set 3>) && ((udp.dst >= 5000 && udp.dst <= 5010) || sctp)
    action:
      dscp: 46
    bandwidth:
      burst: 1000000000
      rate: 1000000000
  SubnetLimits/web QoS 22:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19999
    match: inport == @<SubnetLimits/web Port_Group 4> && (ip4.dst == $<SubnetLimits/web Address_Set 2> || ip6.dst == $<SubnetLimits/web Address_Set 3>)
    action: {}
    bandwidth:
      burst: 1000000000
      rate: 1000000000
  SubnetLimits/web QoS 23:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19998
    match: inport == @<SubnetLimits/web Port_Group 4> && ((udp.dst >= 5000 && udp.dst <= 5010) || sctp)
    action:
      dscp: 46
    bandwidth:
      burst: 500
      rate: 1000
  SubnetLimits/web QoS 24:
    in: <Subnet/web Logical_Switch>
    direction: from-lport
    priority: 19997
    match: inport == @<SubnetLimits/web Port_Group 4> && ip
    action: {}
    bandwidth:
      burst: 5000
      rate: 10000
  SubnetLimits/web Address_Set 1:
    name: <SubnetLimits/web Address_Set 1>
    addresses:
      - 10.0.0.0/8
      - 192.0.2.7/32
  SubnetLimits/web Address_Set 2:
    name: <SubnetLimits/web Address_Set 2>
    addresses:
      - 10.9.0.0/24
  SubnetLimits/web Address_Set 3:
    name: <SubnetLimits/web Address_Set 3>
    addresses:
      - fd09::/64
reports:
  SubnetLimits/web: nothing to say
