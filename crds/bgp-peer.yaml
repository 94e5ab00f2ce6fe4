# Generated from crds/schemas by `make generate`: do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bgppeers.subnetes.io
spec:
  group: subnetes.io
  names:
    kind: BGPPeer
    listKind: BGPPeerList
    plural: bgppeers
    singular: bgppeer
    shortNames:
      - vbgp
    categories:
      - subnetes
  scope: Cluster
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: ASN
          type: integer
          jsonPath: .spec.localASN
        - name: Nodes
          type: integer
          jsonPath: .status.nodes
        - name: Sessions
          type: string
          jsonPath: .status.sessions
        - name: Announced
          type: integer
          jsonPath: .status.announced
        - name: Learnt
          type: integer
          jsonPath: .status.learnt
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: Prefixes
          type: string
          jsonPath: .status.printed.prefixes
          priority: 1
        - name: Message
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].message
          priority: 1
      subresources:
        status: {}
      schema:
        openAPIV3Schema:
          type: object
          description: BGP sessions between nodes and routers, in which the nodes announce addresses of the cluster and learn routes for their Vpcs.
          properties:
            apiVersion:
              type: string
              description: subnetes.io/v1alpha1.
            kind:
              type: string
              description: BGPPeer.
            metadata:
              type: object
            spec:
              type: object
              description: The desired state, written by the network admin.
              properties:
                nodeSelector:
                  type: object
                  description: The nodes, by their labels. The default is all.
                  properties:
                    matchLabels:
                      type: object
                      description: Labels that an object must have with exactly these values.
                      maxProperties: 32
                      additionalProperties:
                        type: string
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$')
                            message: "is not a label value: write at most 63 letters, digits, dashes, dots and underscores, for example web"
                      x-kubernetes-validations:
                        - rule: self.all(k, k.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))
                          message: "has a key that no label can have: write NAME or PREFIX/NAME, for example app or app.kubernetes.io/name"
                    matchExpressions:
                      type: array
                      description: Conditions that an object's labels must all meet.
                      maxItems: 16
                      items:
                        type: object
                        description: One condition on one label.
                        properties:
                          key:
                            type: string
                            description: The label's key.
                            maxLength: 317
                            x-kubernetes-validations:
                              - rule: self.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
                                message: "is not a label key: write NAME or PREFIX/NAME, for example app or app.kubernetes.io/name"
                          operator:
                            type: string
                            description: How the label's value relates to the values.
                            enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                          values:
                            type: array
                            description: The values for the operators In and NotIn. Omit them for other operators.
                            maxItems: 32
                            items:
                              type: string
                              maxLength: 63
                              x-kubernetes-validations:
                                - rule: self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$')
                                  message: "is not a label value: write at most 63 letters, digits, dashes, dots and underscores, for example web"
                            x-kubernetes-list-type: atomic
                        required:
                          - key
                          - operator
                        x-kubernetes-validations:
                          - rule: "!(self.operator in ['In', 'NotIn']) || (has(self.values) && self.values.size() > 0)"
                            message: "has no values, which In and NotIn need: add values, or write Exists or DoesNotExist"
                          - rule: self.operator in ['In', 'NotIn'] || !has(self.values) || self.values.size() == 0
                            message: "has values, which Exists and DoesNotExist do not use: remove values, or write In or NotIn"
                      x-kubernetes-list-type: atomic
                localASN:
                  type: integer
                  description: The AS number of the nodes, unless a NodeNetwork has its own.
                  format: int64
                  minimum: 1
                  maximum: 4294967294
                  x-kubernetes-validations:
                    - rule: self != 23456
                      message: "is reserved for routers that know only numbers of two bytes: write the real AS number"
                routers:
                  type: array
                  description: The routers with which each of the nodes has a session.
                  minItems: 1
                  maxItems: 8
                  items:
                    type: object
                    description: One router, by exactly one of address, interface and defaultGateway.
                    properties:
                      address:
                        type: string
                        description: The router's address; the session carries routes of this family.
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: isIP(self)
                            message: "is not an IP address: write one address, for example 10.1.0.10 or fd00:10:1::10"
                            messageExpression: "self.matches(r'[\\s,;]') ? \"has a blank, a comma or a semicolon: write one address without blanks, for example 10.1.0.10; in a list, write each address as an entry of its own\" : self.contains('/') ? \"has a prefix length: write the address alone, for example 10.1.0.10 instead of 10.1.0.10/24\" : !self.contains(':') && self.matches('(^|[./-])0[0-9]') ? \"has a number with a leading zero: write it without, for example 10.1.0.5 instead of 10.1.0.05\" : self.contains('%') ? \"has a zone: write the address alone, for example fe80::1 instead of fe80::1%eth0\" : \"is not an IP address: write one address, for example 10.1.0.10 or fd00:10:1::10\""
                          - rule: "!isIP(self) || ip.isCanonical(self)"
                            message: "is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::10 instead of FD00:10:1:0::0010"
                          - rule: "!isIP(self) || ip(self).isGlobalUnicast() || ip(self).isLinkLocalUnicast()"
                            message: "is a loopback, multicast, broadcast or unspecified address: write an address that packets can be sent to, for example 10.1.0.10 or fe80::1"
                      interface:
                        type: string
                        description: The node's NIC at whose other end the router is (BGP unnumbered); the session carries both families.
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches('^[A-Za-z0-9][A-Za-z0-9._-]{0,14}$') && self != 'lo'
                            message: "is not the name of a node's NIC: write at most 15 letters, digits, dots, dashes and underscores, for example eth1 or enp3s0"
                      defaultGateway:
                        type: string
                        description: The next hop of each node's own default route in this family.
                        enum:
                          - IPv4
                          - IPv6
                      asn:
                        type: integer
                        description: The router's AS number. If it equals the node's AS number, the session is iBGP. If omitted, the router may have any AS number except the node's.
                        format: int64
                        minimum: 1
                        maximum: 4294967294
                        x-kubernetes-validations:
                          - rule: self != 23456
                            message: "is reserved for routers that know only numbers of two bytes: write the real AS number"
                      maxHops:
                        type: integer
                        description: How many hops away the router may be. If omitted, it is a neighbour.
                        minimum: 2
                        maximum: 255
                    x-kubernetes-validations:
                      - rule: "(has(self.address) ? 1 : 0) + (has(self.interface) ? 1 : 0) + (has(self.defaultGateway) ? 1 : 0) == 1"
                        message: "must name one router: write exactly one of address, interface and defaultGateway"
                      - rule: "!has(self.maxHops) || has(self.address)"
                        fieldPath: .maxHops
                        message: "needs address: remove it, because a router on an interface or a default gateway is a neighbour"
                      - rule: "!has(self.address) || !self.address.matches('^fe[89ab][0-9a-f]:')"
                        fieldPath: .address
                        message: "is link-local: write the node's NIC into interface instead"
                      - rule: "!has(self.interface) || self.interface.matches('[A-Za-z]')"
                        fieldPath: .interface
                        message: "has no letter, so it reads as an address: write a NIC such as eth2, or use the field address"
                  x-kubernetes-list-type: atomic
                  x-kubernetes-validations:
                    - rule: self.all(a, self.exists_one(b, (has(a.address) && has(b.address) && a.address == b.address) || (has(a.interface) && has(b.interface) && a.interface == b.interface) || (has(a.defaultGateway) && has(b.defaultGateway) && a.defaultGateway == b.defaultGateway)) || !(has(a.address) || has(a.interface) || has(a.defaultGateway)))
                      message: "names a router twice: remove one of the entries"
                passwordKey:
                  type: string
                  description: The key of the Secret bgp-passwords in subnetes-system that holds the sessions' password (TCP MD5). The default is none.
                  maxLength: 253
                  x-kubernetes-validations:
                    - rule: self.matches('^[-._A-Za-z0-9]+$')
                      message: "is not a key of a Secret: write letters, digits, dots, dashes and underscores, for example rack-1, and put the password into the Secret bgp-passwords"
                bfd:
                  type: string
                  description: Whether BFD watches the sessions, with the timers in spec.bfd of the NetworkConfig.
                  default: Disabled
                  enum:
                    - Enabled
                    - Disabled
                holdSeconds:
                  type: integer
                  description: The time without a message after which a session ends, in seconds.
                  default: 30
                  minimum: 3
                  maximum: 3600
                announce:
                  type: array
                  description: The prefixes that the nodes announce. A prefix gets the attributes of the first entry that covers it.
                  maxItems: 32
                  items:
                    type: object
                    description: What to announce, by exactly one of loadBalancerIPPool, subnet and cidr.
                    properties:
                      loadBalancerIPPool:
                        type: string
                        description: The addresses that Services have from this pool.
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                            message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                            messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                      subnet:
                        type: string
                        description: The ranges of this Subnet.
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                            message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                            messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                      cidr:
                        type: string
                        description: The addresses in this network that another controller gave to Services of type LoadBalancer.
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: isCIDR(self)
                            message: "is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64"
                            messageExpression: "self.matches(r'[\\s,;]') ? \"has a blank, a comma or a semicolon: write one network without blanks, for example 10.1.0.0/24; in a list, write each network as an entry of its own\" : isIP(self) ? \"has no prefix length: write a network, for example 10.1.0.0/24; a single address is 10.1.0.5/32 or fd00:10:1::5/128\" : !self.contains(':') && self.matches('(^|[./-])0[0-9]') ? \"has a number with a leading zero: write it without, for example 10.1.0.0/24 instead of 010.1.0.0/24\" : self.matches('/[0-9]+[.]') ? \"has a netmask: write the prefix length instead, for example /24 instead of /255.255.255.0\" : \"is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64\""
                          - rule: "!isCIDR(self) || cidr(self) == cidr(self).masked()"
                            message: "has host bits set: write the network itself, for example 10.1.0.0/24 instead of 10.1.0.5/24"
                          - rule: "!isCIDR(self) || string(cidr(self)) == self"
                            message: "is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::/64 instead of FD00:0010:1:0::/64"
                      hostRoutes:
                        type: boolean
                        description: Each node also announces the addresses of its own pods in the Subnet.
                      communities:
                        type: array
                        description: The communities of these routes.
                        minItems: 1
                        maxItems: 8
                        items:
                          type: string
                          description: A community a:b, a large community a:b:c, or no-export.
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: "self == 'no-export' || (self.matches('^(0|[1-9][0-9]{0,9})(:(0|[1-9][0-9]{0,9})){1,2}$') && self.split(':').all(n, int(n) <= (self.split(':').size() == 2 ? 65535 : 4294967295)))"
                              message: "is not a community: write two numbers up to 65535 such as 65000:100, three up to 4294967295 such as 65000:1:100, or no-export"
                        x-kubernetes-list-type: set
                      localPreference:
                        type: integer
                        description: The local preference of these routes, which only iBGP routers get.
                        format: int64
                        minimum: 0
                        maximum: 4294967295
                      prepend:
                        type: integer
                        description: How many more times the node's AS number stands in the path that eBGP routers get.
                        minimum: 1
                        maximum: 8
                    x-kubernetes-validations:
                      - rule: "(has(self.loadBalancerIPPool) ? 1 : 0) + (has(self.subnet) ? 1 : 0) + (has(self.cidr) ? 1 : 0) == 1"
                        message: "must name one thing: write exactly one of loadBalancerIPPool, subnet and cidr"
                      - rule: "!(has(self.hostRoutes) && self.hostRoutes) || has(self.subnet)"
                        fieldPath: .hostRoutes
                        message: "needs subnet: remove it, because the addresses of Services are always announced one by one"
                  x-kubernetes-list-type: atomic
                  x-kubernetes-validations:
                    - rule: self.all(a, self.exists_one(b, (has(a.loadBalancerIPPool) && has(b.loadBalancerIPPool) && a.loadBalancerIPPool == b.loadBalancerIPPool) || (has(a.subnet) && has(b.subnet) && a.subnet == b.subnet) || (has(a.cidr) && has(b.cidr) && a.cidr == b.cidr)) || !(has(a.loadBalancerIPPool) || has(a.subnet) || has(a.cidr)))
                      message: "names a pool, Subnet or network twice: remove one of the entries"
                maxLearnt:
                  type: integer
                  description: The maximum number of routes of one address family that a session accepts. A session that exceeds it is closed for a minute. The default is 150000.
                  minimum: 1
                  maximum: 10000000
                learnExactly:
                  type: array
                  description: The nodes also accept the routes to exactly these networks, so 0.0.0.0/0 means only the default route.
                  maxItems: 32
                  items:
                    type: string
                    description: An IPv4 or IPv6 network in canonical form, for example 10.1.0.0/24 or fd00:10:1::/64.
                    maxLength: 64
                    x-kubernetes-validations:
                      - rule: isCIDR(self)
                        message: "is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64"
                        messageExpression: "self.matches(r'[\\s,;]') ? \"has a blank, a comma or a semicolon: write one network without blanks, for example 10.1.0.0/24; in a list, write each network as an entry of its own\" : isIP(self) ? \"has no prefix length: write a network, for example 10.1.0.0/24; a single address is 10.1.0.5/32 or fd00:10:1::5/128\" : !self.contains(':') && self.matches('(^|[./-])0[0-9]') ? \"has a number with a leading zero: write it without, for example 10.1.0.0/24 instead of 010.1.0.0/24\" : self.matches('/[0-9]+[.]') ? \"has a netmask: write the prefix length instead, for example /24 instead of /255.255.255.0\" : \"is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64\""
                      - rule: "!isCIDR(self) || cidr(self) == cidr(self).masked()"
                        message: "has host bits set: write the network itself, for example 10.1.0.0/24 instead of 10.1.0.5/24"
                      - rule: "!isCIDR(self) || string(cidr(self)) == self"
                        message: "is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::/64 instead of FD00:0010:1:0::/64"
                  x-kubernetes-list-type: set
                learn:
                  type: array
                  description: The nodes accept routes inside these networks, for traffic that leaves their Vpcs. The default is none.
                  maxItems: 32
                  items:
                    type: string
                    description: An IPv4 or IPv6 network in canonical form, for example 10.1.0.0/24 or fd00:10:1::/64.
                    maxLength: 64
                    x-kubernetes-validations:
                      - rule: isCIDR(self)
                        message: "is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64"
                        messageExpression: "self.matches(r'[\\s,;]') ? \"has a blank, a comma or a semicolon: write one network without blanks, for example 10.1.0.0/24; in a list, write each network as an entry of its own\" : isIP(self) ? \"has no prefix length: write a network, for example 10.1.0.0/24; a single address is 10.1.0.5/32 or fd00:10:1::5/128\" : !self.contains(':') && self.matches('(^|[./-])0[0-9]') ? \"has a number with a leading zero: write it without, for example 10.1.0.0/24 instead of 010.1.0.0/24\" : self.matches('/[0-9]+[.]') ? \"has a netmask: write the prefix length instead, for example /24 instead of /255.255.255.0\" : \"is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64\""
                      - rule: "!isCIDR(self) || cidr(self) == cidr(self).masked()"
                        message: "has host bits set: write the network itself, for example 10.1.0.0/24 instead of 10.1.0.5/24"
                      - rule: "!isCIDR(self) || string(cidr(self)) == self"
                        message: "is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::/64 instead of FD00:0010:1:0::/64"
                  x-kubernetes-list-type: set
              required:
                - localASN
                - routers
            status:
              type: object
              description: The observed state, written by the controller.
              properties:
                conditions:
                  type: array
                  description: Accepted, ResolvedRefs, Programmed and Ready, in this order; True is good.
                  maxItems: 8
                  items:
                    type: object
                    description: One observation about the resource.
                    properties:
                      type:
                        type: string
                        description: "The type: Accepted, ResolvedRefs, Programmed, Ready, Reconciling, Stalled, PodsElsewhere or NodesMirrored."
                        pattern: ^[A-Z][A-Za-z]*$
                        minLength: 1
                        maxLength: 63
                      status:
                        type: string
                        description: True, False or Unknown.
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                      observedGeneration:
                        type: integer
                        description: The metadata.generation that this speaks of.
                        format: int64
                        minimum: 0
                      lastTransitionTime:
                        type: string
                        description: When status last changed.
                        format: date-time
                      reason:
                        type: string
                        description: A documented CamelCase word for the cause.
                        pattern: ^[A-Z][A-Za-z]*$
                        minLength: 1
                        maxLength: 63
                      message:
                        type: string
                        description: "A sentence for people: what is wrong, because of which object, and what to do."
                        maxLength: 1024
                    required:
                      - type
                      - status
                      - lastTransitionTime
                      - reason
                      - message
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - type
                observedGeneration:
                  type: integer
                  description: The metadata.generation that this status describes, or -1 before the first report.
                  format: int64
                  minimum: -1
                printed:
                  type: object
                  description: The lists that kubectl get shows, as plain text. Programs should read the lists themselves.
                  maxProperties: 4
                  additionalProperties:
                    type: string
                    maxLength: 4096
                nodes:
                  type: integer
                  description: How many nodes are selected.
                  minimum: 0
                sessions:
                  type: string
                  description: How many sessions are established, of how many, for example 5/6.
                  maxLength: 31
                announced:
                  type: integer
                  description: How many different prefixes the established sessions carry.
                  minimum: 0
                learnt:
                  type: integer
                  description: The largest number of routes that one node has accepted.
                  minimum: 0
                prefixes:
                  type: array
                  description: The first of the prefixes that the nodes are to announce.
                  maxItems: 16
                  items:
                    type: string
                    description: A prefix.
                    maxLength: 64
                  x-kubernetes-list-type: atomic
                failing:
                  type: array
                  description: The first of the sessions that have a problem.
                  maxItems: 16
                  items:
                    type: object
                    description: A session and its problem.
                    properties:
                      node:
                        type: string
                        description: The node.
                        maxLength: 253
                      router:
                        type: string
                        description: The router, as the spec names it.
                        maxLength: 64
                      reason:
                        type: string
                        description: The reason; absent while the node has not reported.
                        maxLength: 63
                      lastResort:
                        type: boolean
                        description: Whether the node has lost its agent, and has a speaker that then makes its routes a last resort.
                    required:
                      - node
                      - router
                  x-kubernetes-list-type: atomic
                announcements:
                  type: array
                  description: The pools and Subnets of spec.announce that are in effect, which agents read.
                  maxItems: 32
                  items:
                    type: object
                    description: One pool or Subnet.
                    properties:
                      loadBalancerIPPool:
                        type: string
                        description: The pool.
                        maxLength: 63
                      subnet:
                        type: string
                        description: The Subnet.
                        maxLength: 63
                      ranges:
                        type: array
                        description: Its networks and ranges.
                        maxItems: 80
                        items:
                          type: string
                          description: A network, an address or a range.
                          maxLength: 91
                        x-kubernetes-list-type: atomic
                      from:
                        type: string
                        description: "Nodes: the selected nodes announce it; Gateways: only a node on which a routed Gateway is active does."
                        enum:
                          - Nodes
                          - Gateways
                      vni:
                        type: integer
                        description: The VNI of a Subnet that is stretched by EVPN.
                        minimum: 1
                        maximum: 16777215
                      gateways:
                        type: array
                        description: The routed Gateways that carry a Subnet of pods.
                        maxItems: 8
                        items:
                          type: string
                          description: A Gateway.
                          maxLength: 63
                        x-kubernetes-list-type: atomic
                      nextHops:
                        type: array
                        description: The addresses of the Gateways that routers are to send to; absent means the node itself.
                        maxItems: 8
                        items:
                          type: string
                          description: An address.
                          maxLength: 64
                        x-kubernetes-list-type: atomic
                    required:
                      - ranges
                      - from
                  x-kubernetes-list-type: atomic
              default:
                conditions:
                  - type: Accepted
                    status: Unknown
                    reason: Pending
                    message: Waiting for the Subnetes controller.
                    lastTransitionTime: "1970-01-01T00:00:00Z"
                  - type: ResolvedRefs
                    status: Unknown
                    reason: Pending
                    message: Waiting for the Subnetes controller.
                    lastTransitionTime: "1970-01-01T00:00:00Z"
                  - type: Programmed
                    status: Unknown
                    reason: Pending
                    message: Waiting for the Subnetes controller.
                    lastTransitionTime: "1970-01-01T00:00:00Z"
                  - type: Ready
                    status: Unknown
                    reason: Pending
                    message: Waiting for the Subnetes controller.
                    lastTransitionTime: "1970-01-01T00:00:00Z"
                observedGeneration: -1
          required:
            - spec
