rows: {}
reports:
  VpcClaim/shop/main:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: True Ready
    status:
      class: standard
      limits:
        claims: 1
        subnets: 2
        ipv4Addresses: 1024
      vpc: shop--main
      subnetsUsed: 1 of 2
      ranges: 10.64.0.0/24
      subnets:
        - name: pods
          cidrs:
            - 10.64.0.0/24
          gateways:
            - 10.64.0.1
          subnet: shop--main--pods
  VpcClaim/bank/main:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "Unknown Pending: Waiting for Vpc bank--main."
    Reconciling: "True Pending: Waiting for Vpc bank--main."
    status:
      class: standard
      limits:
        claims: 1
        subnets: 2
        ipv4Addresses: 1024
      vpc: bank--main
      subnetsUsed: 1 of 2
      ranges: 10.64.1.0/24
      subnets:
        - name: pods
          cidrs:
            - 10.64.1.0/24
          gateways:
            - 10.64.1.1
          subnet: bank--main--pods
