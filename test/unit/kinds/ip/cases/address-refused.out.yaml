rows: {}
reports:
  IP/t/a-outside:
    Accepted: "False AddressOutOfRange: Address 10.2.0.5 is not in 10.1.0.0/24 or fd01::/64 of Subnet web. Choose an address in this range, or another Subnet. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressOutOfRange: Address 10.2.0.5 is not in 10.1.0.0/24 or fd01::/64 of Subnet web. Choose an address in this range, or another Subnet. To change spec.addresses, recreate this IP."
    Stalled: "True AddressOutOfRange: Address 10.2.0.5 is not in 10.1.0.0/24 or fd01::/64 of Subnet web. Choose an address in this range, or another Subnet. To change spec.addresses, recreate this IP."
    status:
      port: t.a-outside
  IP/t/b-router:
    Accepted: "False AddressReserved: Address 10.1.0.1 is the router's of Subnet web. Choose another one. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressReserved: Address 10.1.0.1 is the router's of Subnet web. Choose another one. To change spec.addresses, recreate this IP."
    Stalled: "True AddressReserved: Address 10.1.0.1 is the router's of Subnet web. Choose another one. To change spec.addresses, recreate this IP."
    status:
      port: t.b-router
  IP/t/c-network:
    Accepted: "False AddressReserved: Address 10.1.0.0 is reserved in 10.1.0.0/24 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressReserved: Address 10.1.0.0 is reserved in 10.1.0.0/24 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    Stalled: "True AddressReserved: Address 10.1.0.0 is reserved in 10.1.0.0/24 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    status:
      port: t.c-network
  IP/t/d-broadcast:
    Accepted: "False AddressReserved: Address 10.1.0.255 is reserved in 10.1.0.0/24 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressReserved: Address 10.1.0.255 is reserved in 10.1.0.0/24 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    Stalled: "True AddressReserved: Address 10.1.0.255 is reserved in 10.1.0.0/24 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    status:
      port: t.d-broadcast
  IP/t/e-anycast:
    Accepted: "False AddressReserved: Address fd01:: is reserved in fd01::/64 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressReserved: Address fd01:: is reserved in fd01::/64 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    Stalled: "True AddressReserved: Address fd01:: is reserved in fd01::/64 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    status:
      port: t.e-anycast
  IP/t/f-high-anycast:
    Accepted: "False AddressReserved: Address fd01::ffff:ffff:ffff:fffe is reserved in fd01::/64 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False AddressReserved: Address fd01::ffff:ffff:ffff:fffe is reserved in fd01::/64 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    Stalled: "True AddressReserved: Address fd01::ffff:ffff:ffff:fffe is reserved in fd01::/64 (network, broadcast or anycast address). Choose another one. To change spec.addresses, recreate this IP."
    status:
      port: t.f-high-anycast
  IP/t/g-not-canonical:
    Accepted: "False Invalid: spec.addresses: FD01::0005 is not in canonical form. Write fd01::5. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Invalid: spec.addresses: FD01::0005 is not in canonical form. Write fd01::5. To change spec.addresses, recreate this IP."
    Stalled: "True Invalid: spec.addresses: FD01::0005 is not in canonical form. Write fd01::5. To change spec.addresses, recreate this IP."
    status:
      port: t.g-not-canonical
  IP/t/h-no-address:
    Accepted: "False Invalid: spec.addresses: ten is not an IP address. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Invalid: spec.addresses: ten is not an IP address. To change spec.addresses, recreate this IP."
    Stalled: "True Invalid: spec.addresses: ten is not an IP address. To change spec.addresses, recreate this IP."
    status:
      port: t.h-no-address
  IP/t/i-two-of-one-family:
    Accepted: "False Invalid: spec.addresses: use at most one address of each family. To change spec.addresses, recreate this IP."
    ResolvedRefs: True ResolvedRefs
    Programmed: "False Withheld: Not written to the northbound database."
    Ready: "False Invalid: spec.addresses: use at most one address of each family. To change spec.addresses, recreate this IP."
    Stalled: "True Invalid: spec.addresses: use at most one address of each family. To change spec.addresses, recreate this IP."
    status:
      port: t.i-two-of-one-family
