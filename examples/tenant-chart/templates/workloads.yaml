{{- define "tenant.pods" }}
  selector:
    matchLabels: {app: {{ .name }}}
  template:
    metadata:
      labels: {app: {{ .name }}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: {{ .image }}
          args: [netexec, --http-port=8080]
{{- end }}
{{- range .Values.deployments }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ . }}
spec:
  {{- include "tenant.pods" (dict "name" . "image" $.Values.image) }}
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  {{- include "tenant.pods" (dict "name" "db" "image" .Values.image) }}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: logs
spec:
  {{- include "tenant.pods" (dict "name" "logs" "image" .Values.image) }}
