rows:
  NetworkConfig/default Address_Set 1:
    name: <NetworkConfig/default Address_Set 1>
    addresses:
      - 198.51.100.7
      - 198.51.100.8
    external_ids:
      domain-name: api.example.org
  NetworkConfig/default Address_Set 2:
    name: <NetworkConfig/default Address_Set 2>
    addresses:
      - 2001:db8::7
    external_ids:
      domain-name: api.example.org
  NetworkConfig/default Address_Set 3:
    name: <NetworkConfig/default Address_Set 3>
    addresses:
      - 198.51.100.9
    external_ids:
      domain-name: api.example.org
      expired: "true"
  NetworkConfig/default Address_Set 4:
    name: <NetworkConfig/default Address_Set 4>
    addresses: []
    external_ids:
      domain-name: api.example.org
      expired: "true"
  NetworkConfig/default Address_Set 5:
    name: <NetworkConfig/default Address_Set 5>
    addresses: []
    external_ids:
      domain-name: quiet.example.org
  NetworkConfig/default Address_Set 6:
    name: <NetworkConfig/default Address_Set 6>
    addresses: []
    external_ids:
      domain-name: quiet.example.org
  NetworkConfig/default Address_Set 7:
    name: <NetworkConfig/default Address_Set 7>
    addresses: []
    external_ids:
      domain-name: quiet.example.org
      expired: "true"
  NetworkConfig/default Address_Set 8:
    name: <NetworkConfig/default Address_Set 8>
    addresses: []
    external_ids:
      domain-name: quiet.example.org
      expired: "true"
entries:
  00000000-0000-4000-8000-000000000001 options bfd-min-rx: "300"
  00000000-0000-4000-8000-000000000001 options bfd-min-tx: "300"
  00000000-0000-4000-8000-000000000001 options bfd-mult: "3"
reports:
  NetworkConfig/default:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      databaseSchema: 7.11.0
