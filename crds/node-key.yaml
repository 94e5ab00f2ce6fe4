# Generated from crds/schemas by `make generate`: do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nodekeys.subnetes.io
spec:
  group: subnetes.io
  names:
    kind: NodeKey
    listKind: NodeKeyList
    plural: nodekeys
    singular: nodekey
    shortNames:
      - vkey
    categories:
      - subnetes
  scope: Cluster
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Address
          type: string
          jsonPath: .spec.address
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      subresources:
        status: {}
      schema:
        openAPIV3Schema:
          type: object
          description: An internal object in which the controller publishes a node's WireGuard public keys. Other nodes use the keys to encrypt traffic to that node.
          properties:
            apiVersion:
              type: string
              description: subnetes.io/v1alpha1.
            kind:
              type: string
              description: NodeKey.
            metadata:
              type: object
            spec:
              type: object
              description: What the node's agent reported and the controller accepted.
              properties:
                address:
                  type: string
                  description: The IP address that the node uses for its tunnels to other nodes.
                  maxLength: 39
                keys:
                  type: array
                  description: The node's public keys, the oldest first.
                  maxItems: 2
                  items:
                    type: object
                    description: One public key.
                    properties:
                      generation:
                        type: integer
                        description: The key's sequence number, which increases with each key rotation.
                        minimum: 0
                        maximum: 9999
                      publicKey:
                        type: string
                        description: The node's WireGuard public key, in Base64.
                        maxLength: 44
                    required:
                      - generation
                      - publicKey
                  x-kubernetes-list-type: atomic
              required:
                - address
                - keys
            status:
              type: object
              description: Not used.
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
              default:
                conditions: []
          required:
            - spec
