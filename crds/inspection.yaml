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
          description: "One question to the controller: what happens to a packet, which rows an object has in OVN, or which connections begin. The commands subnetes trace, northbound and flows create it, and the controller deletes it ten minutes later, or a minute after the last reader of flows."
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
                  description: The first packet of a connection, whose sender or receiver is a pod of this namespace; in namespace subnetes-system any pod.
                  properties:
                    pod:
                      type: string
                      description: The pod that sends it.
                      maxLength: 253
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example web-0"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example web-0\""
                    namespace:
                      type: string
                      description: The namespace of that pod; absent means this one.
                      maxLength: 63
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                    from:
                      type: string
                      description: The sender's address, for one that is named by no pod.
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
                      description: "The address that it is sent to: of a pod, a Service, a node or a host outside."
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
                      description: The protocol.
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
                  description: "The connections that are shown: those of this namespace's pods; in namespace subnetes-system any."
                  properties:
                    follow:
                      type: boolean
                      description: Whether new connections are shown, as long as the annotation subnetes.io/renewed changes every minute.
                    sinceSeconds:
                      type: integer
                      description: How far back in the history the answer begins, in seconds.
                      minimum: 1
                      maximum: 3600
                    namespace:
                      type: string
                      description: The namespace of a pod at one end.
                      maxLength: 63
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                    pod:
                      type: string
                      description: The name of that pod.
                      maxLength: 253
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example web-0"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example web-0\""
                    selector:
                      type: string
                      description: The labels of that pod, as kubectl -l takes them.
                      maxLength: 1024
                    vpc:
                      type: string
                      description: The Vpc of that pod.
                      maxLength: 63
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                    port:
                      type: integer
                      description: The port of the receiver or of its Service.
                      minimum: 1
                      maximum: 65535
                    verdict:
                      type: string
                      description: What happened to the connection.
                      enum:
                        - Allowed
                        - Dropped
                  x-kubernetes-validations:
                    - rule: has(self.sinceSeconds) || (has(self.follow) && self.follow)
                      message: "write follow: true, sinceSeconds, or both"
                object:
                  type: object
                  description: "The object whose rows in OVN_Northbound are shown: one of this namespace; in namespace subnetes-system any."
                  properties:
                    kind:
                      type: string
                      description: Its kind, for example Service.
                      maxLength: 63
                    namespace:
                      type: string
                      description: Its namespace; absent means this one.
                      maxLength: 63
                      x-kubernetes-validations:
                        - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                          message: "is not a name: write lower-case letters, digits and dashes, for example team-a"
                          messageExpression: "self.contains('/') ? \"has a slash: write the name alone, without a kind or a namespace before it\" : self.lowerAscii().matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$') ? 'has capital letters, which names do not have: write ' + self.lowerAscii() : \"is not a name: write lower-case letters, digits and dashes, for example team-a\""
                    name:
                      type: string
                      description: Its name.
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
                answer:
                  type: string
                  description: The answer in one sentence.
                  maxLength: 1024
                verdict:
                  type: string
                  description: "What becomes of the packet: Left means that it leaves the cluster's network."
                  enum:
                    - Delivered
                    - Left
                    - Dropped
                    - Rejected
                decidedBy:
                  type: array
                  description: The first 16 of the objects that decided; one that this namespace may not know has no name.
                  maxItems: 16
                  items:
                    type: object
                    description: An object that decided.
                    properties:
                      kind:
                        type: string
                        description: Its kind.
                        maxLength: 63
                      namespace:
                        type: string
                        description: Its namespace.
                        maxLength: 63
                      name:
                        type: string
                        description: Its name.
                        maxLength: 253
                    required:
                      - kind
                  x-kubernetes-list-type: atomic
                hops:
                  type: array
                  description: The path of the packet, the first 64 steps.
                  maxItems: 64
                  items:
                    type: object
                    description: A step of the packet.
                    properties:
                      at:
                        type: string
                        description: Where it is, for example Subnet web.
                        maxLength: 512
                      kind:
                        type: string
                        description: "Kind of the object where it is: Subnet, Vpc or Gateway; absent if the namespace may not know the object."
                        maxLength: 63
                      name:
                        type: string
                        description: Name of that object.
                        maxLength: 253
                      does:
                        type: string
                        description: What happens to it there.
                        maxLength: 1024
                    required:
                      - at
                      - does
                  x-kubernetes-list-type: atomic
                flows:
                  type: object
                  description: The newest connections; a reader watches the object to get every batch.
                  properties:
                    since:
                      type: string
                      description: The time from which on connections are shown; absent until the nodes are ready.
                      maxLength: 32
                    interruptions:
                      type: integer
                      description: How often connections may have gone unseen since that time, because a controller, an agent or Open vSwitch restarted.
                      format: int64
                      minimum: 0
                    silent:
                      type: array
                      description: The first 64 of the nodes that did not report at that time.
                      maxItems: 64
                      items:
                        type: string
                        description: The name of a node.
                        maxLength: 253
                      x-kubernetes-list-type: atomic
                    total:
                      type: integer
                      description: The number of connections so far, including the packets that were left out.
                      minimum: 0
                    batch:
                      type: string
                      description: The connections since the batch before, as JSON in gzip and base64.
                      maxLength: 500000
                    complete:
                      type: boolean
                      description: Whether this is the last batch.
                rows:
                  type: array
                  description: The object's rows, the first 500.
                  maxItems: 500
                  items:
                    type: object
                    description: A row of OVN_Northbound.
                    properties:
                      table:
                        type: string
                        description: The table.
                        maxLength: 63
                      uuid:
                        type: string
                        description: The row's UUID.
                        maxLength: 36
                      columns:
                        type: object
                        description: Its columns as ovn-nbctl prints them, without empty ones; a long value is cut.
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
