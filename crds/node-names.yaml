# Generated from crds/schemas by `make generate`: do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nodenames.subnetes.io
spec:
  group: subnetes.io
  names:
    kind: NodeNames
    listKind: NodeNamesList
    plural: nodenames
    singular: nodenames
    shortNames:
      - vnames
    categories:
      - subnetes
  scope: Cluster
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Revision
          type: integer
          jsonPath: .status.revision
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      subresources:
        status: {}
      schema:
        openAPIV3Schema:
          type: object
          description: An internal object for policies that allow domain names. A node's agent records in it the addresses that the node's pods received in DNS responses for these names.
          properties:
            apiVersion:
              type: string
              description: subnetes.io/v1alpha1.
            kind:
              type: string
              description: NodeNames.
            metadata:
              type: object
            spec:
              type: object
              description: What the agent learned.
              properties:
                names:
                  type: object
                  description: The learned IP addresses for each domain name or wildcard that a policy lists. The field is absent while the node's agent does not forward DNS queries.
                  maxProperties: 4096
                  additionalProperties:
                    type: array
                    description: The addresses of one domain name.
                    maxItems: 1024
                    items:
                      type: string
                      description: An IPv4 or IPv6 address.
                      maxLength: 39
                    x-kubernetes-list-type: atomic
                expired:
                  type: object
                  description: The expired IP addresses of each domain name. Open connections to these addresses continue, but new connections are denied.
                  maxProperties: 4096
                  additionalProperties:
                    type: array
                    description: The addresses of one domain name.
                    maxItems: 1024
                    items:
                      type: string
                      description: An IPv4 or IPv6 address.
                      maxLength: 39
                    x-kubernetes-list-type: atomic
            status:
              type: object
              description: The progress of the controller.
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
                revision:
                  type: integer
                  description: The revision of OVN's northbound database (NB_Global.nb_cfg) in which the learned addresses are allowed. The agent delays a DNS response until its node has applied this revision.
                  minimum: 0
              default:
                conditions: []
          required:
            - spec
