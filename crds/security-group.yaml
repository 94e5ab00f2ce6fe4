# Generated from crds/schemas by `make generate`: do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: securitygroups.subnetes.io
spec:
  group: subnetes.io
  names:
    kind: SecurityGroup
    listKind: SecurityGroupList
    plural: securitygroups
    singular: securitygroup
    shortNames:
      - vsg
    categories:
      - subnetes
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Members
          type: integer
          jsonPath: .status.members
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: Interfaces
          type: string
          jsonPath: .status.printed.interfaces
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
          description: A named group of pod interfaces with firewall rules. The members accept only the traffic that the rules allow. SecurityGroups in any namespace can name this group in their own rules. A NetworkPolicy can select the same pod as the group. In that case, a packet passes if either the policy or the group allows it.
          properties:
            apiVersion:
              type: string
              description: subnetes.io/v1alpha1.
            kind:
              type: string
              description: SecurityGroup.
            metadata:
              type: object
            spec:
              type: object
              description: The desired state, written by the user.
              properties:
                podSelector:
                  type: object
                  description: Selects the pods of this namespace that are members of the group. An empty selector selects all pods. If you omit the field, the group's only members are the interfaces that ipSelector selects.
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
                interfaces:
                  type: array
                  description: Which network interfaces of each selected pod belong to the SecurityGroup. The default is eth0. If Subnetes runs beside another network plugin, the default is all additional interfaces, and eth0 is refused.
                  minItems: 1
                  maxItems: 8
                  items:
                    type: string
                    description: The name of a network interface in a pod, for example eth0.
                    maxLength: 64
                    x-kubernetes-validations:
                      - rule: self.matches('^[a-z][a-z0-9._-]{0,14}$') && self != 'lo'
                        message: "is not a name for a pod's interface: write at most 15 lower-case letters, digits, dots, dashes and underscores, for example eth0"
                  x-kubernetes-list-type: set
                ipSelector:
                  type: object
                  description: Selects IP objects in this namespace by their labels. Each IP object represents one network interface, which then becomes a member of the SecurityGroup. Selecting IP objects is useful for adding virtual machines to the group. If omitted, no IP object is selected.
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
                ingress:
                  type: array
                  description: The connections that the group's members accept. If omitted, the group allows no incoming connections.
                  maxItems: 32
                  items:
                    type: object
                    description: "Traffic that is allowed: from or to any of the peers, on any of the ports."
                    properties:
                      name:
                        type: string
                        description: The name of the rule, for example web.
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                            message: "is not a name: write lower-case letters, digits and dashes, for example backup-1"
                            messageExpression: "self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example backup-1\""
                      peers:
                        type: array
                        description: The allowed sources of an ingress rule, or the allowed destinations of an egress rule. If omitted, the rule allows every source or destination.
                        minItems: 1
                        maxItems: 16
                        items:
                          type: object
                          description: The members of a SecurityGroup, or a range.
                          properties:
                            group:
                              type: string
                              description: The name of a SecurityGroup whose members the rule matches. A member matches only if it is in the same Vpc as the pod that the rule protects, or in a peered Vpc.
                              maxLength: 63
                              x-kubernetes-validations:
                                - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                                  message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                                  messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                            namespace:
                              type: string
                              description: The namespace of the peer's SecurityGroup. The default is this object's namespace.
                              maxLength: 63
                              x-kubernetes-validations:
                                - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                                  message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                                  messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                            cidr:
                              type: string
                              description: A range, for example 192.0.2.0/24.
                              maxLength: 64
                              x-kubernetes-validations:
                                - rule: isCIDR(self)
                                  message: "is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64"
                                  messageExpression: "self.matches(r'[\\s,;]') ? \"has a blank, a comma or a semicolon: write one network without blanks, for example 10.1.0.0/24; in a list, write each network as an entry of its own\" : isIP(self) ? \"has no prefix length: write a network, for example 10.1.0.0/24; a single address is 10.1.0.5/32 or fd00:10:1::5/128\" : !self.contains(':') && self.matches('(^|[./-])0[0-9]') ? \"has a number with a leading zero: write it without, for example 10.1.0.0/24 instead of 010.1.0.0/24\" : self.matches('/[0-9]+[.]') ? \"has a netmask: write the prefix length instead, for example /24 instead of /255.255.255.0\" : \"is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64\""
                                - rule: "!isCIDR(self) || cidr(self) == cidr(self).masked()"
                                  message: "has host bits set: write the network itself, for example 10.1.0.0/24 instead of 10.1.0.5/24"
                                - rule: "!isCIDR(self) || string(cidr(self)) == self"
                                  message: "is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::/64 instead of FD00:0010:1:0::/64"
                          x-kubernetes-validations:
                            - rule: has(self.group) || has(self.cidr)
                              message: "is empty: write group (a SecurityGroup) or cidr (a range)"
                            - rule: "!has(self.group) || !has(self.cidr)"
                              message: "has group and cidr: write two peers, one with each"
                            - rule: "!has(self.namespace) || !has(self.cidr)"
                              fieldPath: .namespace
                              message: "belongs to group: remove namespace, because a range is in no namespace"
                        x-kubernetes-list-type: atomic
                      ports:
                        type: array
                        description: The protocols and destination ports. The default is all traffic.
                        minItems: 1
                        maxItems: 16
                        items:
                          type: object
                          description: Ports of one protocol.
                          properties:
                            protocol:
                              type: string
                              description: The protocol. The default is TCP. ICMP also covers ICMPv6.
                              enum:
                                - TCP
                                - UDP
                                - SCTP
                                - ICMP
                            port:
                              type: integer
                              description: The destination port, or the first of a range. The default is all ports of the protocol.
                              minimum: 1
                              maximum: 65535
                            endPort:
                              type: integer
                              description: The last destination port of a range.
                              minimum: 1
                              maximum: 65535
                          x-kubernetes-validations:
                            - rule: "!has(self.endPort) || has(self.port)"
                              message: "endPort needs port: write the first port of the range as port, the last as endPort"
                            - rule: "!has(self.endPort) || !has(self.port) || self.endPort >= self.port"
                              message: "endPort is smaller than port: write the first port of the range as port, the last as endPort"
                            - rule: has(self.protocol) || has(self.port)
                              message: "needs port or protocol: write port for one TCP port, or protocol for all its ports"
                            - rule: "!has(self.protocol) || self.protocol != 'ICMP' || !has(self.port)"
                              fieldPath: .port
                              message: "ICMP has no ports: remove port"
                        x-kubernetes-list-type: atomic
                    required:
                      - name
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                egress:
                  type: array
                  description: The connections that the group's members may open. An empty list allows none. If omitted, the group does not restrict outgoing connections.
                  maxItems: 32
                  items:
                    type: object
                    description: "Traffic that is allowed: from or to any of the peers, on any of the ports."
                    properties:
                      name:
                        type: string
                        description: The name of the rule, for example web.
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                            message: "is not a name: write lower-case letters, digits and dashes, for example backup-1"
                            messageExpression: "self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example backup-1\""
                      peers:
                        type: array
                        description: The allowed sources of an ingress rule, or the allowed destinations of an egress rule. If omitted, the rule allows every source or destination.
                        minItems: 1
                        maxItems: 16
                        items:
                          type: object
                          description: The members of a SecurityGroup, or a range.
                          properties:
                            group:
                              type: string
                              description: The name of a SecurityGroup whose members the rule matches. A member matches only if it is in the same Vpc as the pod that the rule protects, or in a peered Vpc.
                              maxLength: 63
                              x-kubernetes-validations:
                                - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                                  message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                                  messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                            namespace:
                              type: string
                              description: The namespace of the peer's SecurityGroup. The default is this object's namespace.
                              maxLength: 63
                              x-kubernetes-validations:
                                - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                                  message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                                  messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                            cidr:
                              type: string
                              description: A range, for example 192.0.2.0/24.
                              maxLength: 64
                              x-kubernetes-validations:
                                - rule: isCIDR(self)
                                  message: "is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64"
                                  messageExpression: "self.matches(r'[\\s,;]') ? \"has a blank, a comma or a semicolon: write one network without blanks, for example 10.1.0.0/24; in a list, write each network as an entry of its own\" : isIP(self) ? \"has no prefix length: write a network, for example 10.1.0.0/24; a single address is 10.1.0.5/32 or fd00:10:1::5/128\" : !self.contains(':') && self.matches('(^|[./-])0[0-9]') ? \"has a number with a leading zero: write it without, for example 10.1.0.0/24 instead of 010.1.0.0/24\" : self.matches('/[0-9]+[.]') ? \"has a netmask: write the prefix length instead, for example /24 instead of /255.255.255.0\" : \"is not a network: write an address and a prefix length, for example 10.1.0.0/24 or fd00:10:1::/64\""
                                - rule: "!isCIDR(self) || cidr(self) == cidr(self).masked()"
                                  message: "has host bits set: write the network itself, for example 10.1.0.0/24 instead of 10.1.0.5/24"
                                - rule: "!isCIDR(self) || string(cidr(self)) == self"
                                  message: "is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::/64 instead of FD00:0010:1:0::/64"
                          x-kubernetes-validations:
                            - rule: has(self.group) || has(self.cidr)
                              message: "is empty: write group (a SecurityGroup) or cidr (a range)"
                            - rule: "!has(self.group) || !has(self.cidr)"
                              message: "has group and cidr: write two peers, one with each"
                            - rule: "!has(self.namespace) || !has(self.cidr)"
                              fieldPath: .namespace
                              message: "belongs to group: remove namespace, because a range is in no namespace"
                        x-kubernetes-list-type: atomic
                      ports:
                        type: array
                        description: The protocols and destination ports. The default is all traffic.
                        minItems: 1
                        maxItems: 16
                        items:
                          type: object
                          description: Ports of one protocol.
                          properties:
                            protocol:
                              type: string
                              description: The protocol. The default is TCP. ICMP also covers ICMPv6.
                              enum:
                                - TCP
                                - UDP
                                - SCTP
                                - ICMP
                            port:
                              type: integer
                              description: The destination port, or the first of a range. The default is all ports of the protocol.
                              minimum: 1
                              maximum: 65535
                            endPort:
                              type: integer
                              description: The last destination port of a range.
                              minimum: 1
                              maximum: 65535
                          x-kubernetes-validations:
                            - rule: "!has(self.endPort) || has(self.port)"
                              message: "endPort needs port: write the first port of the range as port, the last as endPort"
                            - rule: "!has(self.endPort) || !has(self.port) || self.endPort >= self.port"
                              message: "endPort is smaller than port: write the first port of the range as port, the last as endPort"
                            - rule: has(self.protocol) || has(self.port)
                              message: "needs port or protocol: write port for one TCP port, or protocol for all its ports"
                            - rule: "!has(self.protocol) || self.protocol != 'ICMP' || !has(self.port)"
                              fieldPath: .port
                              message: "ICMP has no ports: remove port"
                        x-kubernetes-list-type: atomic
                    required:
                      - name
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
              x-kubernetes-validations:
                - rule: has(self.podSelector) || has(self.ipSelector)
                  message: "selects no members: write podSelector ({} selects all pods of the namespace) or ipSelector"
                - rule: "!has(self.interfaces) || has(self.podSelector)"
                  fieldPath: .interfaces
                  message: "interfaces are those of selected pods: write podSelector too, or remove interfaces"
            status:
              type: object
              description: The observed state, written by the controller.
              properties:
                conditions:
                  type: array
                  description: The conditions Accepted, ResolvedRefs, Programmed and Ready, in this order. All four are True when the object works.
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
                        description: The metadata.generation that this condition describes.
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
                  description: Copies of some of the object's list fields, formatted as text so that kubectl get can show them in columns. Programs should read the original list fields instead.
                  maxProperties: 4
                  additionalProperties:
                    type: string
                    maxLength: 4096
                members:
                  type: integer
                  description: The number of interfaces in the group.
                  minimum: 0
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
          x-kubernetes-validations:
            - rule: self.metadata.name.size() <= 63 && !self.metadata.name.contains('.')
              message: "the name has more than 63 characters or a dot, so no rule could name this SecurityGroup: choose a short name of letters, digits and dashes, for example db"
