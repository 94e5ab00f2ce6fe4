rows:
  Service/t/derived-34frjozeyk Load_Balancer 1:
    name: service/t/derived-34frjozeyk/blue/TCP
    protocol: tcp
    vips:
      10.96.0.10:5432: 10.1.0.5:5432
      "[fd96::10]:5432": ""
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/derived-34frjozeyk Load_Balancer 2:
    name: service/t/derived-34frjozeyk/grey/TCP
    protocol: tcp
    vips:
      10.96.0.10:5432: ""
      "[fd96::10]:5432": ""
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
  Service/t/derived-34frjozeyk Load_Balancer 3:
    name: service/t/derived-34frjozeyk/red/TCP
    protocol: tcp
    vips:
      10.96.0.10:5432: 10.1.0.5:5432,10.2.0.7:15432
      "[fd96::10]:5432": "[fd02::7]:15432"
    selection_fields: []
    options:
      hairpin_snat_ip: 169.254.169.5 fd69::5
      reject: "true"
reports:
  Service/t/derived-34frjozeyk: nothing to say
