rows: {}
reports:
  LoadBalancerIPPool/fine:
    Accepted: True Accepted
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "True Ready: Another load balancer controller writes the addresses of Service t/web, which this pool selects too. Set spec.requireLoadBalancerClass to limit the pool to Services of the class subnetes.io/pool, or stop the other controller."
    status:
      ipv4:
        total: "4"
        used: "1"
        available: "3"
      ipv6:
        total: "18446744073709551616"
        used: "1"
        available: "18446744073709551615"
      ranges:
        - 203.0.113.0/30
        - 2001:db8::/64
  LoadBalancerIPPool/node:
    Accepted: "False Overlap: 192.0.2.10-192.0.2.12 overlaps 192.0.2.11/32 of Node n1, which was accepted first. Choose another range."
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False Overlap: 192.0.2.10-192.0.2.12 overlaps 192.0.2.11/32 of Node n1, which was accepted first. Choose another range."
    Stalled: "True Overlap: 192.0.2.10-192.0.2.12 overlaps 192.0.2.11/32 of Node n1, which was accepted first. Choose another range."
    status:
      ipv4:
        total: "3"
        used: "0"
        available: "3"
  LoadBalancerIPPool/pods:
    Accepted: "False Overlap: 10.1.0.200 overlaps 10.1.0.0/24 of subnets.subnetes.io default, which was accepted first. Choose another range, or delete default."
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False Overlap: 10.1.0.200 overlaps 10.1.0.0/24 of subnets.subnetes.io default, which was accepted first. Choose another range, or delete default."
    Stalled: "True Overlap: 10.1.0.200 overlaps 10.1.0.0/24 of subnets.subnetes.io default, which was accepted first. Choose another range, or delete default."
    status:
      ipv4:
        total: "1"
        used: "0"
        available: "1"
  LoadBalancerIPPool/services:
    Accepted: "False Overlap: 10.96.7.0/24 overlaps 10.96.0.0/16 of the Services (NetworkConfig default, spec.serviceCidrs), which was accepted first. Choose another range."
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False Overlap: 10.96.7.0/24 overlaps 10.96.0.0/16 of the Services (NetworkConfig default, spec.serviceCidrs), which was accepted first. Choose another range."
    Stalled: "True Overlap: 10.96.7.0/24 overlaps 10.96.0.0/16 of the Services (NetworkConfig default, spec.serviceCidrs), which was accepted first. Choose another range."
    status:
      ipv4:
        total: "256"
        used: "0"
        available: "256"
  LoadBalancerIPPool/second:
    Accepted: "False Overlap: 203.0.113.2 overlaps 203.0.113.0/30 of loadbalancerippools.subnetes.io fine, which was accepted first. Choose another range."
    ResolvedRefs: True ResolvedRefs
    Programmed: True Programmed
    Ready: "False Overlap: 203.0.113.2 overlaps 203.0.113.0/30 of loadbalancerippools.subnetes.io fine, which was accepted first. Choose another range."
    Stalled: "True Overlap: 203.0.113.2 overlaps 203.0.113.0/30 of loadbalancerippools.subnetes.io fine, which was accepted first. Choose another range."
    status:
      ipv4:
        total: "1"
        used: "0"
        available: "1"
