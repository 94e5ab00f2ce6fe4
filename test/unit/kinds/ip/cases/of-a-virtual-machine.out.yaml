rows:
  IP/t/vm1 Logical_Switch_Port:
    in: <Subnet/web Logical_Switch>
    name: t.vm1
    addresses:
      - 0a:00:00:00:00:50 10.1.0.50 fd01::50
    port_security:
      - 0a:00:00:00:00:50 10.1.0.50 fd01::50
    options: {}
    dhcpv4_options: <Subnet/web DHCP_Options 1>
    dhcpv6_options: <Subnet/web DHCP_Options 2>
    external_ids:
      virtual-machine: t/vm1
reports:
  IP/t/vm1:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Reserved: The addresses are reserved and not in use."
    status:
      ipv4: 10.1.0.50
      ipv6: fd01::50
      mac: 0a:00:00:00:00:50
      mtu: 1400
      port: t.vm1
