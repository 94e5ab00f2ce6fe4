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
          description: An internal object for policies that allow domain names. When a pod resolves such a name, the agent on the pod's node records the returned addresses in this object.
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
                  description: The IP addresses that the node's agent has seen in DNS responses, grouped by the domain names and wildcards that policies list. The agent sees the responses because it forwards the pods' DNS queries. While it does not forward queries, the field is absent.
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
                  description: If a policy allows a domain name, the addresses in DNS responses for that name are allowed for a limited time. This field lists the addresses whose time has run out, grouped by domain name. Open connections to these addresses continue, but new connections are denied.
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
                  description: When a pod resolves a domain name that a policy allows, the controller adds the returned addresses to OVN's northbound database. This field is the database revision (NB_Global.nb_cfg) that contains these addresses. The node's agent holds back a DNS response until the node has applied this revision, so that the pod's first connection is not dropped.
                  minimum: 0
              default:
                conditions: []
          required:
            - spec
