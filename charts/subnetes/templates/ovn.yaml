# Generated from crds/schemas and operator/install by `make generate`: do not edit.
{{- if or .Values.ovn.databaseNodes .Values.ovn.databaseSelector }}
{{- if not (has (len (.Values.ovn.databaseNodes | default list)) (list 0 1 3)) }}
{{- fail "ovn.databaseNodes takes one node or three, so that a majority can decide" }}
{{- end }}
{{- if not (regexMatch "^[A-Za-z0-9][A-Za-z0-9./_-]*(=[A-Za-z0-9._-]+)?(,[A-Za-z0-9][A-Za-z0-9./_-]*(=[A-Za-z0-9._-]+)?)*$" (.Values.ovn.databaseSelector | default "none")) }}
{{- fail "ovn.databaseSelector: write key or key=value, and separate several by commas, as in pool=system" }}
{{- end }}
{{- $ovnImage := .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
{{- $hadOvn := "" }}
{{- with (lookup "apps/v1" "DaemonSet" "subnetes-system" "ovn-central").spec }}
{{- $hadOvn = (first .template.spec.containers).image | regexFind ":[0-9]+[.][0-9]+[.][0-9]+-[0-9]{2}[.][0-9]{2}" | splitList "-" | last | default "25.03" }}
{{- end }}
{{- if .Capabilities.APIVersions.Has "subnetes.io/v1alpha1/NetworkConfig" }}
{{- with ((lookup "subnetes.io/v1alpha1" "NetworkConfig" "" "default").status).databaseSchema }}
{{- if has $hadOvn (list "" "25.03") }}
{{- $hadOvn = ternary "26.03" "25.03" (semverCompare ">=7.18.0" .) }}
{{- end }}
{{- end }}
{{- end }}
{{- $seesCluster := not (empty (lookup "v1" "Namespace" "" "kube-system")) }}
{{- $ovnVersion := .Values.ovn.version }}
{{- if and (not $ovnVersion) (regexMatch ":[0-9]+[.][0-9]+[.][0-9]+$" $ovnImage) }}
{{- $ovnVersion = $hadOvn | default (ternary "26.03" "" (and $seesCluster (not .Values.ovn.image))) }}
{{- end }}
{{- if $ovnVersion }}
{{- if not (regexMatch ":[0-9]+[.][0-9]+[.][0-9]+(-[0-9]{2}[.][0-9]{2})?$" $ovnImage) }}
{{- fail "ovn.image does not have the tag of a release, so ovn.version cannot choose its variant: leave ovn.version out" }}
{{- end }}
{{- $ovnImage = printf "%s-%v" (regexReplaceAll "-[0-9]{2}[.][0-9]{2}$" $ovnImage "") $ovnVersion | trimSuffix "-25.03" }}
{{- end }}
{{- $hasOldOvn := regexMatch ":[0-9]+[.][0-9]+[.][0-9]+(@|$)" $ovnImage }}
{{- if and $hasOldOvn $hadOvn (ne $hadOvn "25.03") }}
{{- fail (printf "this cluster has OVN %s, whose databases do not go back to 25.03: set ovn.version to %s" $hadOvn $hadOvn) }}
{{- end }}
{{- $ovnTolerations := .Values.ovn.tolerations | default list }}
{{- range $node := (lookup "v1" "Node" "" "").items }}
{{- $labels := $node.metadata.labels | default dict }}
{{- $isEligible := true }}
{{- range splitList "," ($.Values.ovn.databaseSelector | default "") }}
{{- $key := splitList "=" . | first }}
{{- $isEligible = and $isEligible (hasKey $labels $key) (has . (list $key (printf "%s=%s" $key (get $labels $key)))) }}
{{- end }}
{{- range $.Values.ovn.databaseNodes | default list }}
{{- $isEligible = or $isEligible (eq .name $node.metadata.name) }}
{{- end }}
{{- if or $isEligible (hasKey $labels "subnetes.io.node-restriction.kubernetes.io/databases") }}
{{- range ($node.spec).taints }}
{{- if and (eq .effect "NoSchedule") (not (regexMatch "^(node[.]kubernetes[.]io/|node[.]cloudprovider[.]kubernetes[.]io/|node[.]cluster[.]x-k8s[.]io/|ToBeDeletedByClusterAutoscaler|karpenter[.]sh/|eks[.]amazonaws[.]com/nodegroup|aws-node-termination-handler/|cloud[.]google[.]com/impending-node-termination|node-role[.]kubernetes[.]io/control-plane|node-role[.]kubernetes[.]io/master|node-role[.]kubernetes[.]io/etcd|CriticalAddonsOnly)" .key)) }}
{{- $ovnTolerations = append $ovnTolerations (dict "key" .key "operator" "Exists" "effect" "NoSchedule") | uniq }}
{{- end }}
{{- end }}
{{- end }}
{{- else }}
{{- if not (or $ovnTolerations .Values.ovn.version) }}
{{- $ovnTolerations = list (dict "operator" "Exists" "effect" "NoSchedule") }}
{{- end }}
{{- end }}
{{- if eq .Values.ovn.datapath "Userspace" }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ovn-central
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-central
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ovn-central
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-central
rules:
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - patch
    resourceNames:
      - ovn-databases
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ovn-central
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-central
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ovn-central
subjects:
  - kind: ServiceAccount
    name: ovn-central
    namespace: subnetes-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ovn-keeper
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ovn-keeper
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
rules:
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - get
      - list
      - watch
      - patch
    resourceNames:
      - ovn-databases
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - create
  - apiGroups:
      - ""
    resources:
      - pods
    verbs:
      - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ovn-keeper
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ovn-keeper
subjects:
  - kind: ServiceAccount
    name: ovn-keeper
    namespace: subnetes-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: subnetes-ovn-keeper
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
rules:
  - apiGroups:
      - ""
    resources:
      - nodes
    verbs:
      - get
      - list
      - watch
      - patch
  - apiGroups:
      - subnetes.io
    resources:
      - networkconfigs
    verbs:
      - get
      - list
      - watch
      - patch
    resourceNames:
      - default
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: subnetes-ovn-keeper
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: subnetes-ovn-keeper
subjects:
  - kind: ServiceAccount
    name: ovn-keeper
    namespace: subnetes-system
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: subnetes-keeper-own-label
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups:
          - ""
        apiVersions:
          - v1
        operations:
          - UPDATE
        resources:
          - nodes
  matchConditions:
    - name: is-keeper
      expression: request.userInfo.username == 'system:serviceaccount:subnetes-system:ovn-keeper'
  variables:
    - name: annotations
      expression: object.metadata.?annotations.orValue({})
    - name: oldAnnotations
      expression: oldObject.metadata.?annotations.orValue({})
    - name: labels
      expression: object.metadata.?labels.orValue({})
    - name: oldLabels
      expression: oldObject.metadata.?labels.orValue({})
  validations:
    - expression: object.?spec == oldObject.?spec && object.metadata.?finalizers == oldObject.metadata.?finalizers && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences && variables.labels.all(key, key in ["subnetes.io.node-restriction.kubernetes.io/databases"] || (key in variables.oldLabels && variables.oldLabels[key] == variables.labels[key])) && variables.oldLabels.all(key, key in ["subnetes.io.node-restriction.kubernetes.io/databases"] || (key in variables.labels && variables.labels[key] == variables.oldLabels[key])) && variables.annotations.all(key, key in ["cluster-autoscaler.kubernetes.io/scale-down-disabled","karpenter.sh/do-not-disrupt","subnetes.io/autoscaler-annotations"] || (key in variables.oldAnnotations && variables.oldAnnotations[key] == variables.annotations[key])) && variables.oldAnnotations.all(key, key in ["cluster-autoscaler.kubernetes.io/scale-down-disabled","karpenter.sh/do-not-disrupt","subnetes.io/autoscaler-annotations"] || (key in variables.annotations && variables.annotations[key] == variables.oldAnnotations[key]))
      message: ovn-keeper changes only the label subnetes.io.node-restriction.kubernetes.io/databases of a Node, and the annotations for autoscalers
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: subnetes-keeper-own-label
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
spec:
  policyName: subnetes-keeper-own-label
  validationActions:
    - Deny
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ovn-keeper
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: ovn-keeper
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: ovn-keeper
    spec:
      serviceAccountName: ovn-keeper
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 15
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
{{- end }}
      nodeSelector:
        kubernetes.io/os: linux
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
{{- range .Values.ovn.databaseNodes }}
              - matchFields:
                  - key: metadata.name
                    operator: In
                    values:
                      - {{ .name | quote }}
                matchExpressions:
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
{{- end }}
{{- with .Values.ovn.databaseSelector }}
              - matchExpressions:
{{- include "subnetes.expressions" . | nindent 18 }}
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
{{- end }}
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
        - key: node.kubernetes.io/network-unavailable
          operator: Exists
        - key: node.cloudprovider.kubernetes.io/uninitialized
          operator: Exists
        - key: node.cluster.x-k8s.io/uninitialized
          operator: Exists
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
        - key: node-role.kubernetes.io/master
          operator: Exists
        - key: node-role.kubernetes.io/etcd
          operator: Exists
        - key: CriticalAddonsOnly
          operator: Exists
        - key: node.kubernetes.io/disk-pressure
          operator: Exists
        - key: node.kubernetes.io/memory-pressure
          operator: Exists
        - key: node.kubernetes.io/pid-pressure
          operator: Exists
        - key: node.kubernetes.io/unreachable
          operator: Equal
          value: never
          effect: NoExecute
{{- with $ovnTolerations }}
{{- toYaml . | nindent 8 }}
{{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: ovn-keeper
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
          command:
            - node
            - --enable-source-maps
            - /usr/lib/subnetes/ovn-keeper.js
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
          args:
            - --nodes={{ range $index, $node := .Values.ovn.databaseNodes }}{{ if $index }},{{ end }}{{ $node.name }}{{ end }}
            - --selector={{ .Values.ovn.databaseSelector }}
{{- if .Values.nodes }}
            - --own-nodes={{ .Values.nodes }}
{{- end }}
          livenessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9464
              path: /healthz
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          readinessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9464
              path: /readyz
            periodSeconds: 2
            timeoutSeconds: 5
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "5m" "memory" "60Mi")) ((.Values.ovn.resources | default dict).keeper | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ovn-certificates
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ovn-certificates
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
rules:
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - get
      - list
      - watch
      - create
      - update
  - apiGroups:
      - ""
    resources:
      - pods
    verbs:
      - list
      - delete
  - apiGroups:
      - apps
    resources:
      - daemonsets
      - controllerrevisions
    verbs:
      - get
      - list
      - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ovn-certificates
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ovn-certificates
subjects:
  - kind: ServiceAccount
    name: ovn-certificates
    namespace: subnetes-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: subnetes-ovn-certificates
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
rules:
  - apiGroups:
      - ""
    resources:
      - nodes
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - certificates.k8s.io
    resources:
      - certificatesigningrequests
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - certificates.k8s.io
    resources:
      - certificatesigningrequests/approval
      - certificatesigningrequests/status
    verbs:
      - update
  - apiGroups:
      - certificates.k8s.io
    resources:
      - signers
    verbs:
      - approve
      - sign
    resourceNames:
      - subnetes.io/ovn-chassis
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: subnetes-ovn-certificates
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: subnetes-ovn-certificates
subjects:
  - kind: ServiceAccount
    name: ovn-certificates
    namespace: subnetes-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ovn-controller
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-controller
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: subnetes-ovn-controller
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-controller
rules:
  - apiGroups:
      - certificates.k8s.io
    resources:
      - certificatesigningrequests
    verbs:
      - create
      - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: subnetes-ovn-controller
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: subnetes-ovn-controller
subjects:
  - kind: ServiceAccount
    name: ovn-controller
    namespace: subnetes-system
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ovn-certificates
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: ovn-certificates
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: ovn-certificates
    spec:
      serviceAccountName: ovn-certificates
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 15
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
{{- end }}
      nodeSelector:
        kubernetes.io/os: linux
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
{{- range .Values.ovn.databaseNodes }}
              - matchFields:
                  - key: metadata.name
                    operator: In
                    values:
                      - {{ .name | quote }}
                matchExpressions:
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
{{- end }}
              - matchExpressions:
                  - key: subnetes.io.node-restriction.kubernetes.io/databases
                    operator: Exists
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
        - key: node.kubernetes.io/network-unavailable
          operator: Exists
        - key: node.cloudprovider.kubernetes.io/uninitialized
          operator: Exists
        - key: node.cluster.x-k8s.io/uninitialized
          operator: Exists
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
        - key: node-role.kubernetes.io/master
          operator: Exists
        - key: node-role.kubernetes.io/etcd
          operator: Exists
        - key: CriticalAddonsOnly
          operator: Exists
        - key: node.kubernetes.io/disk-pressure
          operator: Exists
        - key: node.kubernetes.io/memory-pressure
          operator: Exists
        - key: node.kubernetes.io/pid-pressure
          operator: Exists
        - key: node.kubernetes.io/unreachable
          operator: Equal
          value: never
          effect: NoExecute
{{- with $ovnTolerations }}
{{- toYaml . | nindent 8 }}
{{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: ovn
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
          command:
            - node
            - --enable-source-maps
            - /usr/lib/subnetes/ovn.js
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
          args:
{{- if .Values.nodes }}
            - --own-nodes={{ .Values.nodes }}
{{- end }}
          livenessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9466
              path: /healthz
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          readinessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9466
              path: /readyz
            periodSeconds: 2
            timeoutSeconds: 5
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "5m" "memory" "60Mi")) ((.Values.ovn.resources | default dict).certificates | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: openvswitch
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: openvswitch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: subnetes-ovn-state
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-state
rules:
  - apiGroups:
      - ""
    resources:
      - namespaces
    verbs:
      - get
    resourceNames:
      - kube-system
  - apiGroups:
      - apiextensions.k8s.io
    resources:
      - customresourcedefinitions
    verbs:
      - get
    resourceNames:
      - networkconfigs.subnetes.io
  - apiGroups:
      - subnetes.io
    resources:
      - networkconfigs
    verbs:
      - get
    resourceNames:
      - default
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: subnetes-ovn-state
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-state
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: subnetes-ovn-state
subjects:
  - kind: ServiceAccount
    name: openvswitch
    namespace: subnetes-system
  - kind: ServiceAccount
    name: ovn-central
    namespace: subnetes-system
  - kind: ServiceAccount
    name: ovn-controller
    namespace: subnetes-system
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: ovn-central
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-central
spec:
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: ovn-central
  minReadySeconds: 5
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: ovn-central
    spec:
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 15
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
{{- end }}
      nodeSelector:
        kubernetes.io/os: linux
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
{{- range .Values.ovn.databaseNodes }}
              - matchFields:
                  - key: metadata.name
                    operator: In
                    values:
                      - {{ .name | quote }}
                matchExpressions:
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
{{- end }}
              - matchExpressions:
                  - key: subnetes.io.node-restriction.kubernetes.io/databases
                    operator: Exists
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/component: ovn-central
              topologyKey: kubernetes.io/hostname
      tolerations:
        - operator: Exists
      automountServiceAccountToken: true
      serviceAccountName: ovn-central
      securityContext:
        seLinuxOptions:
          type: spc_t
      containers:
        - name: northbound
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/member.sh
            - northbound
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: userspace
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
{{- with .Values.ovn.electionTimerSeconds }}
            - name: ELECTION_TIMER_SECONDS
              value: {{ quote . }}
{{- end }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/ovn-certificates
              readOnly: true
            - name: databases
              mountPath: /var/lib/ovn
            - name: sockets
              mountPath: /run/ovn
            - name: temporary
              mountPath: /tmp
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/member-ready.sh
                - northbound
            periodSeconds: 5
            timeoutSeconds: 6
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - northbound
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "130Mi")) ((.Values.ovn.resources | default dict).northbound | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
        - name: southbound
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/member.sh
            - southbound
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: userspace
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
{{- with .Values.ovn.electionTimerSeconds }}
            - name: ELECTION_TIMER_SECONDS
              value: {{ quote . }}
{{- end }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/ovn-certificates
              readOnly: true
            - name: databases
              mountPath: /var/lib/ovn
            - name: sockets
              mountPath: /run/ovn
            - name: temporary
              mountPath: /tmp
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/member-ready.sh
                - southbound
            periodSeconds: 5
            timeoutSeconds: 6
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - southbound
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "130Mi")) ((.Values.ovn.resources | default dict).southbound | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
        - name: northd
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/member.sh
            - northd
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: userspace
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
{{- with .Values.ovn.electionTimerSeconds }}
            - name: ELECTION_TIMER_SECONDS
              value: {{ quote . }}
{{- end }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/ovn-certificates
              readOnly: true
            - name: databases
              mountPath: /var/lib/ovn
            - name: sockets
              mountPath: /run/ovn
            - name: temporary
              mountPath: /tmp
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/member-ready.sh
                - northd
            periodSeconds: 5
            timeoutSeconds: 6
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - northd
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "200m" "memory" "130Mi")) ((.Values.ovn.resources | default dict).northd | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
        - name: relay
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/relay.sh
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: userspace
{{- with .Values.ovn.electionTimerSeconds }}
            - name: ELECTION_TIMER_SECONDS
              value: {{ quote . }}
{{- end }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/ovn-certificates
              readOnly: true
            - name: sockets
              mountPath: /run/ovn
            - name: relay
              mountPath: /run/ovn-relay
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/relay-ready.sh
            periodSeconds: 5
            timeoutSeconds: 6
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - relay
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "150Mi")) ((.Values.ovn.resources | default dict).relay | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
      volumes:
        - name: certificates
          secret:
            secretName: ovn-central
            defaultMode: 256
        - name: databases
          hostPath:
            path: /var/lib/subnetes/ovn
            type: DirectoryOrCreate
        - name: sockets
          hostPath:
            path: /run/ovn
            type: DirectoryOrCreate
        - name: temporary
          emptyDir: {}
        - name: relay
          emptyDir: {}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: openvswitch
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: openvswitch
spec:
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: openvswitch
  minReadySeconds: 3
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: openvswitch
    spec:
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 60
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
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
        - operator: Exists
      automountServiceAccountToken: true
      serviceAccountName: openvswitch
      hostPID: true
      containers:
        - name: ovsdb-server
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/switch-database.sh
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: userspace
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
          volumeMounts:
            - name: openvswitch
              mountPath: /var/lib/openvswitch
            - name: openvswitch-sockets
              mountPath: /run/openvswitch
            - name: boot
              mountPath: /run/subnetes-openvswitch
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - ovsdb-server
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "50Mi")) ((.Values.ovn.resources | default dict).ovsdb | default dict))) | nindent 12 }}
          securityContext:
            privileged: true
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
        - name: ovs-vswitchd
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/switch.sh
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: userspace
            - name: POD_UID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.uid
          volumeMounts:
            - name: openvswitch
              mountPath: /var/lib/openvswitch
            - name: openvswitch-sockets
              mountPath: /run/openvswitch
            - name: boot
              mountPath: /run/subnetes-openvswitch
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - ovs-vswitchd
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "100Mi")) ((.Values.ovn.resources | default dict).vswitchd | default dict))) | nindent 12 }}
          securityContext:
            privileged: true
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/switch-ready.sh
            periodSeconds: 5
            timeoutSeconds: 10
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
      volumes:
        - name: openvswitch
          hostPath:
            path: /var/lib/subnetes/openvswitch
            type: DirectoryOrCreate
        - name: openvswitch-sockets
          hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
        - name: boot
          hostPath:
            path: /run/subnetes-openvswitch
            type: DirectoryOrCreate
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: ovn-controller
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-controller
spec:
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: ovn-controller
  minReadySeconds: 3
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: ovn-controller
    spec:
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 15
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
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
        - operator: Exists
      automountServiceAccountToken: true
      serviceAccountName: ovn-controller
      securityContext:
        seLinuxOptions:
          type: spc_t
      containers:
        - name: ovn-controller
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/controller.sh
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: userspace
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
{{- with .Values.ovn.electionTimerSeconds }}
            - name: ELECTION_TIMER_SECONDS
              value: {{ quote . }}
{{- end }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/ovn-certificates
              readOnly: true
            - name: chassis
              mountPath: /var/lib/ovn-chassis
            - name: openvswitch-sockets
              mountPath: /run/openvswitch
            - name: sockets
              mountPath: /run/ovn
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/controller-ready.sh
            periodSeconds: 5
            timeoutSeconds: 10
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - ovn-controller
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "100Mi")) ((.Values.ovn.resources | default dict).controller | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
              add:
                - NET_ADMIN
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
      volumes:
        - name: certificates
          secret:
            secretName: ovn-trust
            defaultMode: 256
        - name: chassis
          hostPath:
            path: /var/lib/subnetes/chassis
            type: DirectoryOrCreate
        - name: openvswitch-sockets
          hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
        - name: sockets
          hostPath:
            path: /run/ovn
            type: DirectoryOrCreate
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: openvswitch-dpdk
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: openvswitch-dpdk
spec:
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: openvswitch-dpdk
  minReadySeconds: 3
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: openvswitch-dpdk
    spec:
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 15
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
{{- end }}
      nodeSelector:
        kubernetes.io/os: linux
        subnetes.io/dpdk: "true"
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
        - operator: Exists
      automountServiceAccountToken: false
      hostPID: true
      containers:
        - name: ovs-vswitchd
          image: {{ (.Values.dpdk).image | default (printf "%s-dpdk:%s" (splitList "@" .Values.image.repository | first) (.Values.image.tag | default .Chart.AppVersion | toString | splitList "@" | first)) }}
          command:
            - /usr/lib/subnetes/switch-dpdk.sh
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: userspace
            - name: POD_UID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.uid
            - name: HUGE_PAGE_SIZE
              value: {{ (.Values.dpdk).hugePageSize | default "2Mi" }}
            - name: MEMORY
              value: {{ (.Values.dpdk).memoryGiB | default 2 }}Gi
          volumeMounts:
            - name: openvswitch
              mountPath: /var/lib/openvswitch
            - name: openvswitch-sockets
              mountPath: /run/openvswitch
            - name: boot
              mountPath: /run/subnetes-openvswitch
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/switch-dpdk-ready.sh
            periodSeconds: 5
            timeoutSeconds: 10
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - ovs-vswitchd
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "1" "memory" "256Mi")) ((.Values.dpdk | default dict).resources | default dict) (ternary (dict) (dict "limits" (dict (print "hugepages-" ((.Values.dpdk).hugePageSize | default "2Mi")) (printf "%vGi" ((.Values.dpdk).memoryGiB | default 2)))) (eq ((.Values.dpdk).hugePageSize | default "2Mi") "None")))) | nindent 12 }}
          securityContext:
            privileged: true
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
      volumes:
        - name: openvswitch
          hostPath:
            path: /var/lib/subnetes/openvswitch
            type: DirectoryOrCreate
        - name: openvswitch-sockets
          hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
        - name: boot
          hostPath:
            path: /run/subnetes-openvswitch
            type: DirectoryOrCreate
{{- else }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ovn-central
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-central
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ovn-central
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-central
rules:
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - patch
    resourceNames:
      - ovn-databases
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ovn-central
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-central
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ovn-central
subjects:
  - kind: ServiceAccount
    name: ovn-central
    namespace: subnetes-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ovn-keeper
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ovn-keeper
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
rules:
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - get
      - list
      - watch
      - patch
    resourceNames:
      - ovn-databases
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - create
  - apiGroups:
      - ""
    resources:
      - pods
    verbs:
      - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ovn-keeper
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ovn-keeper
subjects:
  - kind: ServiceAccount
    name: ovn-keeper
    namespace: subnetes-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: subnetes-ovn-keeper
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
rules:
  - apiGroups:
      - ""
    resources:
      - nodes
    verbs:
      - get
      - list
      - watch
      - patch
  - apiGroups:
      - subnetes.io
    resources:
      - networkconfigs
    verbs:
      - get
      - list
      - watch
      - patch
    resourceNames:
      - default
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: subnetes-ovn-keeper
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: subnetes-ovn-keeper
subjects:
  - kind: ServiceAccount
    name: ovn-keeper
    namespace: subnetes-system
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: subnetes-keeper-own-label
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups:
          - ""
        apiVersions:
          - v1
        operations:
          - UPDATE
        resources:
          - nodes
  matchConditions:
    - name: is-keeper
      expression: request.userInfo.username == 'system:serviceaccount:subnetes-system:ovn-keeper'
  variables:
    - name: annotations
      expression: object.metadata.?annotations.orValue({})
    - name: oldAnnotations
      expression: oldObject.metadata.?annotations.orValue({})
    - name: labels
      expression: object.metadata.?labels.orValue({})
    - name: oldLabels
      expression: oldObject.metadata.?labels.orValue({})
  validations:
    - expression: object.?spec == oldObject.?spec && object.metadata.?finalizers == oldObject.metadata.?finalizers && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences && variables.labels.all(key, key in ["subnetes.io.node-restriction.kubernetes.io/databases"] || (key in variables.oldLabels && variables.oldLabels[key] == variables.labels[key])) && variables.oldLabels.all(key, key in ["subnetes.io.node-restriction.kubernetes.io/databases"] || (key in variables.labels && variables.labels[key] == variables.oldLabels[key])) && variables.annotations.all(key, key in ["cluster-autoscaler.kubernetes.io/scale-down-disabled","karpenter.sh/do-not-disrupt","subnetes.io/autoscaler-annotations"] || (key in variables.oldAnnotations && variables.oldAnnotations[key] == variables.annotations[key])) && variables.oldAnnotations.all(key, key in ["cluster-autoscaler.kubernetes.io/scale-down-disabled","karpenter.sh/do-not-disrupt","subnetes.io/autoscaler-annotations"] || (key in variables.annotations && variables.annotations[key] == variables.oldAnnotations[key]))
      message: ovn-keeper changes only the label subnetes.io.node-restriction.kubernetes.io/databases of a Node, and the annotations for autoscalers
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: subnetes-keeper-own-label
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
spec:
  policyName: subnetes-keeper-own-label
  validationActions:
    - Deny
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ovn-keeper
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-keeper
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: ovn-keeper
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: ovn-keeper
    spec:
      serviceAccountName: ovn-keeper
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 15
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
{{- end }}
      nodeSelector:
        kubernetes.io/os: linux
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
{{- range .Values.ovn.databaseNodes }}
              - matchFields:
                  - key: metadata.name
                    operator: In
                    values:
                      - {{ .name | quote }}
                matchExpressions:
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
{{- end }}
{{- with .Values.ovn.databaseSelector }}
              - matchExpressions:
{{- include "subnetes.expressions" . | nindent 18 }}
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
{{- end }}
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
        - key: node.kubernetes.io/network-unavailable
          operator: Exists
        - key: node.cloudprovider.kubernetes.io/uninitialized
          operator: Exists
        - key: node.cluster.x-k8s.io/uninitialized
          operator: Exists
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
        - key: node-role.kubernetes.io/master
          operator: Exists
        - key: node-role.kubernetes.io/etcd
          operator: Exists
        - key: CriticalAddonsOnly
          operator: Exists
        - key: node.kubernetes.io/disk-pressure
          operator: Exists
        - key: node.kubernetes.io/memory-pressure
          operator: Exists
        - key: node.kubernetes.io/pid-pressure
          operator: Exists
        - key: node.kubernetes.io/unreachable
          operator: Equal
          value: never
          effect: NoExecute
{{- with $ovnTolerations }}
{{- toYaml . | nindent 8 }}
{{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: ovn-keeper
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
          command:
            - node
            - --enable-source-maps
            - /usr/lib/subnetes/ovn-keeper.js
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
          args:
            - --nodes={{ range $index, $node := .Values.ovn.databaseNodes }}{{ if $index }},{{ end }}{{ $node.name }}{{ end }}
            - --selector={{ .Values.ovn.databaseSelector }}
{{- if .Values.nodes }}
            - --own-nodes={{ .Values.nodes }}
{{- end }}
          livenessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9464
              path: /healthz
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          readinessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9464
              path: /readyz
            periodSeconds: 2
            timeoutSeconds: 5
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "5m" "memory" "60Mi")) ((.Values.ovn.resources | default dict).keeper | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ovn-certificates
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ovn-certificates
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
rules:
  - apiGroups:
      - ""
    resources:
      - secrets
    verbs:
      - get
      - list
      - watch
      - create
      - update
  - apiGroups:
      - ""
    resources:
      - pods
    verbs:
      - list
      - delete
  - apiGroups:
      - apps
    resources:
      - daemonsets
      - controllerrevisions
    verbs:
      - get
      - list
      - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ovn-certificates
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ovn-certificates
subjects:
  - kind: ServiceAccount
    name: ovn-certificates
    namespace: subnetes-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: subnetes-ovn-certificates
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
rules:
  - apiGroups:
      - ""
    resources:
      - nodes
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - certificates.k8s.io
    resources:
      - certificatesigningrequests
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - certificates.k8s.io
    resources:
      - certificatesigningrequests/approval
      - certificatesigningrequests/status
    verbs:
      - update
  - apiGroups:
      - certificates.k8s.io
    resources:
      - signers
    verbs:
      - approve
      - sign
    resourceNames:
      - subnetes.io/ovn-chassis
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: subnetes-ovn-certificates
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: subnetes-ovn-certificates
subjects:
  - kind: ServiceAccount
    name: ovn-certificates
    namespace: subnetes-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ovn-controller
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-controller
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: subnetes-ovn-controller
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-controller
rules:
  - apiGroups:
      - certificates.k8s.io
    resources:
      - certificatesigningrequests
    verbs:
      - create
      - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: subnetes-ovn-controller
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: subnetes-ovn-controller
subjects:
  - kind: ServiceAccount
    name: ovn-controller
    namespace: subnetes-system
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ovn-certificates
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-certificates
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: ovn-certificates
  strategy:
    type: Recreate
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: ovn-certificates
    spec:
      serviceAccountName: ovn-certificates
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 15
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
{{- end }}
      nodeSelector:
        kubernetes.io/os: linux
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
{{- range .Values.ovn.databaseNodes }}
              - matchFields:
                  - key: metadata.name
                    operator: In
                    values:
                      - {{ .name | quote }}
                matchExpressions:
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
{{- end }}
              - matchExpressions:
                  - key: subnetes.io.node-restriction.kubernetes.io/databases
                    operator: Exists
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
      tolerations:
        - key: node.kubernetes.io/not-ready
          operator: Exists
        - key: node.kubernetes.io/network-unavailable
          operator: Exists
        - key: node.cloudprovider.kubernetes.io/uninitialized
          operator: Exists
        - key: node.cluster.x-k8s.io/uninitialized
          operator: Exists
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
        - key: node-role.kubernetes.io/master
          operator: Exists
        - key: node-role.kubernetes.io/etcd
          operator: Exists
        - key: CriticalAddonsOnly
          operator: Exists
        - key: node.kubernetes.io/disk-pressure
          operator: Exists
        - key: node.kubernetes.io/memory-pressure
          operator: Exists
        - key: node.kubernetes.io/pid-pressure
          operator: Exists
        - key: node.kubernetes.io/unreachable
          operator: Equal
          value: never
          effect: NoExecute
{{- with $ovnTolerations }}
{{- toYaml . | nindent 8 }}
{{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: ovn
          image: {{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
          command:
            - node
            - --enable-source-maps
            - /usr/lib/subnetes/ovn.js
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
          args:
{{- if .Values.nodes }}
            - --own-nodes={{ .Values.nodes }}
{{- end }}
          livenessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9466
              path: /healthz
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          readinessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9466
              path: /readyz
            periodSeconds: 2
            timeoutSeconds: 5
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "5m" "memory" "60Mi")) ((.Values.ovn.resources | default dict).certificates | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: openvswitch
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: openvswitch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: subnetes-ovn-state
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-state
rules:
  - apiGroups:
      - ""
    resources:
      - namespaces
    verbs:
      - get
    resourceNames:
      - kube-system
  - apiGroups:
      - apiextensions.k8s.io
    resources:
      - customresourcedefinitions
    verbs:
      - get
    resourceNames:
      - networkconfigs.subnetes.io
  - apiGroups:
      - subnetes.io
    resources:
      - networkconfigs
    verbs:
      - get
    resourceNames:
      - default
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: subnetes-ovn-state
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-state
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: subnetes-ovn-state
subjects:
  - kind: ServiceAccount
    name: openvswitch
    namespace: subnetes-system
  - kind: ServiceAccount
    name: ovn-central
    namespace: subnetes-system
  - kind: ServiceAccount
    name: ovn-controller
    namespace: subnetes-system
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: ovn-central
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-central
spec:
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: ovn-central
  minReadySeconds: 5
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: ovn-central
    spec:
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 15
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
{{- end }}
      nodeSelector:
        kubernetes.io/os: linux
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
{{- range .Values.ovn.databaseNodes }}
              - matchFields:
                  - key: metadata.name
                    operator: In
                    values:
                      - {{ .name | quote }}
                matchExpressions:
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
{{- end }}
              - matchExpressions:
                  - key: subnetes.io.node-restriction.kubernetes.io/databases
                    operator: Exists
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
{{- with $.Values.nodes }}
{{- include "subnetes.expressions" . | nindent 18 }}
{{- end }}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/component: ovn-central
              topologyKey: kubernetes.io/hostname
      tolerations:
        - operator: Exists
      automountServiceAccountToken: true
      serviceAccountName: ovn-central
      securityContext:
        seLinuxOptions:
          type: spc_t
      containers:
        - name: northbound
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/member.sh
            - northbound
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: kernel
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
{{- with .Values.ovn.electionTimerSeconds }}
            - name: ELECTION_TIMER_SECONDS
              value: {{ quote . }}
{{- end }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/ovn-certificates
              readOnly: true
            - name: databases
              mountPath: /var/lib/ovn
            - name: sockets
              mountPath: /run/ovn
            - name: temporary
              mountPath: /tmp
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/member-ready.sh
                - northbound
            periodSeconds: 5
            timeoutSeconds: 6
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - northbound
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "130Mi")) ((.Values.ovn.resources | default dict).northbound | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
        - name: southbound
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/member.sh
            - southbound
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: kernel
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
{{- with .Values.ovn.electionTimerSeconds }}
            - name: ELECTION_TIMER_SECONDS
              value: {{ quote . }}
{{- end }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/ovn-certificates
              readOnly: true
            - name: databases
              mountPath: /var/lib/ovn
            - name: sockets
              mountPath: /run/ovn
            - name: temporary
              mountPath: /tmp
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/member-ready.sh
                - southbound
            periodSeconds: 5
            timeoutSeconds: 6
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - southbound
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "130Mi")) ((.Values.ovn.resources | default dict).southbound | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
        - name: northd
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/member.sh
            - northd
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: kernel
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
{{- with .Values.ovn.electionTimerSeconds }}
            - name: ELECTION_TIMER_SECONDS
              value: {{ quote . }}
{{- end }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/ovn-certificates
              readOnly: true
            - name: databases
              mountPath: /var/lib/ovn
            - name: sockets
              mountPath: /run/ovn
            - name: temporary
              mountPath: /tmp
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/member-ready.sh
                - northd
            periodSeconds: 5
            timeoutSeconds: 6
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - northd
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "200m" "memory" "130Mi")) ((.Values.ovn.resources | default dict).northd | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
        - name: relay
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/relay.sh
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: kernel
{{- with .Values.ovn.electionTimerSeconds }}
            - name: ELECTION_TIMER_SECONDS
              value: {{ quote . }}
{{- end }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/ovn-certificates
              readOnly: true
            - name: sockets
              mountPath: /run/ovn
            - name: relay
              mountPath: /run/ovn-relay
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/relay-ready.sh
            periodSeconds: 5
            timeoutSeconds: 6
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - relay
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "150Mi")) ((.Values.ovn.resources | default dict).relay | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
      volumes:
        - name: certificates
          secret:
            secretName: ovn-central
            defaultMode: 256
        - name: databases
          hostPath:
            path: /var/lib/subnetes/ovn
            type: DirectoryOrCreate
        - name: sockets
          hostPath:
            path: /run/ovn
            type: DirectoryOrCreate
        - name: temporary
          emptyDir: {}
        - name: relay
          emptyDir: {}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: openvswitch
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: openvswitch
spec:
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: openvswitch
  minReadySeconds: 3
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: openvswitch
    spec:
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 60
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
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
        - operator: Exists
      automountServiceAccountToken: true
      serviceAccountName: openvswitch
      hostPID: true
      containers:
        - name: ovsdb-server
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/switch-database.sh
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: kernel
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
          volumeMounts:
            - name: openvswitch
              mountPath: /var/lib/openvswitch
            - name: openvswitch-sockets
              mountPath: /run/openvswitch
            - name: boot
              mountPath: /run/subnetes-openvswitch
            - name: modules
              mountPath: /lib/modules
              readOnly: true
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - ovsdb-server
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "50Mi")) ((.Values.ovn.resources | default dict).ovsdb | default dict))) | nindent 12 }}
          securityContext:
            privileged: true
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
        - name: ovs-vswitchd
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/switch.sh
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: kernel
            - name: POD_UID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.uid
          volumeMounts:
            - name: openvswitch
              mountPath: /var/lib/openvswitch
            - name: openvswitch-sockets
              mountPath: /run/openvswitch
            - name: boot
              mountPath: /run/subnetes-openvswitch
            - name: modules
              mountPath: /lib/modules
              readOnly: true
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - ovs-vswitchd
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "100Mi")) ((.Values.ovn.resources | default dict).vswitchd | default dict))) | nindent 12 }}
          securityContext:
            privileged: true
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/switch-ready.sh
            periodSeconds: 5
            timeoutSeconds: 10
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
      volumes:
        - name: openvswitch
          hostPath:
            path: /var/lib/subnetes/openvswitch
            type: DirectoryOrCreate
        - name: openvswitch-sockets
          hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
        - name: boot
          hostPath:
            path: /run/subnetes-openvswitch
            type: DirectoryOrCreate
        - name: modules
          hostPath:
            path: /lib/modules
            type: DirectoryOrCreate
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: ovn-controller
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: ovn-controller
spec:
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: ovn-controller
  minReadySeconds: 3
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: ovn-controller
    spec:
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 15
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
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
        - operator: Exists
      automountServiceAccountToken: true
      serviceAccountName: ovn-controller
      securityContext:
        seLinuxOptions:
          type: spc_t
      containers:
        - name: ovn-controller
          image: {{ $ovnImage }}
          command:
            - /usr/lib/subnetes/controller.sh
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: kernel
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
{{- with .Values.ovn.electionTimerSeconds }}
            - name: ELECTION_TIMER_SECONDS
              value: {{ quote . }}
{{- end }}
          volumeMounts:
            - name: certificates
              mountPath: /etc/ovn-certificates
              readOnly: true
            - name: chassis
              mountPath: /var/lib/ovn-chassis
            - name: openvswitch-sockets
              mountPath: /run/openvswitch
            - name: sockets
              mountPath: /run/ovn
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/controller-ready.sh
            periodSeconds: 5
            timeoutSeconds: 10
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - ovn-controller
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "50m" "memory" "100Mi")) ((.Values.ovn.resources | default dict).controller | default dict))) | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
              add:
                - NET_ADMIN
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
      volumes:
        - name: certificates
          secret:
            secretName: ovn-trust
            defaultMode: 256
        - name: chassis
          hostPath:
            path: /var/lib/subnetes/chassis
            type: DirectoryOrCreate
        - name: openvswitch-sockets
          hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
        - name: sockets
          hostPath:
            path: /run/ovn
            type: DirectoryOrCreate
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: openvswitch-dpdk
  namespace: subnetes-system
  labels:
    app.kubernetes.io/part-of: subnetes
    app.kubernetes.io/component: openvswitch-dpdk
spec:
  selector:
    matchLabels:
      app.kubernetes.io/part-of: subnetes
      app.kubernetes.io/component: openvswitch-dpdk
  minReadySeconds: 3
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/part-of: subnetes
        app.kubernetes.io/component: openvswitch-dpdk
    spec:
{{- if .Values.imagePullSecrets }}
      imagePullSecrets:
{{- toYaml .Values.imagePullSecrets | nindent 8 }}
{{- end }}
      hostNetwork: true
      dnsPolicy: Default
      terminationGracePeriodSeconds: 15
{{- if (eq (.Values.role | default (.Values.networkConfig | default dict).role | toString | title) "Secondary") }}
      priorityClassName: subnetes
{{- else }}
      priorityClassName: system-node-critical
{{- end }}
      nodeSelector:
        kubernetes.io/os: linux
        subnetes.io/dpdk: "true"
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
        - operator: Exists
      automountServiceAccountToken: false
      hostPID: true
      containers:
        - name: ovs-vswitchd
          image: {{ (.Values.dpdk).image | default (printf "%s-dpdk:%s" (splitList "@" .Values.image.repository | first) (.Values.image.tag | default .Chart.AppVersion | toString | splitList "@" | first)) }}
          command:
            - /usr/lib/subnetes/switch-dpdk.sh
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
            - name: DATAPATH
              value: userspace
            - name: POD_UID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.uid
            - name: HUGE_PAGE_SIZE
              value: {{ (.Values.dpdk).hugePageSize | default "2Mi" }}
            - name: MEMORY
              value: {{ (.Values.dpdk).memoryGiB | default 2 }}Gi
          volumeMounts:
            - name: openvswitch
              mountPath: /var/lib/openvswitch
            - name: openvswitch-sockets
              mountPath: /run/openvswitch
            - name: boot
              mountPath: /run/subnetes-openvswitch
          readinessProbe:
            exec:
              command:
                - /usr/lib/subnetes/switch-dpdk-ready.sh
            periodSeconds: 5
            timeoutSeconds: 10
          livenessProbe:
            exec:
              command:
                - /bin/sh
                - -c
                - '[ ! -e "$0" ] || exec "$0" "$1"'
                - /usr/lib/subnetes/alive.sh
                - ovs-vswitchd
            periodSeconds: 30
            timeoutSeconds: 25
            failureThreshold: 10
          resources:
{{- include "subnetes.resources" (dict "Values" .Values "resources" (mergeOverwrite (dict "requests" (dict "cpu" "1" "memory" "256Mi")) ((.Values.dpdk | default dict).resources | default dict) (ternary (dict) (dict "limits" (dict (print "hugepages-" ((.Values.dpdk).hugePageSize | default "2Mi")) (printf "%vGi" ((.Values.dpdk).memoryGiB | default 2)))) (eq ((.Values.dpdk).hugePageSize | default "2Mi") "None")))) | nindent 12 }}
          securityContext:
            privileged: true
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
      volumes:
        - name: openvswitch
          hostPath:
            path: /var/lib/subnetes/openvswitch
            type: DirectoryOrCreate
        - name: openvswitch-sockets
          hostPath:
            path: /run/openvswitch
            type: DirectoryOrCreate
        - name: boot
          hostPath:
            path: /run/subnetes-openvswitch
            type: DirectoryOrCreate
{{- end }}
{{- end }}
