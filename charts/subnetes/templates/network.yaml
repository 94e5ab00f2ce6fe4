# Generated from crds/schemas and operator/install by `make generate`: do not edit.
{{- with .Values.apiServer }}
{{- if .host }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: api-server
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
data:
  host: {{ .host | quote }}
  port: {{ .port | quote }}
{{- end }}
{{- end }}
{{- $spec := deepCopy (.Values.networkConfig | default dict) }}
{{- if or .Values.ovn.databaseNodes .Values.ovn.databaseSelector }}
{{- $spec = merge $spec (dict "database" (dict "tlsSecret" "ovn")) }}
{{- end }}
{{- if $spec }}
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
{{- $_ := set $spec "role" "Secondary" }}
{{- end }}
{{- with .Values.nodes }}
{{- $_ := set $spec "nodeSelector" (dict "matchExpressions" (include "subnetes.expressions" . | fromYamlArray)) }}
{{- end }}
{{- $labels := dict "app.kubernetes.io/managed-by" "Helm" }}
{{- $annotations := dict "meta.helm.sh/release-name" .Release.Name "meta.helm.sh/release-namespace" .Release.Namespace "helm.sh/resource-policy" "keep" }}
{{- $metadata := dict "name" "default" "labels" $labels "annotations" $annotations }}
{{- $config := dict "apiVersion" "subnetes.io/v1alpha1" "kind" "NetworkConfig" "metadata" $metadata "spec" $spec }}
{{- $served := .Capabilities.APIVersions.Has "subnetes.io/v1alpha1/NetworkConfig" }}
{{- $onlyRenders := .Capabilities.APIVersions.Has "extensions/v1beta1" }}
{{- $first := and (.Capabilities.APIVersions.Has "apps/v1/Deployment") (not $onlyRenders) (not $served) }}
{{- $differs := false }}
{{- if $served }}
{{- with (lookup "subnetes.io/v1alpha1" "NetworkConfig" "" "default").spec }}
{{- $differs = ne (toJson .) (toJson (mergeOverwrite (deepCopy .) $spec)) }}
{{- end }}
{{- end }}
{{- if not $first }}
---
{{ toYaml $config }}
{{- end }}
{{- if or $first $differs }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: network-config
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: network-config
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: subnetes-network-config
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: network-config
rules:
  - apiGroups:
      - subnetes.io
    resources:
      - networkconfigs
    resourceNames:
      - default
    verbs:
      - create
      - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: subnetes-network-config
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: network-config
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: subnetes-network-config
subjects:
  - kind: ServiceAccount
    name: network-config
    namespace: subnetes-system
---
apiVersion: batch/v1
kind: Job
metadata:
  name: network-config-{{ .Release.Revision }}
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: network-config
spec:
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: network-config
    spec:
      serviceAccountName: network-config
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 15
      restartPolicy: Never
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- end }}
      nodeSelector:
        kubernetes.io/os: linux
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: kubernetes.io/os
                    operator: In
                    values:
                      - linux
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
      tolerations:
{{- toYaml .Values.controller.tolerations | nindent 8 }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: network-config
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
          command:
            - node
            - --input-type=module
            - -e
            - |
              const { readFileSync } = await import('node:fs');
              const { request } = await import('node:https');
              const { env } = process;
              const apply = () => new Promise((resolve) => {
                const token = readFileSync(env.ACCOUNT + '/token', 'utf8');
                const options = {
                  host: env.KUBERNETES_SERVICE_HOST,
                  port: env.KUBERNETES_SERVICE_PORT,
                  ca: readFileSync(env.ACCOUNT + '/ca.crt'),
                  method: 'PATCH',
                  path: '/apis/subnetes.io/v1alpha1/networkconfigs/default?fieldManager=helm',
                  headers: { authorization: 'Bearer ' + token, 'content-type': 'application/apply-patch+yaml' },
                  signal: AbortSignal.timeout(10000),
                };
                request(options, (answer) => {
                  let text = '';
                  answer.on('data', (part) => { text += part; });
                  answer.on('close', () => resolve([answer.statusCode, text]));
                }).on('error', (error) => resolve([0, error.message])).end(env.OBJECT);
              });
              for (let left = 60; ; left--) {
                const [status, text] = await apply();
                if ([200, 201, 409].includes(status)) break;
                console.error('NetworkConfig default was not written: ' + text.trim());
                if (left === 0 || [400, 422].includes(status)) process.exit(1);
                await new Promise((resolve) => setTimeout(resolve, 1000));
              }
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: KUBERNETES_SERVICE_HOST
              valueFrom:
                configMapKeyRef:
                  name: api-server
                  key: host
                  optional: true
            - name: KUBERNETES_SERVICE_PORT
              valueFrom:
                configMapKeyRef:
                  name: api-server
                  key: port
                  optional: true
            - name: ACCOUNT
              value: /var/run/secrets/kubernetes.io/serviceaccount
            - name: OBJECT
              value: {{ toJson $config | replace "$" "$$" | quote }}
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "5m" "memory" "50Mi")) ((.Values.jobs | default dict).resources | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
{{- end }}
{{- end }}
