# Generated from crds/schemas by `make generate`: do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nodeflows.subnetes.io
spec:
  group: subnetes.io
  names:
    kind: NodeFlows
    listKind: NodeFlowsList
    plural: nodeflows
    singular: nodeflows
    shortNames:
      - vnflows
    categories:
      - subnetes
  scope: Cluster
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Listening
          type: boolean
          jsonPath: .status.listening
        - name: Total
          type: integer
          jsonPath: .status.total
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      subresources:
        status: {}
      schema:
        openAPIV3Schema:
          type: object
          description: An internal object in which a node's agent reports new connections to the controller. The controller creates it while connections are being logged, for example while someone runs the command subnetes flows.
          properties:
            apiVersion:
              type: string
              description: subnetes.io/v1alpha1.
            kind:
              type: string
              description: NodeFlows.
            metadata:
              type: object
            spec:
              type: object
              description: How the agent reports, written by the controller.
              properties:
                intervalMilliseconds:
                  type: integer
                  description: The minimum time between two reports of the node's agent, in milliseconds.
                  minimum: 100
                  maximum: 10000000
                newestReader:
                  type: string
                  description: Each run of the command subnetes flows creates an Inspection object, and this field has the uid of the newest one. When the uid changes, the node's agent reports the connections that are already open, so that the new run sees them too.
                  maxLength: 64
              required:
                - intervalMilliseconds
            status:
              type: object
              description: The last report, written by the agent.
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
                listening:
                  type: boolean
                  description: Whether Open vSwitch is passing the first packet of each new connection to the node's agent, which logs the connection.
                interruptions:
                  type: integer
                  description: How often the logging of connections was interrupted, because the agent or Open vSwitch restarted.
                  format: int64
                  minimum: 0
                total:
                  type: integer
                  description: The number of new connections that the node has seen so far, counted by their first packets. It includes connections that the node did not report because of rate limits.
                  minimum: 0
                batch:
                  type: string
                  description: The connections that were observed since the previous report, as JSON that is compressed with gzip and encoded in Base64.
                  maxLength: 500000
              default:
                conditions: []
          required:
            - spec
