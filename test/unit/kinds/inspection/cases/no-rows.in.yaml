# The stage that answers a question writes its status; it has no rows.
apiVersion: subnetes.io/v1alpha1
kind: Inspection
metadata: {name: question, namespace: shop}
spec: {packet: {pod: web-0, to: 192.0.2.9, protocol: TCP, port: 80}}
