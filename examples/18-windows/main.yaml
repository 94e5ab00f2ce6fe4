# Synthesized from main.ts in this folder by `make generate`: do not edit.
# In the demo nodes are called n1, n2 and n3; in a real cluster leave spec.nodeName out, the scheduler writes it.
apiVersion: v1
kind: Namespace
metadata:
  name: registry-office
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: forms
  namespace: registry-office
spec:
  selector:
    matchLabels:
      app: forms
  template:
    metadata:
      labels:
        app: forms
    spec:
      containers:
        - args:
            - netexec
            - --http-port=8080
          image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
          name: main
      nodeSelector:
        kubernetes.io/os: windows
---
apiVersion: v1
kind: Service
metadata:
  name: forms
  namespace: registry-office
spec:
  ports:
    - port: 80
      targetPort: 8080
  selector:
    app: forms
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app: records
  name: records-0
  namespace: registry-office
spec:
  containers:
    - args:
        - netexec
        - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      name: main
  hostname: registry-office-records-0
  nodeName: n1
  terminationGracePeriodSeconds: 1
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: only-forms
  namespace: registry-office
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: forms
      ports:
        - port: 8080
          protocol: TCP
  podSelector:
    matchLabels:
      app: records
  policyTypes:
    - Ingress
