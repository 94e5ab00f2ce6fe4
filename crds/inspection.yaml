# Generated from crds/schemas by `make generate`: do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: inspections.subnetes.io
spec:
  group: subnetes.io
  names:
    kind: Inspection
    listKind: InspectionList
    plural: inspections
    singular: inspection
    shortNames:
      - vins
    categories:
      - subnetes
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Verdict
          type: string
          jsonPath: .status.verdict
        - name: Answer
          type: string
          jsonPath: .status.answer
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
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
          description: An internal object that the subnetes command-line tool creates to query the controller. The command subnetes trace uses it to ask for a packet's path. The command subnetes northbound asks for an object's rows in OVN's database, and the command subnetes flows asks for a log of new connections. The controller normally deletes an Inspection after ten minutes. If subnetes flows created the Inspection, the controller deletes it a minute after that command has stopped reading it.
          properties:
            apiVersion:
              type: string
              description: subnetes.io/v1alpha1.
            kind:
              type: string
              description: Inspection.
            metadata:
              type: object
            spec:
              type: object
              description: The question, written by the user.
              properties:
                packet:
                  type: object
                  description: The packet to trace. It is treated as the first packet of a new connection. Its sender or receiver must be a pod in the Inspection's namespace. An Inspection in subnetes-system can trace any pod.
                  properties:
                    pod:
                      type: string
                      description: The pod that sends the packet.
                      maxLength: 253
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example web-0"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example web-0\""
                    namespace:
                      type: string
                      description: The namespace of the sending pod. The default is the Inspection's namespace.
                      maxLength: 63
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                    from:
                      type: string
                      description: The packet's source address, if you do not name a sending pod.
                      maxLength: 64
                      x-kubernetes-validations:
                        - rule: isIP(self)
                          message: "is not an IP address: write one address, for example 10.1.0.10 or fd00:10:1::10"
                          messageExpression: "self.matches(r'[\\s,;]') ? \"has a blank, a comma or a semicolon: write one address without blanks, for example 10.1.0.10; in a list, write each address as an entry of its own\" : self.contains('/') ? \"has a prefix length: write the address alone, for example 10.1.0.10 instead of 10.1.0.10/24\" : !self.contains(':') && self.matches('(^|[./-])0[0-9]') ? \"has a number with a leading zero: write it without, for example 10.1.0.5 instead of 10.1.0.05\" : self.contains('%') ? \"has a zone: write the address alone, for example fe80::1 instead of fe80::1%eth0\" : \"is not an IP address: write one address, for example 10.1.0.10 or fd00:10:1::10\""
                        - rule: "!isIP(self) || ip.isCanonical(self)"
                          message: "is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::10 instead of FD00:10:1:0::0010"
                        - rule: "!isIP(self) || ip(self).isGlobalUnicast()"
                          message: "is a loopback, link-local, multicast, broadcast or unspecified address: write a unicast address, for example 10.1.0.10 or fd00:10:1::10"
                    to:
                      type: string
                      description: The packet's destination address, which can belong to a pod, a Service, a node or an external host.
                      maxLength: 64
                      x-kubernetes-validations:
                        - rule: isIP(self)
                          message: "is not an IP address: write one address, for example 10.1.0.10 or fd00:10:1::10"
                          messageExpression: "self.matches(r'[\\s,;]') ? \"has a blank, a comma or a semicolon: write one address without blanks, for example 10.1.0.10; in a list, write each address as an entry of its own\" : self.contains('/') ? \"has a prefix length: write the address alone, for example 10.1.0.10 instead of 10.1.0.10/24\" : !self.contains(':') && self.matches('(^|[./-])0[0-9]') ? \"has a number with a leading zero: write it without, for example 10.1.0.5 instead of 10.1.0.05\" : self.contains('%') ? \"has a zone: write the address alone, for example fe80::1 instead of fe80::1%eth0\" : \"is not an IP address: write one address, for example 10.1.0.10 or fd00:10:1::10\""
                        - rule: "!isIP(self) || ip.isCanonical(self)"
                          message: "is not in canonical form: write it in lower case and as short as possible, for example fd00:10:1::10 instead of FD00:10:1:0::0010"
                        - rule: "!isIP(self) || ip(self).isGlobalUnicast()"
                          message: "is a loopback, link-local, multicast, broadcast or unspecified address: write a unicast address, for example 10.1.0.10 or fd00:10:1::10"
                    protocol:
                      type: string
                      description: The packet's protocol.
                      default: TCP
                      enum:
                        - TCP
                        - UDP
                        - SCTP
                        - ICMP
                    port:
                      type: integer
                      description: The destination port; absent for ICMP.
                      minimum: 1
                      maximum: 65535
                  required:
                    - to
                  x-kubernetes-validations:
                    - rule: has(self.pod) != has(self.from)
                      message: write exactly one of pod and from
                    - rule: has(self.port) != (self.protocol == 'ICMP')
                      message: "TCP, UDP and SCTP need a port, and ICMP has none: write port: 80, or protocol: ICMP"
                flows:
                  type: object
                  description: Requests a log of the connections of the pods in the Inspection's namespace. An Inspection in subnetes-system can show the connections of all pods.
                  properties:
                    follow:
                      type: boolean
                      description: Whether the controller keeps reporting new connections. To keep the reports coming, the client must update the annotation subnetes.io/renewed every minute.
                    sinceSeconds:
                      type: integer
                      description: Also shows past connections, up to this many seconds old.
                      minimum: 1
                      maximum: 3600
                    namespace:
                      type: string
                      description: Shows only connections to or from pods in this namespace.
                      maxLength: 63
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                    pod:
                      type: string
                      description: Shows only connections to or from the pod with this name.
                      maxLength: 253
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example web-0"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example web-0\""
                    selector:
                      type: string
                      description: Shows only connections to or from pods that match this label selector, written as for kubectl -l.
                      maxLength: 1024
                    vpc:
                      type: string
                      description: Shows only connections to or from pods in this Vpc.
                      maxLength: 63
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                    port:
                      type: integer
                      description: Shows only connections to this port of a pod or Service.
                      minimum: 1
                      maximum: 65535
                    verdict:
                      type: string
                      description: Shows only the connections that policies allowed, or only those that they dropped.
                      enum:
                        - Allowed
                        - Dropped
                  x-kubernetes-validations:
                    - rule: has(self.sinceSeconds) || (has(self.follow) && self.follow)
                      message: "write follow: true, sinceSeconds, or both"
                object:
                  type: object
                  description: Names a Kubernetes object, for which the controller returns the corresponding rows of OVN's northbound database. The object must be in the same namespace as this Inspection, unless the Inspection is in subnetes-system.
                  properties:
                    kind:
                      type: string
                      description: The object's kind, for example Service.
                      maxLength: 63
                    namespace:
                      type: string
                      description: The object's namespace. The default is the Inspection's namespace.
                      maxLength: 63
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                    name:
                      type: string
                      description: The object's name.
                      maxLength: 253
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example web-0"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example web-0\""
                  required:
                    - kind
                    - name
              x-kubernetes-validations:
                - rule: "has(self.flows) ? !has(self.packet) && !has(self.object) : has(self.packet) != has(self.object)"
                  message: write exactly one of packet, object and flows
                - rule: self == oldSelf
                  message: "can't be changed: create another Inspection"
            status:
              type: object
              description: The answer, written by the controller.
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
                answer:
                  type: string
                  description: A summary of the result, in one sentence.
                  maxLength: 1024
                verdict:
                  type: string
                  description: What happens to the traced packet. The value Left means that the packet leaves the cluster's network.
                  enum:
                    - Delivered
                    - Left
                    - Dropped
                    - Rejected
                decidedBy:
                  type: array
                  description: The objects, such as policies, that allowed or dropped the traced packet, at most 16. If users in this Inspection's namespace are not permitted to see an object, its name is omitted.
                  maxItems: 16
                  items:
                    type: object
                    description: An object that decided.
                    properties:
                      kind:
                        type: string
                        description: The object's kind.
                        maxLength: 63
                      namespace:
                        type: string
                        description: The object's namespace.
                        maxLength: 63
                      name:
                        type: string
                        description: The object's name.
                        maxLength: 253
                    required:
                      - kind
                  x-kubernetes-list-type: atomic
                hops:
                  type: array
                  description: The steps of the traced packet's path, at most 64.
                  maxItems: 64
                  items:
                    type: object
                    description: A step of the packet.
                    properties:
                      at:
                        type: string
                        description: Where the packet is at this step, for example Subnet web.
                        maxLength: 512
                      kind:
                        type: string
                        description: "The kind of object that the packet passes at this step: Subnet, Vpc or Gateway. The field is absent if users of the Inspection's namespace are not permitted to see the object."
                        maxLength: 63
                      name:
                        type: string
                        description: The name of the object that the packet passes at this step.
                        maxLength: 253
                      does:
                        type: string
                        description: What happens to the packet at this step.
                        maxLength: 1024
                    required:
                      - at
                      - does
                  x-kubernetes-list-type: atomic
                flows:
                  type: object
                  description: The latest batch of observed connections. Each batch replaces the previous one, so a client must watch the Inspection to get them all.
                  properties:
                    since:
                      type: string
                      description: When the log of connections began. The field is absent until the nodes are ready to report.
                      maxLength: 32
                    interruptions:
                      type: integer
                      description: How often the logging of connections was interrupted by a restart of the controller, a node's agent or Open vSwitch. Each interruption may have left a gap in the log.
                      format: int64
                      minimum: 0
                    silent:
                      type: array
                      description: The nodes that were not reporting connections when the log began, at most 64.
                      maxItems: 64
                      items:
                        type: string
                        description: The name of a node.
                        maxLength: 253
                      x-kubernetes-list-type: atomic
                    total:
                      type: integer
                      description: The number of connections that the nodes have observed so far. Logging is rate-limited, and this number also counts the connections that were not logged.
                      minimum: 0
                    batch:
                      type: string
                      description: The connections that were observed since the previous report, as JSON that is compressed with gzip and encoded in Base64.
                      maxLength: 500000
                    complete:
                      type: boolean
                      description: True if the controller will report no further connections in this Inspection.
                rows:
                  type: array
                  description: The object's rows in OVN's northbound database, at most 500.
                  maxItems: 500
                  items:
                    type: object
                    description: A row of OVN_Northbound.
                    properties:
                      table:
                        type: string
                        description: The database table that contains the row.
                        maxLength: 63
                      uuid:
                        type: string
                        description: The row's UUID.
                        maxLength: 36
                      columns:
                        type: object
                        description: The row's non-empty columns, as ovn-nbctl prints them. Long values are truncated.
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          maxLength: 2048
                    required:
                      - table
                      - uuid
                      - columns
                  x-kubernetes-list-type: atomic
              default:
                conditions:
                  - type: Ready
                    status: Unknown
                    reason: Pending
                    message: Waiting for the Subnetes controller.
                    lastTransitionTime: "1970-01-01T00:00:00Z"
          required:
            - spec
