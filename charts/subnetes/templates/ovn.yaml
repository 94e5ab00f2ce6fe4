# Generated from crds/schemas and operator/install by `make generate`: do not edit.
{{- if or .Values.ovn.databaseNodes .Values.ovn.databaseSelector }}
{{- if not (has (len (.Values.ovn.databaseNodes | default list)) (list 0 1 3)) }}
{{- fail "ovn.databaseNodes takes one node or three, so that a majority can decide" }}
{{- end }}
{{- if not (regexMatch "^[A-Za-z0-9][A-Za-z0-9./_-]*(=[A-Za-z0-9._-]+)?(,[A-Za-z0-9][A-Za-z0-9./_-]*(=[A-Za-z0-9._-]+)?)*$" (.Values.ovn.databaseSelector | default "none")) }}
{{- fail "ovn.databaseSelector: write key or key=value, and separate several by commas, as in pool=system" }}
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
    - name: labels
      expression: object.metadata.?labels.orValue({})
    - name: oldLabels
      expression: oldObject.metadata.?labels.orValue({})
  validations:
    - expression: object.?spec == oldObject.?spec && object.metadata.?annotations == oldObject.metadata.?annotations && object.metadata.?finalizers == oldObject.metadata.?finalizers && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences && variables.labels.all(key, key == 'subnetes.io.node-restriction.kubernetes.io/databases' || (key in variables.oldLabels && variables.oldLabels[key] == variables.labels[key])) && variables.oldLabels.all(key, key == 'subnetes.io.node-restriction.kubernetes.io/databases' || (key in variables.labels && variables.labels[key] == variables.oldLabels[key]))
      message: ovn-keeper changes only the label subnetes.io.node-restriction.kubernetes.io/databases of a Node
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
      priorityClassName: system-node-critical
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
{{- end }}
{{- with .Values.ovn.databaseSelector }}
              - matchExpressions:
{{- range splitList "," . }}
                  - key: {{ splitList "=" . | first | quote }}
{{- if contains "=" . }}
                    operator: In
                    values: [{{ splitList "=" . | last | quote }}]
{{- else }}
                    operator: Exists
{{- end }}
{{- end }}
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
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
        - operator: Exists
          effect: NoSchedule
        - key: node.kubernetes.io/unreachable
          operator: Equal
          value: never
          effect: NoExecute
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
          readinessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9464
              path: /readyz
            periodSeconds: 2
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 5m
              memory: 60Mi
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
      priorityClassName: system-node-critical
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
{{- end }}
              - matchExpressions:
                  - key: subnetes.io.node-restriction.kubernetes.io/databases
                    operator: Exists
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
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
        - operator: Exists
          effect: NoSchedule
        - key: node.kubernetes.io/unreachable
          operator: Equal
          value: never
          effect: NoExecute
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
          readinessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9466
              path: /readyz
            periodSeconds: 2
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 5m
              memory: 60Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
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
      priorityClassName: system-node-critical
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
{{- end }}
              - matchExpressions:
                  - key: subnetes.io.node-restriction.kubernetes.io/databases
                    operator: Exists
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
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
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 130Mi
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
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 130Mi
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
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 130Mi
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
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 150Mi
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
      terminationGracePeriodSeconds: 15
      priorityClassName: system-node-critical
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
      tolerations:
        - operator: Exists
      automountServiceAccountToken: false
      containers:
        - name: ovsdb-server
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          volumeMounts:
            - name: openvswitch
              mountPath: /var/lib/openvswitch
            - name: openvswitch-sockets
              mountPath: /run/openvswitch
            - name: boot
              mountPath: /run/subnetes-openvswitch
          resources:
            requests:
              cpu: 50m
              memory: 50Mi
          securityContext:
            privileged: true
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
        - name: ovs-vswitchd
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          volumeMounts:
            - name: openvswitch
              mountPath: /var/lib/openvswitch
            - name: openvswitch-sockets
              mountPath: /run/openvswitch
            - name: boot
              mountPath: /run/subnetes-openvswitch
          resources:
            requests:
              cpu: 50m
              memory: 50Mi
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
      priorityClassName: system-node-critical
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
      tolerations:
        - operator: Exists
      automountServiceAccountToken: true
      serviceAccountName: ovn-controller
      securityContext:
        seLinuxOptions:
          type: spc_t
      containers:
        - name: ovn-controller
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 50Mi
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
      priorityClassName: system-node-critical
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
            - name: HUGE_PAGE_SIZE
              value: {{ (.Values.dpdk).hugePageSize | default "2Mi" }}
            - name: MEMORY
              value: {{ (.Values.dpdk).memoryGiB | default 2 }}Gi
          volumeMounts:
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
          resources:
            requests:
              cpu: "1"
              memory: 256Mi
{{- if ne ((.Values.dpdk).hugePageSize | toString) "None" }}
            limits:
              hugepages-{{ (.Values.dpdk).hugePageSize | default "2Mi" }}: {{ (.Values.dpdk).memoryGiB | default 2 }}Gi
{{- end }}
          securityContext:
            privileged: true
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
      volumes:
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
    - name: labels
      expression: object.metadata.?labels.orValue({})
    - name: oldLabels
      expression: oldObject.metadata.?labels.orValue({})
  validations:
    - expression: object.?spec == oldObject.?spec && object.metadata.?annotations == oldObject.metadata.?annotations && object.metadata.?finalizers == oldObject.metadata.?finalizers && object.metadata.?ownerReferences == oldObject.metadata.?ownerReferences && variables.labels.all(key, key == 'subnetes.io.node-restriction.kubernetes.io/databases' || (key in variables.oldLabels && variables.oldLabels[key] == variables.labels[key])) && variables.oldLabels.all(key, key == 'subnetes.io.node-restriction.kubernetes.io/databases' || (key in variables.labels && variables.labels[key] == variables.oldLabels[key]))
      message: ovn-keeper changes only the label subnetes.io.node-restriction.kubernetes.io/databases of a Node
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
      priorityClassName: system-node-critical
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
{{- end }}
{{- with .Values.ovn.databaseSelector }}
              - matchExpressions:
{{- range splitList "," . }}
                  - key: {{ splitList "=" . | first | quote }}
{{- if contains "=" . }}
                    operator: In
                    values: [{{ splitList "=" . | last | quote }}]
{{- else }}
                    operator: Exists
{{- end }}
{{- end }}
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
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
        - operator: Exists
          effect: NoSchedule
        - key: node.kubernetes.io/unreachable
          operator: Equal
          value: never
          effect: NoExecute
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
          readinessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9464
              path: /readyz
            periodSeconds: 2
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 5m
              memory: 60Mi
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
      priorityClassName: system-node-critical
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
{{- end }}
              - matchExpressions:
                  - key: subnetes.io.node-restriction.kubernetes.io/databases
                    operator: Exists
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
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
        - operator: Exists
          effect: NoSchedule
        - key: node.kubernetes.io/unreachable
          operator: Equal
          value: never
          effect: NoExecute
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
          readinessProbe:
            httpGet:
              host: 127.0.0.1
              port: 9466
              path: /readyz
            periodSeconds: 2
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 5m
              memory: 60Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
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
      priorityClassName: system-node-critical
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
{{- end }}
              - matchExpressions:
                  - key: subnetes.io.node-restriction.kubernetes.io/databases
                    operator: Exists
                  - key: subnetes.io/foreign
                    operator: DoesNotExist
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
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 130Mi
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
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 130Mi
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
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 130Mi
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
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 150Mi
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
      terminationGracePeriodSeconds: 15
      priorityClassName: system-node-critical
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
      tolerations:
        - operator: Exists
      automountServiceAccountToken: false
      containers:
        - name: ovsdb-server
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 50Mi
          securityContext:
            privileged: true
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
        - name: ovs-vswitchd
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 50Mi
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
      priorityClassName: system-node-critical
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
      tolerations:
        - operator: Exists
      automountServiceAccountToken: true
      serviceAccountName: ovn-controller
      securityContext:
        seLinuxOptions:
          type: spc_t
      containers:
        - name: ovn-controller
          image: {{ .Values.ovn.image | default (printf "subnetes-ovn:%s" .Chart.AppVersion) }}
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
          resources:
            requests:
              cpu: 50m
              memory: 50Mi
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
      priorityClassName: system-node-critical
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
            - name: HUGE_PAGE_SIZE
              value: {{ (.Values.dpdk).hugePageSize | default "2Mi" }}
            - name: MEMORY
              value: {{ (.Values.dpdk).memoryGiB | default 2 }}Gi
          volumeMounts:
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
          resources:
            requests:
              cpu: "1"
              memory: 256Mi
{{- if ne ((.Values.dpdk).hugePageSize | toString) "None" }}
            limits:
              hugepages-{{ (.Values.dpdk).hugePageSize | default "2Mi" }}: {{ (.Values.dpdk).memoryGiB | default 2 }}Gi
{{- end }}
          securityContext:
            privileged: true
{{- if .Values.image.pullPolicy }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}
          terminationMessagePolicy: FallbackToLogsOnError
      volumes:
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
