# On a busy host, the kubelet would kill the API server for being slow, and again during each of its starts.
spec:
  containers:
    - name: kube-apiserver
      startupProbe: {failureThreshold: 1000}
      livenessProbe: {failureThreshold: 1000}
      readinessProbe: {failureThreshold: 1000}
