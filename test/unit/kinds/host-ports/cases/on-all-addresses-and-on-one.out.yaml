rows:
  HostPorts/t/a Load_Balancer 1:
    name: host-ports/t/a/TCP
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
    protocol: tcp
    vips:
      192.0.2.11:80: 10.1.0.20:8080
      203.0.113.11:80: 10.1.0.20:8080
      "[2001:db8::11]:80": "[fd01::20]:8080"
  HostPorts/t/a Load_Balancer 2:
    name: host-ports/t/a/UDP
    options:
      ct_flush: "true"
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
    protocol: udp
    vips:
      192.0.2.11:53: 10.1.0.20:5353
reports:
  HostPorts/t/a: nothing to say
