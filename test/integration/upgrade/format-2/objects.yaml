apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-26T12:46:56Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: n1
      kubernetes.io/os: linux
    name: n1
    resourceVersion: "452"
    uid: 2a354a3b-b916-49aa-aac0-ee078840e634
  spec: {}
  status:
    addresses:
    - address: 172.30.0.11
      type: InternalIP
    - address: fd30::11
      type: InternalIP
    - address: n1
      type: Hostname
    allocatable:
      cpu: "2"
      ephemeral-storage: "267847642337"
      hugepages-1Gi: "0"
      hugepages-2Mi: "0"
      memory: 24578788Ki
      pods: "110"
    capacity:
      cpu: "2"
      ephemeral-storage: 264212084Ki
      hugepages-1Gi: "0"
      hugepages-2Mi: "0"
      memory: 24681188Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:46:56Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:46:56Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:46:56Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:47:16Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    declaredFeatures:
    - ExtendWebSocketsToKubelet
    - InPlacePodLevelResourcesVerticalScaling
    - InPlacePodVerticalScalingInitContainers
    - RestartAllContainersOnContainerExits
    features:
      supplementalGroupsPolicy: true
    images:
    - names:
      - registry.k8s.io/e2e-test-images/agnhost:2.63.0
      sizeBytes: 210791128
    - names:
      - registry.k8s.io/e2e-test-images/busybox:1.37.0-1
      - registry.k8s.io/e2e-test-images/glibc-dns-testing:2.0.0
      sizeBytes: 210791104
    - names:
      - registry.k8s.io/pause:3.10.2
      sizeBytes: 707272
    nodeInfo:
      architecture: amd64
      bootID: b8547403-00e4-421c-9fcc-e052ad5ef29a
      containerRuntimeVersion: containerd://2.1.9+unknown
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.36.3
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: Debian GNU/Linux 12 (bookworm)
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
    runtimeHandlers:
    - features:
        recursiveReadOnlyMounts: true
        userNamespaces: false
      name: ""
    - features:
        recursiveReadOnlyMounts: true
        userNamespaces: false
      name: runc
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-26T12:46:56Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: n2
      kubernetes.io/os: linux
    name: n2
    resourceVersion: "448"
    uid: 935e4468-2726-4d63-a8bd-5da3ca5b5357
  spec: {}
  status:
    addresses:
    - address: 172.30.0.12
      type: InternalIP
    - address: fd30::12
      type: InternalIP
    - address: n2
      type: Hostname
    allocatable:
      cpu: "2"
      ephemeral-storage: "267847642337"
      hugepages-1Gi: "0"
      hugepages-2Mi: "0"
      memory: 24578788Ki
      pods: "110"
    capacity:
      cpu: "2"
      ephemeral-storage: 264212084Ki
      hugepages-1Gi: "0"
      hugepages-2Mi: "0"
      memory: 24681188Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:46:56Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:46:56Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:46:56Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:47:16Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    declaredFeatures:
    - ExtendWebSocketsToKubelet
    - InPlacePodLevelResourcesVerticalScaling
    - InPlacePodVerticalScalingInitContainers
    - RestartAllContainersOnContainerExits
    features:
      supplementalGroupsPolicy: true
    images:
    - names:
      - registry.k8s.io/e2e-test-images/agnhost:2.63.0
      sizeBytes: 210791128
    - names:
      - registry.k8s.io/e2e-test-images/busybox:1.37.0-1
      - registry.k8s.io/e2e-test-images/glibc-dns-testing:2.0.0
      sizeBytes: 210791104
    - names:
      - registry.k8s.io/pause:3.10.2
      sizeBytes: 707272
    nodeInfo:
      architecture: amd64
      bootID: b8547403-00e4-421c-9fcc-e052ad5ef29a
      containerRuntimeVersion: containerd://2.1.9+unknown
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.36.3
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: Debian GNU/Linux 12 (bookworm)
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
    runtimeHandlers:
    - features:
        recursiveReadOnlyMounts: true
        userNamespaces: false
      name: ""
    - features:
        recursiveReadOnlyMounts: true
        userNamespaces: false
      name: runc
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-26T12:46:56Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: n3
      kubernetes.io/os: linux
    name: n3
    resourceVersion: "444"
    uid: 0d79f807-a2f1-46a0-bd79-d00e200b670b
  spec: {}
  status:
    addresses:
    - address: 172.30.0.13
      type: InternalIP
    - address: fd30::13
      type: InternalIP
    - address: n3
      type: Hostname
    allocatable:
      cpu: "2"
      ephemeral-storage: "267847642337"
      hugepages-1Gi: "0"
      hugepages-2Mi: "0"
      memory: 24578788Ki
      pods: "110"
    capacity:
      cpu: "2"
      ephemeral-storage: 264212084Ki
      hugepages-1Gi: "0"
      hugepages-2Mi: "0"
      memory: 24681188Ki
      pods: "110"
    conditions:
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:46:56Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:46:56Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:46:56Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-26T12:47:16Z"
      lastTransitionTime: "2026-12-26T12:47:16Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    declaredFeatures:
    - ExtendWebSocketsToKubelet
    - InPlacePodLevelResourcesVerticalScaling
    - InPlacePodVerticalScalingInitContainers
    - RestartAllContainersOnContainerExits
    features:
      supplementalGroupsPolicy: true
    images:
    - names:
      - registry.k8s.io/e2e-test-images/agnhost:2.63.0
      sizeBytes: 210791128
    - names:
      - registry.k8s.io/e2e-test-images/busybox:1.37.0-1
      - registry.k8s.io/e2e-test-images/glibc-dns-testing:2.0.0
      sizeBytes: 210791104
    - names:
      - registry.k8s.io/pause:3.10.2
      sizeBytes: 707272
    nodeInfo:
      architecture: amd64
      bootID: b8547403-00e4-421c-9fcc-e052ad5ef29a
      containerRuntimeVersion: containerd://2.1.9+unknown
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.36.3
      machineID: 3d1219c7c4c5404aaa1f6d2a48adfda4
      operatingSystem: linux
      osImage: Debian GNU/Linux 12 (bookworm)
      systemUUID: 3d1219c7c4c5404aaa1f6d2a48adfda4
    runtimeHandlers:
    - features:
        recursiveReadOnlyMounts: true
        userNamespaces: false
      name: ""
    - features:
        recursiveReadOnlyMounts: true
        userNamespaces: false
      name: runc
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"bakery"}}
    creationTimestamp: "2026-12-26T12:47:42Z"
    labels:
      kubernetes.io/metadata.name: bakery
    name: bakery
    resourceVersion: "1044"
    uid: d2f1c3a8-0e45-4fc4-8984-01850f6ae132
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"bank"}}
    creationTimestamp: "2026-12-26T12:47:31Z"
    labels:
      kubernetes.io/metadata.name: bank
    name: bank
    resourceVersion: "818"
    uid: ea0f8214-2bb1-4757-8812-0c7b834ff935
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"blue"}}
    creationTimestamp: "2026-12-26T12:47:18Z"
    labels:
      kubernetes.io/metadata.name: blue
    name: blue
    resourceVersion: "470"
    uid: e7d4a311-d817-4190-9443-ba258630c988
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"cafe"}}
    creationTimestamp: "2026-12-26T12:47:30Z"
    labels:
      kubernetes.io/metadata.name: cafe
    name: cafe
    resourceVersion: "785"
    uid: c1392f08-4ae9-43bc-bbd0-5305b2731dcf
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"clinic"}}
    creationTimestamp: "2026-12-26T12:47:30Z"
    labels:
      kubernetes.io/metadata.name: clinic
    name: clinic
    resourceVersion: "764"
    uid: d1cc45b6-b0f5-42d1-8b70-c1e69e469b91
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-26T12:46:46Z"
    labels:
      kubernetes.io/metadata.name: default
    name: default
    resourceVersion: "31"
    uid: be4791e1-4269-4352-ab87-5c5850594a8f
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"depot"}}
    creationTimestamp: "2026-12-26T12:47:44Z"
    labels:
      kubernetes.io/metadata.name: depot
    name: depot
    resourceVersion: "1089"
    uid: 4ac6eb1a-1c35-4365-a144-e18448525712
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"disks"}}
    creationTimestamp: "2026-12-26T12:47:44Z"
    labels:
      kubernetes.io/metadata.name: disks
    name: disks
    resourceVersion: "1095"
    uid: 5d238a2d-8f66-49a4-86ec-1b177071bd4a
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-26T12:50:31Z"
    labels:
      kubernetes.io/metadata.name: h28-421
    name: h28-421
    resourceVersion: "2173"
    uid: 7c7c18e7-7c1d-42a9-b41c-cb8af4684f0c
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-26T12:50:32Z"
    labels:
      kubernetes.io/metadata.name: h29-b72
    name: h29-b72
    resourceVersion: "2177"
    uid: 6b704d1a-1904-443c-8a80-155d93877e56
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-26T12:50:32Z"
    labels:
      kubernetes.io/metadata.name: h36-1a6
    name: h36-1a6
    resourceVersion: "2180"
    uid: 24994cee-089f-425e-afd6-88779644ba43
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-26T12:46:46Z"
    labels:
      kubernetes.io/metadata.name: kube-node-lease
    name: kube-node-lease
    resourceVersion: "36"
    uid: 285ed771-b21e-4e8e-b519-68f9056366e1
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-26T12:46:46Z"
    labels:
      kubernetes.io/metadata.name: kube-public
    name: kube-public
    resourceVersion: "18"
    uid: 94250ad7-710f-4b71-b172-1268dd18e15c
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-26T12:46:46Z"
    labels:
      kubernetes.io/metadata.name: kube-system
    name: kube-system
    resourceVersion: "4"
    uid: 33076e8a-1550-4573-92a9-0e26780efbc9
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"lab"}}
    creationTimestamp: "2026-12-26T12:47:24Z"
    labels:
      kubernetes.io/metadata.name: lab
    name: lab
    resourceVersion: "620"
    uid: d32d5fe1-c69d-464e-b57c-5abb62cafb11
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"ledger"}}
    creationTimestamp: "2026-12-26T12:47:22Z"
    labels:
      kubernetes.io/metadata.name: ledger
    name: ledger
    resourceVersion: "552"
    uid: 067b93e2-32bd-4504-93ed-63166d08cb83
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"lobby"}}
    creationTimestamp: "2026-12-26T12:47:32Z"
    labels:
      kubernetes.io/metadata.name: lobby
    name: lobby
    resourceVersion: "845"
    uid: ad54f4f8-4049-41e7-91ea-2af1ef576ae0
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"metrics"}}
    creationTimestamp: "2026-12-26T12:47:32Z"
    labels:
      kubernetes.io/metadata.name: metrics
    name: metrics
    resourceVersion: "840"
    uid: 7a0d969a-0964-4523-a441-d7168789a544
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"mill"}}
    creationTimestamp: "2026-12-26T12:47:41Z"
    labels:
      kubernetes.io/metadata.name: mill
    name: mill
    resourceVersion: "1006"
    uid: 37ce2ce6-9464-4281-b885-4ba575d051d6
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"office"}}
    creationTimestamp: "2026-12-26T12:47:23Z"
    labels:
      kubernetes.io/metadata.name: office
    name: office
    resourceVersion: "587"
    uid: 5b3bff7a-6993-433d-abf9-0d03bedae03f
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"payroll"}}
    creationTimestamp: "2026-12-26T12:47:47Z"
    labels:
      kubernetes.io/metadata.name: payroll
    name: payroll
    resourceVersion: "1160"
    uid: cce5a2fd-7e1c-4fe8-ac98-824129353c2b
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"plant"}}
    creationTimestamp: "2026-12-26T12:47:32Z"
    labels:
      kubernetes.io/metadata.name: plant
    name: plant
    resourceVersion: "837"
    uid: 1b0b7e91-dc9b-4b69-b208-aa44078336b2
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"portal"}}
    creationTimestamp: "2026-12-26T12:47:47Z"
    labels:
      kubernetes.io/metadata.name: portal
    name: portal
    resourceVersion: "1168"
    uid: 45b342b6-9a89-45cf-af68-9b89f1103bc3
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"press"}}
    creationTimestamp: "2026-12-26T12:47:48Z"
    labels:
      kubernetes.io/metadata.name: press
    name: press
    resourceVersion: "1194"
    uid: 408bce70-6eba-4f8f-a5ee-501f728f0a2b
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"red"}}
    creationTimestamp: "2026-12-26T12:47:18Z"
    labels:
      kubernetes.io/metadata.name: red
    name: red
    resourceVersion: "463"
    uid: 1e013cdd-59d0-43b5-9cb1-8820e28cb1ea
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"shop"}}
    creationTimestamp: "2026-12-26T12:47:20Z"
    labels:
      kubernetes.io/metadata.name: shop
    name: shop
    resourceVersion: "511"
    uid: 0754b6f5-e367-4bcc-9ac9-f7111042f3f3
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"store"}}
    creationTimestamp: "2026-12-26T12:47:33Z"
    labels:
      kubernetes.io/metadata.name: store
    name: store
    resourceVersion: "870"
    uid: 8e7cff8c-775a-4052-8a9d-6fb5cb417eee
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"studio"}}
    creationTimestamp: "2026-12-26T12:47:28Z"
    labels:
      kubernetes.io/metadata.name: studio
    name: studio
    resourceVersion: "707"
    uid: 5f1650ae-77fe-4190-9a6d-a9a8d03bd2fe
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-26T12:46:50Z"
    labels:
      app.kubernetes.io/part-of: subnetes
      kubernetes.io/metadata.name: subnetes-system
      pod-security.kubernetes.io/enforce: privileged
    name: subnetes-system
    resourceVersion: "314"
    uid: bb4c7206-3fd1-4f6a-9db3-73fc597a2441
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"baker-0","namespace":"bakery"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"bakery-baker-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:44Z"
    generation: 1
    name: baker-0
    namespace: bakery
    resourceVersion: "1817"
    uid: 80709268-20a9-4e0a-a543-46863255e4d4
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-228xj
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: bakery-baker-0
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-228xj
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:56Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:44Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:58Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:58Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:44Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://e7fbfd59cec9cad5ca4180ece7c09176977089952e41d32eb8b446fb975974a2
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:58Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-228xj
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.13.0.2
    podIPs:
    - ip: 10.13.0.2
    - ip: fd00:10:13::2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:44Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"guest"},"name":"guest-0","namespace":"bank"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"bank-guest-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:32Z"
    generation: 1
    labels:
      app: guest
    name: guest-0
    namespace: bank
    resourceVersion: "1923"
    uid: c458a826-7562-4780-90d4-cf7734950bbc
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-dg88g
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: bank-guest-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-dg88g
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:54Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:32Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:03Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:03Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:32Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://4c1649ff7698c20e148e763e681aa5aa9b575453d308b92e1e605cc32f6b5816
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:03Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-dg88g
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.10
    podIPs:
    - ip: 10.244.0.10
    - ip: fd00:10:244::a
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:32Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"teller"},"name":"teller-0","namespace":"bank"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"bank-teller-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:32Z"
    generation: 1
    labels:
      app: teller
    name: teller-0
    namespace: bank
    resourceVersion: "1902"
    uid: ee363a68-db7c-4766-ba8c-1ae4dcadf53d
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-v6zv7
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: bank-teller-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-v6zv7
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:56Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:32Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:04Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:04Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:32Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://d7e60947cd8759bfeef6e10ca13b1d97e621978ee23bfb26adcacbb531d62b82
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:04Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-v6zv7
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.9
    podIPs:
    - ip: 10.244.0.9
    - ip: fd00:10:244::9
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:32Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"vault"},"name":"vault-0","namespace":"bank"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main","readinessProbe":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":1}}],"hostname":"bank-vault-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:32Z"
    generation: 1
    labels:
      app: vault
    name: vault-0
    namespace: bank
    resourceVersion: "2087"
    uid: b0a96787-d11a-4f67-8019-f1893310c508
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /healthz
          port: 8080
          scheme: HTTP
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-nphq6
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: bank-vault-0
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-nphq6
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:44Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:32Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:58Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:58Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:32Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://493fc14566dd196d886ee726dbc9256555988b030736aa894d26cfdc30f3e365
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:47Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-nphq6
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.8
    podIPs:
    - ip: 10.244.0.8
    - ip: fd00:10:244::8
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:32Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-0","namespace":"blue"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"blue-web-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:20Z"
    generation: 1
    name: web-0
    namespace: blue
    resourceVersion: "1639"
    uid: f22a9f46-2397-4798-b848-fa264d7c6ba3
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2kgsg
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: blue-web-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-2kgsg
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:34Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:20Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:37Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:37Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:20Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://3b1afb4cc7d35c3076ffc9de14b7f59f7b6f04f6de25a3391b475840d2bf32a4
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:37Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2kgsg
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.1.0.2
    podIPs:
    - ip: 10.1.0.2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:20Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-1","namespace":"blue"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"blue-web-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:20Z"
    generation: 1
    name: web-1
    namespace: blue
    resourceVersion: "1806"
    uid: 3113df13-019f-4419-8400-090b9704a502
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-5vjph
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: blue-web-1
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-5vjph
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:40Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:20Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:43Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:43Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:20Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://34050a61a8751306331d8abe9fa96ab6a3f6953a6d8edc12113ddf3488a12435
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:43Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-5vjph
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.1.0.3
    podIPs:
    - ip: 10.1.0.3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:20Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-2","namespace":"blue"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"blue-web-2","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:20Z"
    generation: 1
    name: web-2
    namespace: blue
    resourceVersion: "1648"
    uid: 9f8d160c-8abf-4cba-b2a2-660f8fccd59b
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-wp5t8
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: blue-web-2
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-wp5t8
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:33Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:20Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:38Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:38Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:20Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://02b3761c359c2485e7924eeb38711089a0b533dbb8226e386c24dd3ee992228f
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:38Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-wp5t8
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.1.0.4
    podIPs:
    - ip: 10.1.0.4
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:20Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-3","namespace":"blue"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"blue-web-3","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:20Z"
    generation: 1
    name: web-3
    namespace: blue
    resourceVersion: "1814"
    uid: b3d20c13-1dff-4d85-ba50-4fc4a789d2c5
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-mknk5
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: blue-web-3
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-mknk5
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:39Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:20Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:43Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:43Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:20Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://7184166672c02a0606ceef1a5bec52e983400eb3bd174c14dcb301c4abda917d
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:43Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-mknk5
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.1.0.5
    podIPs:
    - ip: 10.1.0.5
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:20Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"guest-0","namespace":"cafe"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"cafe-guest-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:31Z"
    generation: 1
    name: guest-0
    namespace: cafe
    resourceVersion: "1949"
    uid: 89db0fde-6da5-4bab-a837-d5b6689809d3
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7q77w
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: cafe-guest-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-7q77w
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:55Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:31Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:04Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:04Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:31Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://fce1a354544a4b7ee71fdb80f1dee68f1a149377fdae53e1a4fc2d2eded3f617
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:04Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7q77w
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.7
    podIPs:
    - ip: 10.244.0.7
    - ip: fd00:10:244::7
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:31Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-26T12:47:31Z"
    generateName: web-6dffb59987-
    generation: 1
    labels:
      app: web
      pod-template-hash: 6dffb59987
    name: web-6dffb59987-44hhj
    namespace: cafe
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-6dffb59987
      uid: 03fc631a-e19a-4107-b72a-1c0f52b203b1
    resourceVersion: "2095"
    uid: ca1b8ca8-1ee9-42cf-88c4-2f01fd4eeb87
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /healthz
          port: 8080
          scheme: HTTP
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-42qmq
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-42qmq
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:46Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:31Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:58Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:58Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:31Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://6c0b241748b2c368771272a60b8b01eb12d5bea624c5560a5c6e389331294fe2
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:50Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-42qmq
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.6
    podIPs:
    - ip: 10.244.0.6
    - ip: fd00:10:244::6
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:31Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-26T12:49:03Z"
    generateName: web-6dffb59987-
    generation: 1
    labels:
      app: web
      pod-template-hash: 6dffb59987
    name: web-6dffb59987-wtlcr
    namespace: cafe
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-6dffb59987
      uid: 03fc631a-e19a-4107-b72a-1c0f52b203b1
    resourceVersion: "1800"
    uid: d563d6ec-66a9-449b-bc76-0ebc1fa20ef8
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /healthz
          port: 8080
          scheme: HTTP
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-t5vbf
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-t5vbf
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:05Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:03Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:06Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:06Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:03Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://8130386176fe0b1887d65688793aed4f9d9f8bf0d429c360ecf036ddb11d9fa3
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:49:05Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-t5vbf
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.23
    podIPs:
    - ip: 10.244.0.23
    - ip: fd00:10:244::17
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:49:03Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"client"},"name":"client-0","namespace":"clinic"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"clinic-client-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:30Z"
    generation: 1
    labels:
      app: client
    name: client-0
    namespace: clinic
    resourceVersion: "1662"
    uid: 0afc6782-3825-4029-814a-4bd7a76f5d3b
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-727xp
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: clinic-client-0
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-727xp
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:44Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:46Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:46Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://5d94d2271c7146952dfebb100e4ecc9f1596b7e3a2916067bbee53898e311636
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:46Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-727xp
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.2
    podIPs:
    - ip: 10.244.0.2
    - ip: fd00:10:244::2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:30Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"other"},"name":"other-0","namespace":"clinic"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"clinic-other-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:30Z"
    generation: 1
    labels:
      app: other
    name: other-0
    namespace: clinic
    resourceVersion: "1904"
    uid: f6540f1b-7b26-4199-a8d9-b7cdf58dfdb6
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-mmlr5
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: clinic-other-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-mmlr5
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:53Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:00Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:00Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://c5114ceba10d043c9f7a0adbadcb540b381b606902e0e24e9ae1a4b0a7c9cc7b
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:00Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-mmlr5
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.4
    podIPs:
    - ip: 10.244.0.4
    - ip: fd00:10:244::4
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:30Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"web"},"name":"web-0","namespace":"clinic"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"clinic-web-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:30Z"
    generation: 1
    labels:
      app: web
    name: web-0
    namespace: clinic
    resourceVersion: "1807"
    uid: a9e1c058-1324-4284-8e49-ff8051785aec
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-97rrt
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: clinic-web-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-97rrt
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:54Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:01Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:01Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://ae461f624208e9b6d10a13a7f0932c9726f4616aff8ccf7e9d2fd16d21d07044
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:01Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-97rrt
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.3
    podIPs:
    - ip: 10.244.0.3
    - ip: fd00:10:244::3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:30Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"hello-1","namespace":"default","annotations":{}},"spec":{"nodeName":"n1","terminationGracePeriodSeconds":1,"containers":[{"name":"main","image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","args":["netexec","--http-port=8080"]}]}}
    creationTimestamp: "2026-12-26T12:47:49Z"
    generation: 1
    name: hello-1
    namespace: default
    resourceVersion: "1925"
    uid: 27be7e09-6682-4cdc-9375-40c1d881fcc0
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-gv842
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-gv842
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:13Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:49Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:14Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:14Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:49Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://f0ca60b3ba6dd1868f494f92facb61b3e76904ac373628b21032b944c522e989
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:14Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-gv842
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.19
    podIPs:
    - ip: 10.244.0.19
    - ip: fd00:10:244::13
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:49Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"hello-2","namespace":"default","annotations":{}},"spec":{"nodeName":"n2","terminationGracePeriodSeconds":1,"containers":[{"name":"main","image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","args":["netexec","--http-port=8080"]}]}}
    creationTimestamp: "2026-12-26T12:47:49Z"
    generation: 1
    name: hello-2
    namespace: default
    resourceVersion: "1920"
    uid: d2b6b2cc-178d-4aa9-a5b6-7fef3607dfed
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-99tpb
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-99tpb
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:04Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:49Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:06Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:06Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:49Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://fcfdd5021f4cb4af42943b8594aae3a23ee298c7b9323a3c5a54ca9ea5770c45
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:06Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-99tpb
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.20
    podIPs:
    - ip: 10.244.0.20
    - ip: fd00:10:244::14
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:49Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"db"},"name":"db-0","namespace":"depot"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"depot-db-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:46Z"
    generation: 1
    labels:
      app: db
    name: db-0
    namespace: depot
    resourceVersion: "1950"
    uid: e6ece00d-d995-488f-8b2a-537d6918c727
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-tjvl2
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: depot-db-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-tjvl2
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:12Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:46Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:15Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:15Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:46Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://9e0116582ba145e2c1a42259b309726dba107de9bac2c34bd768b6a9750b63af
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:15Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-tjvl2
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.13.0.3
    podIPs:
    - ip: 10.13.0.3
    - ip: fd00:10:13::3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:46Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-0","namespace":"depot"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"depot-web-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:47Z"
    generation: 1
    name: web-0
    namespace: depot
    resourceVersion: "1727"
    uid: 72d13cc7-aa26-4471-b216-c8c3f9b7968d
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2tzln
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: depot-web-0
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-2tzln
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:59Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:47Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:00Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:00Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:47Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://f75ccc66bc774ab1b27e938c57b322184457930a07d6a14bacff20d37b731bc6
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:00Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2tzln
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.13.0.4
    podIPs:
    - ip: 10.13.0.4
    - ip: fd00:10:13::4
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:47Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"disk-0","namespace":"disks"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"disks-disk-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:47Z"
    generation: 1
    name: disk-0
    namespace: disks
    resourceVersion: "1820"
    uid: 18f736e7-91b0-4fc6-8239-556327e5bb30
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-w25bb
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: disks-disk-0
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-w25bb
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:59Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:47Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:02Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:02Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:47Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://cb97652c1950964248de37a17e55bb811fc702ffda34b1ca51f61f4ef1f9eac8
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:01Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-w25bb
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.13.0.3
    podIPs:
    - ip: 10.13.0.3
    - ip: fd00:10:13::3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:47Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-26T12:47:50Z"
    generateName: coredns-5f4545564b-
    generation: 1
    labels:
      k8s-app: kube-dns
      pod-template-hash: 5f4545564b
    name: coredns-5f4545564b-qkmw6
    namespace: kube-system
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: coredns-5f4545564b
      uid: b389ded4-3f95-474c-a4cd-8a82203d315a
    resourceVersion: "1335"
    uid: 92120a15-adb9-4c99-862b-3c7245c7bb7a
  spec:
    containers:
    - command:
      - /coredns
      - -conf
      - /etc/coredns/Corefile
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      livenessProbe:
        failureThreshold: 3
        httpGet:
          path: /health
          port: 8080
          scheme: HTTP
        initialDelaySeconds: 60
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 5
      name: coredns
      ports:
      - containerPort: 53
        name: dns
        protocol: UDP
      - containerPort: 53
        name: dns-tcp
        protocol: TCP
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /ready
          port: 8181
          scheme: HTTP
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /etc/coredns
        name: config
        readOnly: true
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7gxvc
        readOnly: true
    dnsPolicy: Default
    enableServiceLinks: true
    nodeName: n3
    preemptionPolicy: PreemptLowerPriority
    priority: 2000000000
    priorityClassName: system-cluster-critical
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: coredns
    serviceAccountName: coredns
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          k8s-app: kube-dns
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: ScheduleAnyway
    volumes:
    - configMap:
        defaultMode: 420
        name: coredns
      name: config
    - name: kube-api-access-7gxvc
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:52Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:50Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:53Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:53Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:50Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://a7ad5ed31cebddc869ff7c207dde5858057e8a71488b4fe3091fe0021cd82818
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: coredns
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:53Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /etc/coredns
        name: config
        readOnly: true
        recursiveReadOnly: Disabled
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7gxvc
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.13
    hostIPs:
    - ip: 172.30.0.13
    - ip: fd30::13
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.21
    podIPs:
    - ip: 10.244.0.21
    - ip: fd00:10:244::15
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:50Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-26T12:47:50Z"
    generateName: coredns-5f4545564b-
    generation: 1
    labels:
      k8s-app: kube-dns
      pod-template-hash: 5f4545564b
    name: coredns-5f4545564b-xkp4x
    namespace: kube-system
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: coredns-5f4545564b
      uid: b389ded4-3f95-474c-a4cd-8a82203d315a
    resourceVersion: "2089"
    uid: 2e4f59e9-f4d7-472e-b2f8-1078500ffac6
  spec:
    containers:
    - command:
      - /coredns
      - -conf
      - /etc/coredns/Corefile
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      livenessProbe:
        failureThreshold: 3
        httpGet:
          path: /health
          port: 8080
          scheme: HTTP
        initialDelaySeconds: 60
        periodSeconds: 10
        successThreshold: 1
        timeoutSeconds: 5
      name: coredns
      ports:
      - containerPort: 53
        name: dns
        protocol: UDP
      - containerPort: 53
        name: dns-tcp
        protocol: TCP
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /ready
          port: 8181
          scheme: HTTP
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /etc/coredns
        name: config
        readOnly: true
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-k7tdr
        readOnly: true
    dnsPolicy: Default
    enableServiceLinks: true
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 2000000000
    priorityClassName: system-cluster-critical
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: coredns
    serviceAccountName: coredns
    terminationGracePeriodSeconds: 30
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    topologySpreadConstraints:
    - labelSelector:
        matchLabels:
          k8s-app: kube-dns
      maxSkew: 1
      topologyKey: kubernetes.io/hostname
      whenUnsatisfiable: ScheduleAnyway
    volumes:
    - configMap:
        defaultMode: 420
        name: coredns
      name: config
    - name: kube-api-access-k7tdr
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:04Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:50Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:58Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:58Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:50Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://4e81c599749f606ae14c0e4b63724f6a3e185afbe2beb2bd120057b6cadae7c7
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: coredns
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:06Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /etc/coredns
        name: config
        readOnly: true
        recursiveReadOnly: Disabled
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-k7tdr
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.22
    podIPs:
    - ip: 10.244.0.22
    - ip: fd00:10:244::16
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:50Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"bench-0","namespace":"lab"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"lab-bench-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:27Z"
    generation: 1
    name: bench-0
    namespace: lab
    resourceVersion: "1663"
    uid: eddd4e02-43f1-4930-8c43-6e2182108120
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bh6tx
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: lab-bench-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-bh6tx
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:44Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:27Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:51Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:51Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:27Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://eda41def6af2f9dbeea2a71faaff12ac681de830cbb240e703e4938cc754ec90
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:51Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bh6tx
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.5.0.2
    podIPs:
    - ip: 10.5.0.2
    - ip: fd00:10:5::2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:27Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"bench-1","namespace":"lab"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"lab-bench-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:27Z"
    generation: 1
    name: bench-1
    namespace: lab
    resourceVersion: "1679"
    uid: 962fa5ca-0a4a-4ba9-9240-c5823c941924
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-kpfw9
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: lab-bench-1
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-kpfw9
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:38Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:27Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:39Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:39Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:27Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://fefd166128fa19fc490e8f2a79db3a0b04f5698eacbde5a74d44c03004238eb2
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:39Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-kpfw9
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.5.0.3
    podIPs:
    - ip: 10.5.0.3
    - ip: fd00:10:5::3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:27Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"mail"},"name":"mail-0","namespace":"lab"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"lab-mail-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:28Z"
    generation: 1
    labels:
      app: mail
    name: mail-0
    namespace: lab
    resourceVersion: "1922"
    uid: cd4907f2-67d3-41d6-8bf5-1fb3c4a3a3a8
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-4mwd7
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: lab-mail-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-4mwd7
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:48Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:28Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:55Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:55Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:28Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://2c4a848290e8cf746a34abab15fed9c8776b75506cb0d2c26f5e1e7a9330b8cc
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:55Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-4mwd7
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.5.1.2
    podIPs:
    - ip: 10.5.1.2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:28Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"orders"},"name":"orders-0","namespace":"lab"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"lab-orders-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:28Z"
    generation: 1
    labels:
      app: orders
    name: orders-0
    namespace: lab
    resourceVersion: "1903"
    uid: 53fee20c-b132-4490-93c8-c2ddda5e24c0
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bvwl4
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: lab-orders-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-bvwl4
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:47Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:28Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:53Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:53Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:28Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://feff9916526efad21b84f9f73fa6e3432d68fccc9574071b9c51d7ee448614fc
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:53Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bvwl4
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.5.0.4
    podIPs:
    - ip: 10.5.0.4
    - ip: fd00:10:5::4
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:28Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"ledger-0","namespace":"ledger"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"ledger-ledger-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:22Z"
    generation: 1
    name: ledger-0
    namespace: ledger
    resourceVersion: "1742"
    uid: da6c359e-b174-4c1b-a729-6e20611e497e
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7f2lg
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: ledger-ledger-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-7f2lg
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:39Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:22Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:42Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:42Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:22Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://739f62c0a0af5fb8eaabd5e867196f74740a827f4ef6b0c09e544a7c2b98c4ce
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:41Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7f2lg
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.3.0.10
    podIPs:
    - ip: 10.3.0.10
    - ip: fd00:10:3::10
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:22Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"ledger-1","namespace":"ledger"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"ledger-ledger-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:22Z"
    generation: 1
    name: ledger-1
    namespace: ledger
    resourceVersion: "1665"
    uid: 9c844370-8d6e-49da-9cf8-6eec9bb317fc
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bmbjv
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: ledger-ledger-1
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-bmbjv
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:33Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:23Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:35Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:35Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:23Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://d1d555aa4705e0e98caa05699f85c8ed3ff69e6331aaff759f7d62ee99ee0ba1
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:35Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bmbjv
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.3.0.11
    podIPs:
    - ip: 10.3.0.11
    - ip: fd00:10:3::2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:23Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"reader"},"name":"reader","namespace":"ledger"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"ledger-reader","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:23Z"
    generation: 1
    labels:
      app: reader
    name: reader
    namespace: ledger
    resourceVersion: "1669"
    uid: 64d79e5b-48ee-4150-87f8-afdb867ecdfb
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-56clh
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: ledger-reader
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-56clh
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:34Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:23Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:36Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:36Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:23Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://2bc7bf8f4ed15aa11bc18d874f34e3daa8e6c9c3c2a0732db97bd016e3a5402e
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:36Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-56clh
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.3.0.200
    podIPs:
    - ip: 10.3.0.200
    - ip: fd00:10:3::4
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:23Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"desk-0","namespace":"lobby"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"lobby-desk-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:33Z"
    generation: 1
    name: desk-0
    namespace: lobby
    resourceVersion: "1955"
    uid: e0dfc782-5bb6-4364-9971-41f8d25d9c26
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-782m5
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: lobby-desk-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-782m5
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:59Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:33Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:09Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:09Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:33Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://d0e42060cef3e663efe8026998042275ee56e258235ae15d043d9f6ffdf14915
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:09Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-782m5
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.14
    podIPs:
    - ip: 10.244.0.14
    - ip: fd00:10:244::e
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:33Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"scraper-0","namespace":"metrics"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"metrics-scraper-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:33Z"
    generation: 1
    name: scraper-0
    namespace: metrics
    resourceVersion: "1918"
    uid: 9b4f61e1-7555-49cb-aa6b-affc87b4cb42
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-vxdcw
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: metrics-scraper-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-vxdcw
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:59Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:33Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:08Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:08Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:33Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://7460985b08e16dcf9bd7ae82ae58989fc3ec986e28e2d40294e6ddbfd27adced
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:08Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-vxdcw
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.13
    podIPs:
    - ip: 10.244.0.13
    - ip: fd00:10:244::d
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:33Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"miller-0","namespace":"mill"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"mill-miller-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:43Z"
    generation: 1
    name: miller-0
    namespace: mill
    resourceVersion: "1926"
    uid: 8789536c-116c-47d9-b03a-e018d6b447cf
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7wgmd
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: mill-miller-0
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-7wgmd
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:55Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:43Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:57Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:57Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:43Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://977fa4bcd0cf4c6143ec1d94ce997a23640c4f1f22f2bd7eb6d44d784dc70440
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:57Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7wgmd
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.12.0.3
    podIPs:
    - ip: 10.12.0.3
    - ip: fd00:10:12::3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:43Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"orders"},"name":"orders-0","namespace":"mill"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"mill-orders-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:43Z"
    generation: 1
    labels:
      app: orders
    name: orders-0
    namespace: mill
    resourceVersion: "1972"
    uid: 3a133a5d-0035-4722-a0dc-a57a4b98e5d2
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-kpgtd
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: mill-orders-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-kpgtd
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:09Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:43Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:11Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:11Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:43Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://81f140d67f3b9c0c75c7b8f86d119fd5b7e5ed17ea4d67f0b5a57e65a57ecb6d
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:11Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-kpgtd
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.12.0.2
    podIPs:
    - ip: 10.12.0.2
    - ip: fd00:10:12::2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:43Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"desk-0","namespace":"office"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"office-desk-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:24Z"
    generation: 1
    name: desk-0
    namespace: office
    resourceVersion: "1644"
    uid: 34827681-5aa3-4370-af76-4235927adb4a
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-p8c9d
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: office-desk-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-p8c9d
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:41Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:24Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:45Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:45Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:24Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://57abbb6a51fff20a6b3efd36c5392319bf747232ef1207d98accbda1258b7a50
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:45Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-p8c9d
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.4.0.3
    podIPs:
    - ip: 10.4.0.3
    - ip: fd00:10:4::3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:24Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"desk-1","namespace":"office"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"office-desk-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:24Z"
    generation: 1
    name: desk-1
    namespace: office
    resourceVersion: "1647"
    uid: b99b5573-e684-4a28-ab01-5a6b56dd9668
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-cvjdr
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: office-desk-1
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-cvjdr
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:35Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:24Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:36Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:36Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:24Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://494e5010a1e6787ae434e7db6bbbeef99828d2a506d8d13a59cbf8e3a9482319
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:36Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-cvjdr
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.4.0.2
    podIPs:
    - ip: 10.4.0.2
    - ip: fd00:10:4::2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:24Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"safe"},"name":"safe-0","namespace":"office"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"office-safe-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:24Z"
    generation: 1
    labels:
      app: safe
    name: safe-0
    namespace: office
    resourceVersion: "1657"
    uid: 29602116-6d51-4497-82fe-b73678df5a8b
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-6lk5s
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: office-safe-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-6lk5s
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:40Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:24Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:43Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:43Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:24Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://1eb68b93ba7a5c88ce7d381bce0df95a326c60a84602002df6431f63b1578c77
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:43Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-6lk5s
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.4.1.2
    podIPs:
    - ip: 10.4.1.2
    - ip: fd00:10:4:1::2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:24Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"wages"},"name":"wages-0","namespace":"payroll"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"payroll-wages-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:48Z"
    generation: 1
    labels:
      app: wages
    name: wages-0
    namespace: payroll
    resourceVersion: "1947"
    uid: 36e8bebf-2019-4c4b-8403-0a216e4647ed
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-twcpx
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: payroll-wages-0
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-twcpx
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:04Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:48Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:07Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:07Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:48Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://b0528c4756c13de5e382d0fdfe762fe8e5067b6e0d00f210159564bb60df9b17
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:07Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-twcpx
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.15
    podIPs:
    - ip: 10.244.0.15
    - ip: fd00:10:244::f
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:48Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"belt"},"name":"belt-0","namespace":"plant"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"plant-belt-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:32Z"
    generation: 1
    labels:
      app: belt
    name: belt-0
    namespace: plant
    resourceVersion: "1821"
    uid: c01e1260-67fb-4271-ad23-4b5a51c21850
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-59hk9
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: plant-belt-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-59hk9
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:57Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:33Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:59Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:59Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:33Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://2308d67a112cf0cc7721085f7443b04fcc2d4f7add27fa3ce5fbf1ab96257faa
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:59Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-59hk9
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.12
    podIPs:
    - ip: 10.244.0.12
    - ip: fd00:10:244::c
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:33Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"press"},"name":"press-0","namespace":"plant"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main","readinessProbe":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":1}}],"hostname":"plant-press-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:32Z"
    generation: 1
    labels:
      app: press
    name: press-0
    namespace: plant
    resourceVersion: "2088"
    uid: a9fe5ef8-24ce-4e07-acd2-d3de68af1c41
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      readinessProbe:
        failureThreshold: 3
        httpGet:
          path: /healthz
          port: 8080
          scheme: HTTP
        periodSeconds: 1
        successThreshold: 1
        timeoutSeconds: 1
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-gjdb2
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: plant-press-0
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-gjdb2
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:48Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:33Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:58Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:49:58Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:33Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://53f2182d4e28b1cb5b8521bb5a88a6c8c313b6ac58d2c886de0e42644f7384ac
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:51Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-gjdb2
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.11
    podIPs:
    - ip: 10.244.0.11
    - ip: fd00:10:244::b
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:33Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"role":"front"},"name":"front-0","namespace":"portal"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"portal-front-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:48Z"
    generation: 1
    labels:
      role: front
    name: front-0
    namespace: portal
    resourceVersion: "1946"
    uid: 6e1b82c5-c25c-432c-98de-b8313c3053e3
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-mwgjx
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: portal-front-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-mwgjx
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:13Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:48Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:15Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:15Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:48Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://cbe8e2b9922ff52770fefa2faabda18161b7ef5dc3f356025925ef527cac7487
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:15Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-mwgjx
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.16
    podIPs:
    - ip: 10.244.0.16
    - ip: fd00:10:244::10
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:48Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"role":"news"},"name":"news-0","namespace":"portal"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"portal-news-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:48Z"
    generation: 1
    labels:
      role: front
    name: news-0
    namespace: portal
    resourceVersion: "1959"
    uid: 3cce76cb-ead8-48c4-9f69-5444d3420ede
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-ldvs6
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: portal-news-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-ldvs6
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:12Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:48Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:14Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:14Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:48Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://5fa0239ef1f9a6efa8ad69c4ff89d7fbdb9bbb5bac63c2501218b0d83ed9204a
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:14Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-ldvs6
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.17
    podIPs:
    - ip: 10.244.0.17
    - ip: fd00:10:244::11
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:48Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"desk-0","namespace":"press"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"press-desk-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:49Z"
    generation: 1
    name: desk-0
    namespace: press
    resourceVersion: "1978"
    uid: 97cc08bb-202b-4c8f-85b0-3d28dc934a4c
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-4mvg7
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: press-desk-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-4mvg7
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:13Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:49Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:15Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:15Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:49Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://e0141ecb860034acb5d0cdf6c7816f5c70acb17a869160e39a613edfe35d90a9
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:15Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-4mvg7
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.18
    podIPs:
    - ip: 10.244.0.18
    - ip: fd00:10:244::12
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:49Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-0","namespace":"red"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"red-web-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:18Z"
    generation: 1
    name: web-0
    namespace: red
    resourceVersion: "1606"
    uid: a1e23506-027d-416f-85ac-2f16e951347a
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bvs7j
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: red-web-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-bvs7j
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:23Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:19Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:25Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:25Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:19Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://1ec6e85a71ab7bce4211a2b37648144266156e79a26689a5b46e293084532117
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:24Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bvs7j
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.1.0.2
    podIPs:
    - ip: 10.1.0.2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:19Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-1","namespace":"red"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"red-web-1","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:19Z"
    generation: 1
    name: web-1
    namespace: red
    resourceVersion: "1633"
    uid: 1ebf7ac4-396c-4180-8430-452d688790fb
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-b4mgk
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: red-web-1
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-b4mgk
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:25Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:19Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:26Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:26Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:19Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://d70c230a032f11855e3b8eb8c835a900096f24378561201024ccddc550c08c29
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:26Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-b4mgk
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.1.0.3
    podIPs:
    - ip: 10.1.0.3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:19Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-2","namespace":"red"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"red-web-2","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:19Z"
    generation: 1
    name: web-2
    namespace: red
    resourceVersion: "1656"
    uid: 32e2e1bc-f5f6-4b30-a401-b346ddd2d84e
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-n6pg2
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: red-web-2
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-n6pg2
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:26Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:19Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:27Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:27Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:19Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://d8b50e290f5893003e0ce12252c5c392337bcd58be6bb4d9fc810f6869ae0e40
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:27Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-n6pg2
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.1.0.4
    podIPs:
    - ip: 10.1.0.4
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:19Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"batch"},"name":"batch-0","namespace":"shop"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"shop-batch-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:21Z"
    generation: 1
    labels:
      app: batch
    name: batch-0
    namespace: shop
    resourceVersion: "1675"
    uid: e0a33e09-cff7-48ff-8dd8-9296deeb6d74
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-97b8m
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: shop-batch-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-97b8m
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:36Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:21Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:39Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:39Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:21Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://e309eeec593a2a5d91e88efa4c76017549a6a59d23c116b64397a0678709877c
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:39Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-97b8m
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.2.2.2
    podIPs:
    - ip: 10.2.2.2
    - ip: fd00:10:2:2::2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:21Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"db"},"name":"db-0","namespace":"shop"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"shop-db-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:21Z"
    generation: 1
    labels:
      app: db
    name: db-0
    namespace: shop
    resourceVersion: "1630"
    uid: e2ea1c4f-3e20-4774-9f32-d8997e89ee30
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-hrqww
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: shop-db-0
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-hrqww
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:29Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:21Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:32Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:32Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:21Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://b635d272cad62f9ad9295e07b624567b757b1316abca75dbafdc8c252d007f9a
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:32Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-hrqww
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.2.1.2
    podIPs:
    - ip: 10.2.1.2
    - ip: fd00:10:2:1::2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:21Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"db"},"name":"db-1","namespace":"shop"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"shop-db-1","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:21Z"
    generation: 1
    labels:
      app: db
    name: db-1
    namespace: shop
    resourceVersion: "1798"
    uid: 8694f084-c34d-42d1-a1e7-ee0415fa4925
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bvvxn
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: shop-db-1
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-bvvxn
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:35Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:21Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:38Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:38Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:21Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://01b62fe811e749cac9c92c08d4a3ece2080d7c25b6151df47297af2b73353359
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:38Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bvvxn
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.2.1.3
    podIPs:
    - ip: 10.2.1.3
    - ip: fd00:10:2:1::3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:21Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"web"},"name":"web-0","namespace":"shop"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"shop-web-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:21Z"
    generation: 1
    labels:
      app: web
    name: web-0
    namespace: shop
    resourceVersion: "1646"
    uid: cf5bb136-df78-4553-8e25-e01e9a2d350a
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-lpwwq
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: shop-web-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-lpwwq
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:35Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:21Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:37Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:37Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:21Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://b08610aba5dc872600b9edfea396a5508860641c54cb24f91a53ab8461c245a2
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:37Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-lpwwq
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.2.0.2
    podIPs:
    - ip: 10.2.0.2
    - ip: fd00:10:2::2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:21Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"web"},"name":"web-1","namespace":"shop"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"shop-web-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:21Z"
    generation: 1
    labels:
      app: web
    name: web-1
    namespace: shop
    resourceVersion: "1619"
    uid: 0f4d0f90-a555-4042-9951-7fa75560fa52
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-qf9ph
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: shop-web-1
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-qf9ph
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:28Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:21Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:21Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://c700eefc85e66cea37c2242623a1d5d92ee3eadd3b6329c5b114ee73a79cfa19
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:30Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-qf9ph
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.2.0.3
    podIPs:
    - ip: 10.2.0.3
    - ip: fd00:10:2::3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:21Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"db-0","namespace":"store"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"store-db-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:41Z"
    generation: 1
    name: db-0
    namespace: store
    resourceVersion: "1957"
    uid: 5db1da08-e87c-413b-80be-f892200716a6
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-kbw59
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: store-db-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-kbw59
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:02Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:41Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:09Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:09Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:41Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://377509cb8cb0ea6aab97f39477b1057afa8c46e806cdbfb5053ec1ef2ef441e1
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:09Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-kbw59
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.11.0.2
    podIPs:
    - ip: 10.11.0.2
    - ip: fd00:10:11::2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:41Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"till"},"name":"till-0","namespace":"store"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"store-till-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:41Z"
    generation: 1
    labels:
      app: till
    name: till-0
    namespace: store
    resourceVersion: "1711"
    uid: 707de037-9441-433c-8715-d96c58866629
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-kh2vl
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: store-till-0
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-kh2vl
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:54Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:41Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:56Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:56Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:41Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://2a0701aa8678c57f7c991369dbdb4dbbbae197b5a4429fd92d18be4f31dd8338
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:56Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-kh2vl
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.11.0.3
    podIPs:
    - ip: 10.11.0.3
    - ip: fd00:10:11::3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:41Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"archive"},"name":"archive-0","namespace":"studio"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"studio-archive-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:30Z"
    generation: 1
    labels:
      app: archive
    name: archive-0
    namespace: studio
    resourceVersion: "1822"
    uid: 3f8467ae-1392-40a0-bd2d-54fb284e5f83
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-r97hg
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: studio-archive-0
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-r97hg
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:48Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:52Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:52Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://fb73a7d5978902f6db2a6c3133a2cd1f8f029eb6a112d98cecde3740f8791771
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:52Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-r97hg
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.6.0.200
    podIPs:
    - ip: 10.6.0.200
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:30Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"edit"},"name":"edit-0","namespace":"studio"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"studio-edit-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:29Z"
    generation: 1
    labels:
      app: render
    name: edit-0
    namespace: studio
    resourceVersion: "2112"
    uid: 9a72265f-94d4-408a-878d-e4e1af7d6b46
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2h6bh
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: studio-edit-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-2h6bh
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:57Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:04Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:04Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://d5f4c12dbf7ae55ca2f4c8dcdb835b8c001464b42abab3e7e181acdfe5b9c002
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:04Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2h6bh
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.6.0.3
    podIPs:
    - ip: 10.6.0.3
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:30Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"edit"},"name":"edit-1","namespace":"studio"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"studio-edit-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:30Z"
    generation: 1
    labels:
      app: edit
    name: edit-1
    namespace: studio
    resourceVersion: "1676"
    uid: 63744b2b-7249-4965-83ad-0decc5c67a1e
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-q9pk8
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: studio-edit-1
    nodeName: n2
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-q9pk8
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:46Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:49Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:49Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:30Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://afde9783f7184690dc1018dc0a4e8dfa4e4858147af6fd5279e0de8f9c28f4c3
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:47:49Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-q9pk8
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.6.0.4
    podIPs:
    - ip: 10.6.0.4
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:30Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"render"},"name":"render-0","namespace":"studio"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"studio-render-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-26T12:47:29Z"
    generation: 1
    labels:
      app: render
    name: render-0
    namespace: studio
    resourceVersion: "1956"
    uid: b00d5308-be80-4b3d-987a-c4c7fd578f31
  spec:
    containers:
    - args:
      - netexec
      - --http-port=8080
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imagePullPolicy: IfNotPresent
      name: main
      resources: {}
      terminationMessagePath: /dev/termination-log
      terminationMessagePolicy: File
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-ftlhm
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: studio-render-0
    nodeName: n1
    preemptionPolicy: PreemptLowerPriority
    priority: 0
    restartPolicy: Always
    schedulerName: default-scheduler
    securityContext: {}
    serviceAccount: default
    serviceAccountName: default
    terminationGracePeriodSeconds: 1
    tolerations:
    - effect: NoExecute
      key: node.kubernetes.io/not-ready
      operator: Exists
      tolerationSeconds: 300
    - effect: NoExecute
      key: node.kubernetes.io/unreachable
      operator: Exists
      tolerationSeconds: 300
    volumes:
    - name: kube-api-access-ftlhm
      projected:
        defaultMode: 420
        sources:
        - serviceAccountToken:
            expirationSeconds: 3607
            path: token
        - configMap:
            items:
            - key: ca.crt
              path: ca.crt
            name: kube-root-ca.crt
        - downwardAPI:
            items:
            - fieldRef:
                apiVersion: v1
                fieldPath: metadata.namespace
              path: namespace
  status:
    conditions:
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:00Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:29Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:05Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:48:05Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-26T12:47:29Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://b812eb4a01f1cec3323290afa5aa75ecd2c7520425211cc73ef0faafc389836b
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:06abca0420c207caa02ae40340036a3bc5b29c0272b7670e662e4eef1be57c64
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-26T12:48:05Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-ftlhm
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.6.0.2
    podIPs:
    - ip: 10.6.0.2
    qosClass: BestEffort
    resources:
      limits:
        memory: 9007199254740988Ki
    startTime: "2026-12-26T12:47:29Z"
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"web","namespace":"cafe"},"spec":{"ipFamilyPolicy":"PreferDualStack","ports":[{"name":"http","nodePort":30080,"port":80,"targetPort":8080}],"selector":{"app":"web"},"type":"NodePort"}}
    creationTimestamp: "2026-12-26T12:47:31Z"
    name: web
    namespace: cafe
    resourceVersion: "799"
    uid: 95b6ae4f-f27d-4611-aecb-d2ff99520b7d
  spec:
    clusterIP: 10.96.97.178
    clusterIPs:
    - 10.96.97.178
    - fd00:10:96::9d57
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    - IPv6
    ipFamilyPolicy: PreferDualStack
    ports:
    - name: http
      nodePort: 30080
      port: 80
      protocol: TCP
      targetPort: 8080
    selector:
      app: web
    sessionAffinity: None
    type: NodePort
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2026-12-26T12:46:50Z"
    labels:
      component: apiserver
      provider: kubernetes
    name: kubernetes
    namespace: default
    resourceVersion: "202"
    uid: d73a6781-6064-40d1-8eca-1913a18d98c2
  spec:
    clusterIP: 10.96.0.1
    clusterIPs:
    - 10.96.0.1
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: https
      port: 443
      protocol: TCP
      targetPort: 6443
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"name":"kube-dns","namespace":"kube-system","labels":{"k8s-app":"kube-dns"},"annotations":{}},"spec":{"selector":{"k8s-app":"kube-dns"},"ipFamilyPolicy":"RequireDualStack","clusterIP":"10.96.0.10","clusterIPs":["10.96.0.10","fd00:10:96::a"],"ports":[{"name":"dns","port":53,"protocol":"UDP"},{"name":"dns-tcp","port":53,"protocol":"TCP"},{"name":"metrics","port":9153,"protocol":"TCP"}]}}
    creationTimestamp: "2026-12-26T12:47:50Z"
    labels:
      k8s-app: kube-dns
    name: kube-dns
    namespace: kube-system
    resourceVersion: "1239"
    uid: 9d3fa142-e8b9-47c1-a4c2-b2d394c87ae5
  spec:
    clusterIP: 10.96.0.10
    clusterIPs:
    - 10.96.0.10
    - fd00:10:96::a
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    - IPv6
    ipFamilyPolicy: RequireDualStack
    ports:
    - name: dns
      port: 53
      protocol: UDP
      targetPort: 53
    - name: dns-tcp
      port: 53
      protocol: TCP
      targetPort: 53
    - name: metrics
      port: 9153
      protocol: TCP
      targetPort: 9153
    selector:
      k8s-app: kube-dns
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"orders","namespace":"mill"},"spec":{"ports":[{"port":80,"targetPort":8080}],"selector":{"app":"orders"}}}
    creationTimestamp: "2026-12-26T12:47:43Z"
    name: orders
    namespace: mill
    resourceVersion: "1060"
    uid: 8f13b484-e928-4ab9-a26f-b75cca2decb2
  spec:
    clusterIP: 10.96.95.108
    clusterIPs:
    - 10.96.95.108
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - port: 80
      protocol: TCP
      targetPort: 8080
    selector:
      app: orders
    sessionAffinity: None
    type: ClusterIP
  status:
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"till","namespace":"store"},"spec":{"ports":[{"port":80,"targetPort":8080}],"selector":{"app":"till"},"type":"LoadBalancer"}}
    creationTimestamp: "2026-12-26T12:47:41Z"
    name: till
    namespace: store
    resourceVersion: "1020"
    uid: e27ba8ca-27dd-4dd4-9cde-b50df6519fed
  spec:
    allocateLoadBalancerNodePorts: true
    clusterIP: 10.96.104.84
    clusterIPs:
    - 10.96.104.84
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - nodePort: 30692
      port: 80
      protocol: TCP
      targetPort: 8080
    selector:
      app: till
    sessionAffinity: None
    type: LoadBalancer
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: The addresses are from a LoadBalancerIPPool.
      reason: Allocated
      status: "True"
      type: subnetes.io/AddressAllocated
    loadBalancer:
      ingress:
      - ip: 198.18.0.2
        ipMode: VIP
- addressType: IPv6
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - fd00:10:244::6
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n2
    targetRef:
      kind: Pod
      name: web-6dffb59987-44hhj
      namespace: cafe
      uid: ca1b8ca8-1ee9-42cf-88c4-2f01fd4eeb87
  - addresses:
    - fd00:10:244::17
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n1
    targetRef:
      kind: Pod
      name: web-6dffb59987-wtlcr
      namespace: cafe
      uid: d563d6ec-66a9-449b-bc76-0ebc1fa20ef8
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-26T12:49:58Z"
    creationTimestamp: "2026-12-26T12:47:31Z"
    generateName: web-
    generation: 21
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: web
    name: web-kvnd8
    namespace: cafe
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: web
      uid: 95b6ae4f-f27d-4611-aecb-d2ff99520b7d
    resourceVersion: "2100"
    uid: 1eda59fa-6cef-489f-8a8a-5782909219e9
  ports:
  - name: http
    port: 8080
    protocol: TCP
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - 10.244.0.6
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n2
    targetRef:
      kind: Pod
      name: web-6dffb59987-44hhj
      namespace: cafe
      uid: ca1b8ca8-1ee9-42cf-88c4-2f01fd4eeb87
  - addresses:
    - 10.244.0.23
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n1
    targetRef:
      kind: Pod
      name: web-6dffb59987-wtlcr
      namespace: cafe
      uid: d563d6ec-66a9-449b-bc76-0ebc1fa20ef8
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-26T12:49:58Z"
    creationTimestamp: "2026-12-26T12:47:31Z"
    generateName: web-
    generation: 21
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: web
    name: web-znjph
    namespace: cafe
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: web
      uid: 95b6ae4f-f27d-4611-aecb-d2ff99520b7d
    resourceVersion: "2099"
    uid: ae94a0b7-182b-4361-962c-ba61f235fef5
  ports:
  - name: http
    port: 8080
    protocol: TCP
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - 172.30.0.1
    conditions:
      ready: true
  kind: EndpointSlice
  metadata:
    creationTimestamp: "2026-12-26T12:46:50Z"
    generation: 1
    labels:
      kubernetes.io/service-name: kubernetes
    name: kubernetes
    namespace: default
    resourceVersion: "205"
    uid: 6976926a-73ec-48b9-a9f2-c93344025ac0
  ports:
  - name: https
    port: 6443
    protocol: TCP
- addressType: IPv6
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - fd00:10:244::15
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n3
    targetRef:
      kind: Pod
      name: coredns-5f4545564b-qkmw6
      namespace: kube-system
      uid: 92120a15-adb9-4c99-862b-3c7245c7bb7a
  - addresses:
    - fd00:10:244::16
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n2
    targetRef:
      kind: Pod
      name: coredns-5f4545564b-xkp4x
      namespace: kube-system
      uid: 2e4f59e9-f4d7-472e-b2f8-1078500ffac6
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-26T12:49:58Z"
    creationTimestamp: "2026-12-26T12:47:50Z"
    generateName: kube-dns-
    generation: 7
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      k8s-app: kube-dns
      kubernetes.io/service-name: kube-dns
    name: kube-dns-7prvx
    namespace: kube-system
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: kube-dns
      uid: 9d3fa142-e8b9-47c1-a4c2-b2d394c87ae5
    resourceVersion: "2093"
    uid: bdd8aac3-0061-43c0-a47a-e8aae602d4d8
  ports:
  - name: dns
    port: 53
    protocol: UDP
  - name: dns-tcp
    port: 53
    protocol: TCP
  - name: metrics
    port: 9153
    protocol: TCP
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - 10.244.0.21
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n3
    targetRef:
      kind: Pod
      name: coredns-5f4545564b-qkmw6
      namespace: kube-system
      uid: 92120a15-adb9-4c99-862b-3c7245c7bb7a
  - addresses:
    - 10.244.0.22
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n2
    targetRef:
      kind: Pod
      name: coredns-5f4545564b-xkp4x
      namespace: kube-system
      uid: 2e4f59e9-f4d7-472e-b2f8-1078500ffac6
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-26T12:49:58Z"
    creationTimestamp: "2026-12-26T12:47:50Z"
    generateName: kube-dns-
    generation: 7
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      k8s-app: kube-dns
      kubernetes.io/service-name: kube-dns
    name: kube-dns-lzkd2
    namespace: kube-system
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: kube-dns
      uid: 9d3fa142-e8b9-47c1-a4c2-b2d394c87ae5
    resourceVersion: "2091"
    uid: 28cf510c-08a8-48b8-8c9f-83b112acb035
  ports:
  - name: dns
    port: 53
    protocol: UDP
  - name: dns-tcp
    port: 53
    protocol: TCP
  - name: metrics
    port: 9153
    protocol: TCP
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - 10.12.0.2
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n1
    targetRef:
      kind: Pod
      name: orders-0
      namespace: mill
      uid: 3a133a5d-0035-4722-a0dc-a57a4b98e5d2
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-26T12:48:11Z"
    creationTimestamp: "2026-12-26T12:47:43Z"
    generateName: orders-
    generation: 2
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: orders
    name: orders-xk2kk
    namespace: mill
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: orders
      uid: 8f13b484-e928-4ab9-a26f-b75cca2decb2
    resourceVersion: "1548"
    uid: bff580b6-e4bc-47a1-9884-8fab114ada0b
  ports:
  - name: ""
    port: 8080
    protocol: TCP
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - 10.11.0.3
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n2
    targetRef:
      kind: Pod
      name: till-0
      namespace: store
      uid: 707de037-9441-433c-8715-d96c58866629
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-26T12:47:56Z"
    creationTimestamp: "2026-12-26T12:47:41Z"
    generateName: till-
    generation: 2
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: till
    name: till-dfj79
    namespace: store
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: till
      uid: e27ba8ca-27dd-4dd4-9cde-b50df6519fed
    resourceVersion: "1371"
    uid: e399b727-4437-4347-b89e-f931f47d2e75
  ports:
  - name: ""
    port: 8080
    protocol: TCP
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"annotations":{},"name":"vault","namespace":"bank"},"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"teller"}}}],"ports":[{"port":8080,"protocol":"TCP"}]}],"podSelector":{"matchLabels":{"app":"vault"}},"policyTypes":["Ingress"]}}
    creationTimestamp: "2026-12-26T12:47:31Z"
    generation: 1
    name: vault
    namespace: bank
    resourceVersion: "826"
    uid: bae90a8b-ea79-4b67-9146-7fd1e4bab185
  spec:
    ingress:
    - from:
      - podSelector:
          matchLabels:
            app: teller
      ports:
      - port: 8080
        protocol: TCP
    podSelector:
      matchLabels:
        app: vault
    policyTypes:
    - Ingress
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"annotations":{},"name":"orders-of-the-bakery","namespace":"mill"},"spec":{"ingress":[{"from":[{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"bakery"}}}]}],"podSelector":{"matchLabels":{"app":"orders"}}}}
    creationTimestamp: "2026-12-26T12:47:43Z"
    generation: 1
    name: orders-of-the-bakery
    namespace: mill
    resourceVersion: "1070"
    uid: 7985efa0-bc55-436a-8d2c-e7d021247502
  spec:
    ingress:
    - from:
      - namespaceSelector:
          matchLabels:
            kubernetes.io/metadata.name: bakery
    podSelector:
      matchLabels:
        app: orders
    policyTypes:
    - Ingress
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"annotations":{},"name":"press","namespace":"plant"},"spec":{"ingress":[{"from":[{"namespaceSelector":{"matchExpressions":[{"key":"kubernetes.io/metadata.name","operator":"NotIn","values":["metrics"]}]}}]}],"podSelector":{"matchLabels":{"app":"press"}},"policyTypes":["Ingress"]}}
    creationTimestamp: "2026-12-26T12:47:32Z"
    generation: 1
    name: press
    namespace: plant
    resourceVersion: "852"
    uid: 4be64e2f-47fc-446e-95fa-fe891f5b3fdf
  spec:
    ingress:
    - from:
      - namespaceSelector:
          matchExpressions:
          - key: kubernetes.io/metadata.name
            operator: NotIn
            values:
            - metrics
    podSelector:
      matchLabels:
        app: press
    policyTypes:
    - Ingress
- apiVersion: policy.networking.k8s.io/v1alpha2
  kind: ClusterNetworkPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"policy.networking.k8s.io/v1alpha2","kind":"ClusterNetworkPolicy","metadata":{"annotations":{},"name":"plant"},"spec":{"ingress":[{"action":"Accept","from":[{"namespaces":{"matchLabels":{"kubernetes.io/metadata.name":"metrics"}}}],"name":"metrics-always","protocols":[{"tcp":{"destinationPort":{"number":8080}}}]},{"action":"Pass","from":[{"namespaces":{"matchLabels":{"kubernetes.io/metadata.name":"plant"}}}],"name":"plant-decides-about-itself"},{"action":"Deny","from":[{"namespaces":{}}],"name":"nobody-else"}],"priority":10,"subject":{"namespaces":{"matchLabels":{"kubernetes.io/metadata.name":"plant"}}},"tier":"Admin"}}
    creationTimestamp: "2026-12-26T12:47:32Z"
    generation: 1
    name: plant
    resourceVersion: "853"
    uid: 227caddb-3cee-4dc5-bbf3-e766116b5216
  spec:
    ingress:
    - action: Accept
      from:
      - namespaces:
          matchLabels:
            kubernetes.io/metadata.name: metrics
      name: metrics-always
      protocols:
      - tcp:
          destinationPort:
            number: 8080
    - action: Pass
      from:
      - namespaces:
          matchLabels:
            kubernetes.io/metadata.name: plant
      name: plant-decides-about-itself
    - action: Deny
      from:
      - namespaces: {}
      name: nobody-else
    priority: 10
    subject:
      namespaces:
        matchLabels:
          kubernetes.io/metadata.name: plant
    tier: Admin
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:32Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
- apiVersion: policy.networking.k8s.io/v1alpha2
  kind: ClusterNetworkPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"policy.networking.k8s.io/v1alpha2","kind":"ClusterNetworkPolicy","metadata":{"annotations":{},"name":"press"},"spec":{"egress":[{"action":"Accept","name":"dns","to":[{"pods":{"namespaceSelector":{},"podSelector":{"matchLabels":{"k8s-app":"kube-dns"}}}}]},{"action":"Accept","name":"agencies","to":[{"domainNames":["*.agency.example"]}]},{"action":"Deny","name":"nothing-else","to":[{"networks":["0.0.0.0/0","::/0"]}]}],"priority":20,"subject":{"namespaces":{"matchLabels":{"kubernetes.io/metadata.name":"press"}}},"tier":"Admin"}}
    creationTimestamp: "2026-12-26T12:47:48Z"
    generation: 1
    name: press
    resourceVersion: "1480"
    uid: 2bc7cbba-3bec-4300-b9e1-0f007b9e46ee
  spec:
    egress:
    - action: Accept
      name: dns
      to:
      - pods:
          namespaceSelector: {}
          podSelector:
            matchLabels:
              k8s-app: kube-dns
    - action: Accept
      name: agencies
      to:
      - domainNames:
        - '*.agency.example'
    - action: Deny
      name: nothing-else
      to:
      - networks:
        - 0.0.0.0/0
        - ::/0
    priority: 20
    subject:
      namespaces:
        matchLabels:
          kubernetes.io/metadata.name: press
    tier: Admin
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:48:05Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
kind: List
metadata:
  resourceVersion: ""
---
apiVersion: v1
items:
- apiVersion: subnetes.io/v1alpha1
  kind: Egress
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Egress","metadata":{"annotations":{},"name":"lab-orders"},"spec":{"destinations":["203.0.113.0/24"],"gateways":["lab-edge"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"lab"}},"podSelector":{"matchLabels":{"app":"orders"}},"snatAddresses":["192.0.2.102"]}}
    creationTimestamp: "2026-12-26T12:47:26Z"
    generation: 1
    name: lab-orders
    resourceVersion: "2079"
    uid: 0cb3fdc6-05c6-46bd-8a4f-32d71fdf8708
  spec:
    destinations:
    - 203.0.113.0/24
    gateways:
    - lab-edge
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: lab
    podSelector:
      matchLabels:
        app: orders
    priority: 500
    snat: Enabled
    snatAddresses:
    - 192.0.2.102
  status:
    addresses:
    - 192.0.2.102
    - 2001:db8:2::100
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:49:57Z"
      message: ""
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Ready
    gateways:
    - lab-edge
    observedGeneration: 1
    pods:
      selected: 1
      shadowed: 0
    vpc: lab
- apiVersion: subnetes.io/v1alpha1
  kind: FlowExport
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"FlowExport","metadata":{"annotations":{},"name":"audit"},"spec":{"activeTimeoutSeconds":5,"collectors":[{"address":"198.51.100.1","port":4739}],"protocol":"IPFIX","sampling":100}}
    creationTimestamp: "2026-12-26T12:47:49Z"
    generation: 1
    name: audit
    resourceVersion: "1566"
    uid: d2affe4e-0fe0-448b-8b3b-ec72891f6ed1
  spec:
    activeTimeoutSeconds: 5
    collectors:
    - address: 198.51.100.1
      port: 4739
    protocol: IPFIX
    sampling: 100
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:49Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:49Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:49Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:48:13Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    nodes: 3
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Gateway
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Gateway","metadata":{"annotations":{},"name":"lab-edge"},"spec":{"external":{"addresses":["192.0.2.100","2001:db8:2::100","192.0.2.101","192.0.2.102"],"subnet":"campus-100"},"placement":{"preferredNodes":["n2","n3"],"replicas":2},"vpc":"lab"}}
    creationTimestamp: "2026-12-26T12:47:25Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: lab-edge
    resourceVersion: "2080"
    uid: ddb4a62a-626b-4457-9f6e-b73e35035ba5
  spec:
    external:
      addresses:
      - 192.0.2.100
      - 2001:db8:2::100
      - 192.0.2.101
      - 192.0.2.102
      bfd: Disabled
      subnet: campus-100
    floatingAddresses: Centralized
    placement:
      preferredNodes:
      - n2
      - n3
      replicas: 2
    priority: 500
    vpc: lab
  status:
    activeNode: n2
    addresses:
    - 192.0.2.100
    - 2001:db8:2::100
    - 192.0.2.101
    - 192.0.2.102
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:49:57Z"
      message: ""
      observedGeneration: 1
      reason: Active
      status: "True"
      type: Ready
    nodes:
    - name: n2
      state: Active
    - name: n3
      state: Standby
    observedGeneration: 1
    standby: 1
    subnets: 2
- apiVersion: subnetes.io/v1alpha1
  kind: Gateway
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Gateway","metadata":{"annotations":{},"name":"store-edge"},"spec":{"external":{"addresses":["198.18.0.10","2001:db8:18::10"],"subnet":"campus-200"},"vpc":"store"}}
    creationTimestamp: "2026-12-26T12:47:40Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: store-edge
    resourceVersion: "1568"
    uid: a4c5209c-2004-430f-a458-0b8f8e59117c
  spec:
    external:
      addresses:
      - 198.18.0.10
      - 2001:db8:18::10
      bfd: Disabled
      subnet: campus-200
    floatingAddresses: Centralized
    placement:
      replicas: 2
    priority: 500
    vpc: store
  status:
    activeNode: n3
    addresses:
    - 198.18.0.10
    - 2001:db8:18::10
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:48:08Z"
      message: ""
      observedGeneration: 1
      reason: Active
      status: "True"
      type: Ready
    nodes:
    - name: n3
      state: Active
    - name: n2
      state: Standby
    observedGeneration: 1
    standby: 1
    subnets: 0
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:44Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: baker-0-ntixya3npq
    namespace: bakery
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: baker-0
      uid: 80709268-20a9-4e0a-a543-46863255e4d4
    resourceVersion: "1297"
    uid: 25d03226-1c46-402e-8415-43e967d111aa
  spec:
    addresses:
    - 10.13.0.2
    - fd00:10:13::2
    interface: eth0
    mac: 0a:58:0a:0d:00:02
    node: n2
    reclaimPolicy: Delete
    subnet: bakery-floor
    target:
      kind: Pod
      name: baker-0
      uid: 80709268-20a9-4e0a-a543-46863255e4d4
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.13.0.2
    ipv6: fd00:10:13::2
    mac: 0a:58:0a:0d:00:02
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: bakery.baker-0-ntixya3npq
    uid: 80709268-20a9-4e0a-a543-46863255e4d4
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:32Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: guest-0-i4tpljjmck
    namespace: bank
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: guest-0
      uid: c458a826-7562-4780-90d4-cf7734950bbc
    resourceVersion: "1100"
    uid: 17624477-eecb-4880-9a85-b417c228be98
  spec:
    addresses:
    - 10.244.0.10
    - fd00:10:244::a
    interface: eth0
    mac: 0a:58:0a:f4:00:0a
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: guest-0
      uid: c458a826-7562-4780-90d4-cf7734950bbc
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:44Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.10
    ipv6: fd00:10:244::a
    mac: 0a:58:0a:f4:00:0a
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: bank.guest-0-i4tpljjmck
    uid: c458a826-7562-4780-90d4-cf7734950bbc
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:32Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: teller-0-rkx7e56qr2
    namespace: bank
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: teller-0
      uid: ee363a68-db7c-4766-ba8c-1ae4dcadf53d
    resourceVersion: "1074"
    uid: d863bd27-3d94-440f-b614-15be6fab1511
  spec:
    addresses:
    - 10.244.0.9
    - fd00:10:244::9
    interface: eth0
    mac: 0a:58:0a:f4:00:09
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: teller-0
      uid: ee363a68-db7c-4766-ba8c-1ae4dcadf53d
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.9
    ipv6: fd00:10:244::9
    mac: 0a:58:0a:f4:00:09
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: bank.teller-0-rkx7e56qr2
    uid: ee363a68-db7c-4766-ba8c-1ae4dcadf53d
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:32Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: vault-0-vdzvoborp6
    namespace: bank
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: vault-0
      uid: b0a96787-d11a-4f67-8019-f1893310c508
    resourceVersion: "955"
    uid: 0447781d-2e65-4994-977a-c7886c41355b
  spec:
    addresses:
    - 10.244.0.8
    - fd00:10:244::8
    interface: eth0
    mac: 0a:58:0a:f4:00:08
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: vault-0
      uid: b0a96787-d11a-4f67-8019-f1893310c508
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.8
    ipv6: fd00:10:244::8
    mac: 0a:58:0a:f4:00:08
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: bank.vault-0-vdzvoborp6
    uid: b0a96787-d11a-4f67-8019-f1893310c508
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:20Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-0-vukzbmhd3w
    namespace: blue
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-0
      uid: f22a9f46-2397-4798-b848-fa264d7c6ba3
    resourceVersion: "695"
    uid: 2a066d30-e67f-4a48-8900-59d2d559a193
  spec:
    addresses:
    - 10.1.0.2
    interface: eth0
    mac: 0a:58:0a:01:00:02
    node: n1
    reclaimPolicy: Delete
    subnet: blue-web
    target:
      kind: Pod
      name: web-0
      uid: f22a9f46-2397-4798-b848-fa264d7c6ba3
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.1.0.2
    mac: 0a:58:0a:01:00:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: blue.web-0-vukzbmhd3w
    uid: f22a9f46-2397-4798-b848-fa264d7c6ba3
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:20Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-1-yzkp26ughc
    namespace: blue
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-1
      uid: 3113df13-019f-4419-8400-090b9704a502
    resourceVersion: "631"
    uid: 6e3b6f69-ad12-45c4-92fe-e5111985663b
  spec:
    addresses:
    - 10.1.0.3
    interface: eth0
    mac: 0a:58:0a:01:00:03
    node: n2
    reclaimPolicy: Delete
    subnet: blue-web
    target:
      kind: Pod
      name: web-1
      uid: 3113df13-019f-4419-8400-090b9704a502
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:24Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:24Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:24Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:24Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.1.0.3
    mac: 0a:58:0a:01:00:03
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: blue.web-1-yzkp26ughc
    uid: 3113df13-019f-4419-8400-090b9704a502
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:20Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-2-ginaqafgae
    namespace: blue
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-2
      uid: 9f8d160c-8abf-4cba-b2a2-660f8fccd59b
    resourceVersion: "681"
    uid: 2260b4c3-5eba-4a1d-b641-b563ec4042dc
  spec:
    addresses:
    - 10.1.0.4
    interface: eth0
    mac: 0a:58:0a:01:00:04
    node: n1
    reclaimPolicy: Delete
    subnet: blue-web
    target:
      kind: Pod
      name: web-2
      uid: 9f8d160c-8abf-4cba-b2a2-660f8fccd59b
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.1.0.4
    mac: 0a:58:0a:01:00:04
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: blue.web-2-ginaqafgae
    uid: 9f8d160c-8abf-4cba-b2a2-660f8fccd59b
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:20Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-3-rbaqd6jrtb
    namespace: blue
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-3
      uid: b3d20c13-1dff-4d85-ba50-4fc4a789d2c5
    resourceVersion: "650"
    uid: 4fe6491d-29d7-4dd6-9ca2-69eef96d4e02
  spec:
    addresses:
    - 10.1.0.5
    interface: eth0
    mac: 0a:58:0a:01:00:05
    node: n2
    reclaimPolicy: Delete
    subnet: blue-web
    target:
      kind: Pod
      name: web-3
      uid: b3d20c13-1dff-4d85-ba50-4fc4a789d2c5
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.1.0.5
    mac: 0a:58:0a:01:00:05
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: blue.web-3-rbaqd6jrtb
    uid: b3d20c13-1dff-4d85-ba50-4fc4a789d2c5
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:31Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: guest-0-tn47ctufl6
    namespace: cafe
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: guest-0
      uid: 89db0fde-6da5-4bab-a837-d5b6689809d3
    resourceVersion: "1068"
    uid: 8899d65b-41a7-4a91-8912-a29922922e28
  spec:
    addresses:
    - 10.244.0.7
    - fd00:10:244::7
    interface: eth0
    mac: 0a:58:0a:f4:00:07
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: guest-0
      uid: 89db0fde-6da5-4bab-a837-d5b6689809d3
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.7
    ipv6: fd00:10:244::7
    mac: 0a:58:0a:f4:00:07
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: cafe.guest-0-tn47ctufl6
    uid: 89db0fde-6da5-4bab-a837-d5b6689809d3
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:31Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-6dffb59987-44hhj-mmnyhk2ytn
    namespace: cafe
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-6dffb59987-44hhj
      uid: ca1b8ca8-1ee9-42cf-88c4-2f01fd4eeb87
    resourceVersion: "945"
    uid: d148fb95-e9e0-4629-8ed7-c2dee97aa2c6
  spec:
    addresses:
    - 10.244.0.6
    - fd00:10:244::6
    interface: eth0
    mac: 0a:58:0a:f4:00:06
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: web-6dffb59987-44hhj
      uid: ca1b8ca8-1ee9-42cf-88c4-2f01fd4eeb87
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.6
    ipv6: fd00:10:244::6
    mac: 0a:58:0a:f4:00:06
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: cafe.web-6dffb59987-44hhj-mmnyhk2ytn
    uid: ca1b8ca8-1ee9-42cf-88c4-2f01fd4eeb87
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:49:04Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-6dffb59987-wtlcr-fvsnjr52pl
    namespace: cafe
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-6dffb59987-wtlcr
      uid: d563d6ec-66a9-449b-bc76-0ebc1fa20ef8
    resourceVersion: "1724"
    uid: a4f52e79-d843-433b-a65c-0965980f4797
  spec:
    addresses:
    - 10.244.0.23
    - fd00:10:244::17
    interface: eth0
    mac: 0a:58:0a:f4:00:17
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: web-6dffb59987-wtlcr
      uid: d563d6ec-66a9-449b-bc76-0ebc1fa20ef8
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:49:04Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:49:04Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:49:04Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:49:04Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.23
    ipv6: fd00:10:244::17
    mac: 0a:58:0a:f4:00:17
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: cafe.web-6dffb59987-wtlcr-fvsnjr52pl
    uid: d563d6ec-66a9-449b-bc76-0ebc1fa20ef8
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:30Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: client-0-ncsv3hidr4
    namespace: clinic
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: client-0
      uid: 0afc6782-3825-4029-814a-4bd7a76f5d3b
    resourceVersion: "941"
    uid: 96ed6520-6bc5-4191-8580-7fc7586e8840
  spec:
    addresses:
    - 10.244.0.2
    - fd00:10:244::2
    interface: eth0
    mac: 0a:58:0a:f4:00:02
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: client-0
      uid: 0afc6782-3825-4029-814a-4bd7a76f5d3b
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.2
    ipv6: fd00:10:244::2
    mac: 0a:58:0a:f4:00:02
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: clinic.client-0-ncsv3hidr4
    uid: 0afc6782-3825-4029-814a-4bd7a76f5d3b
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:31Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: other-0-xfpkjjvxaa
    namespace: clinic
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: other-0
      uid: f6540f1b-7b26-4199-a8d9-b7cdf58dfdb6
    resourceVersion: "1034"
    uid: 9d5bf9f2-7ae4-4b79-9e04-57008279f446
  spec:
    addresses:
    - 10.244.0.4
    - fd00:10:244::4
    interface: eth0
    mac: 0a:58:0a:f4:00:04
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: other-0
      uid: f6540f1b-7b26-4199-a8d9-b7cdf58dfdb6
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.4
    ipv6: fd00:10:244::4
    mac: 0a:58:0a:f4:00:04
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: clinic.other-0-xfpkjjvxaa
    uid: f6540f1b-7b26-4199-a8d9-b7cdf58dfdb6
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:30Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-0-ornu4xfqva
    namespace: clinic
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-0
      uid: a9e1c058-1324-4284-8e49-ff8051785aec
    resourceVersion: "1029"
    uid: de253e29-d6b6-4da0-89b5-62360f8a8612
  spec:
    addresses:
    - 10.244.0.3
    - fd00:10:244::3
    interface: eth0
    mac: 0a:58:0a:f4:00:03
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: web-0
      uid: a9e1c058-1324-4284-8e49-ff8051785aec
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.3
    ipv6: fd00:10:244::3
    mac: 0a:58:0a:f4:00:03
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: clinic.web-0-ornu4xfqva
    uid: a9e1c058-1324-4284-8e49-ff8051785aec
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:49Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: hello-1-2w4ccevapw
    namespace: default
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: hello-1
      uid: 27be7e09-6682-4cdc-9375-40c1d881fcc0
    resourceVersion: "1441"
    uid: eeea7221-74bd-47c3-a94b-7df8c533bb4c
  spec:
    addresses:
    - 10.244.0.19
    - fd00:10:244::13
    interface: eth0
    mac: 0a:58:0a:f4:00:13
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: hello-1
      uid: 27be7e09-6682-4cdc-9375-40c1d881fcc0
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:59Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:59Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:59Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:48:01Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.19
    ipv6: fd00:10:244::13
    mac: 0a:58:0a:f4:00:13
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: default.hello-1-2w4ccevapw
    uid: 27be7e09-6682-4cdc-9375-40c1d881fcc0
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:49Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: hello-2-iby4jmxrwd
    namespace: default
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: hello-2
      uid: d2b6b2cc-178d-4aa9-a5b6-7fef3607dfed
    resourceVersion: "1384"
    uid: ce264451-ae6f-43a4-a62a-f979bccb1092
  spec:
    addresses:
    - 10.244.0.20
    - fd00:10:244::14
    interface: eth0
    mac: 0a:58:0a:f4:00:14
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: hello-2
      uid: d2b6b2cc-178d-4aa9-a5b6-7fef3607dfed
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.20
    ipv6: fd00:10:244::14
    mac: 0a:58:0a:f4:00:14
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: default.hello-2-iby4jmxrwd
    uid: d2b6b2cc-178d-4aa9-a5b6-7fef3607dfed
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:46Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: db-0-mlhda5gi2b
    namespace: depot
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: db-0
      uid: e6ece00d-d995-488f-8b2a-537d6918c727
    resourceVersion: "1457"
    uid: bb23b31a-1676-43ca-8c0d-0063930b9825
  spec:
    addresses:
    - 10.13.0.2
    - fd00:10:13::2
    attachment:
      name: storage
    interface: net1
    mac: 0a:58:0a:0d:00:02
    node: n1
    reclaimPolicy: Delete
    subnet: disks-storage
    target:
      kind: Pod
      name: db-0
      uid: e6ece00d-d995-488f-8b2a-537d6918c727
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:48:04Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.13.0.2
    ipv6: fd00:10:13::2
    mac: 0a:58:0a:0d:00:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: depot.db-0-mlhda5gi2b
    uid: e6ece00d-d995-488f-8b2a-537d6918c727
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:47Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: db-0-tsfsvzw7ya
    namespace: depot
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: db-0
      uid: e6ece00d-d995-488f-8b2a-537d6918c727
    resourceVersion: "1456"
    uid: 45f12521-67fe-496f-9f4a-b65d2288d6d4
  spec:
    addresses:
    - 10.13.0.3
    - fd00:10:13::3
    attachment:
      interfaces:
      - net1
    interface: eth0
    mac: 0a:58:0a:0d:00:03
    node: n1
    reclaimPolicy: Delete
    subnet: depot-web
    target:
      kind: Pod
      name: db-0
      uid: e6ece00d-d995-488f-8b2a-537d6918c727
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:48:04Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.13.0.3
    ipv6: fd00:10:13::3
    mac: 0a:58:0a:0d:00:03
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: depot.db-0-tsfsvzw7ya
    uid: e6ece00d-d995-488f-8b2a-537d6918c727
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:47Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-0-d2xgwvwpl2
    namespace: depot
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-0
      uid: 72d13cc7-aa26-4471-b216-c8c3f9b7968d
    resourceVersion: "1345"
    uid: 3fd3eddb-6398-4ff6-9959-2d8cb06ebc35
  spec:
    addresses:
    - 10.13.0.4
    - fd00:10:13::4
    interface: eth0
    mac: 0a:58:0a:0d:00:04
    node: n2
    reclaimPolicy: Delete
    subnet: depot-web
    target:
      kind: Pod
      name: web-0
      uid: 72d13cc7-aa26-4471-b216-c8c3f9b7968d
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.13.0.4
    ipv6: fd00:10:13::4
    mac: 0a:58:0a:0d:00:04
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: depot.web-0-d2xgwvwpl2
    uid: 72d13cc7-aa26-4471-b216-c8c3f9b7968d
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:47Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: disk-0-owjc7az3xx
    namespace: disks
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: disk-0
      uid: 18f736e7-91b0-4fc6-8239-556327e5bb30
    resourceVersion: "1343"
    uid: bb8053d0-9e64-4f25-a04e-fca877c2a00d
  spec:
    addresses:
    - 10.13.0.3
    - fd00:10:13::3
    interface: eth0
    mac: 0a:58:0a:0d:00:03
    node: n2
    reclaimPolicy: Delete
    subnet: disks-storage
    target:
      kind: Pod
      name: disk-0
      uid: 18f736e7-91b0-4fc6-8239-556327e5bb30
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.13.0.3
    ipv6: fd00:10:13::3
    mac: 0a:58:0a:0d:00:03
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: disks.disk-0-owjc7az3xx
    uid: 18f736e7-91b0-4fc6-8239-556327e5bb30
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:50Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: coredns-5f4545564b-qkmw6-ftp4n6kkho
    namespace: kube-system
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: coredns-5f4545564b-qkmw6
      uid: 92120a15-adb9-4c99-862b-3c7245c7bb7a
    resourceVersion: "1292"
    uid: 521801c2-e0c5-4d61-a8bc-039a75924ffa
  spec:
    addresses:
    - 10.244.0.21
    - fd00:10:244::15
    interface: eth0
    mac: 0a:58:0a:f4:00:15
    node: n3
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: coredns-5f4545564b-qkmw6
      uid: 92120a15-adb9-4c99-862b-3c7245c7bb7a
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.21
    ipv6: fd00:10:244::15
    mac: 0a:58:0a:f4:00:15
    mtu: 1442
    node: n3
    observedGeneration: 1
    port: kube-system.coredns-5f4545564b-qkmw6-ftp4n6kkho
    uid: 92120a15-adb9-4c99-862b-3c7245c7bb7a
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:50Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: coredns-5f4545564b-xkp4x-2n2gvp6dwf
    namespace: kube-system
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: coredns-5f4545564b-xkp4x
      uid: 2e4f59e9-f4d7-472e-b2f8-1078500ffac6
    resourceVersion: "1387"
    uid: d53aa924-4d68-4dba-a75d-1d2eff5ab6c7
  spec:
    addresses:
    - 10.244.0.22
    - fd00:10:244::16
    interface: eth0
    mac: 0a:58:0a:f4:00:16
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: coredns-5f4545564b-xkp4x
      uid: 2e4f59e9-f4d7-472e-b2f8-1078500ffac6
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.22
    ipv6: fd00:10:244::16
    mac: 0a:58:0a:f4:00:16
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: kube-system.coredns-5f4545564b-xkp4x-2n2gvp6dwf
    uid: 2e4f59e9-f4d7-472e-b2f8-1078500ffac6
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:27Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: bench-0-njxshceja5
    namespace: lab
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: bench-0
      uid: eddd4e02-43f1-4930-8c43-6e2182108120
    resourceVersion: "952"
    uid: 5677b3bb-449f-412d-87cb-b3786e3bb9cf
  spec:
    addresses:
    - 10.5.0.2
    - fd00:10:5::2
    interface: eth0
    mac: 0a:58:0a:05:00:02
    node: n1
    reclaimPolicy: Delete
    subnet: lab-benches
    target:
      kind: Pod
      name: bench-0
      uid: eddd4e02-43f1-4930-8c43-6e2182108120
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:37Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:37Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:37Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.5.0.2
    ipv6: fd00:10:5::2
    mac: 0a:58:0a:05:00:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: lab.bench-0-njxshceja5
    uid: eddd4e02-43f1-4930-8c43-6e2182108120
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:27Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: bench-1-hmdjgvby4l
    namespace: lab
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: bench-1
      uid: 962fa5ca-0a4a-4ba9-9240-c5823c941924
    resourceVersion: "915"
    uid: e04c7f2f-b9e9-47e8-9738-b0f41ebf3564
  spec:
    addresses:
    - 10.5.0.3
    - fd00:10:5::3
    interface: eth0
    mac: 0a:58:0a:05:00:03
    node: n2
    reclaimPolicy: Delete
    subnet: lab-benches
    target:
      kind: Pod
      name: bench-1
      uid: 962fa5ca-0a4a-4ba9-9240-c5823c941924
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:36Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:36Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:36Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:36Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.5.0.3
    ipv6: fd00:10:5::3
    mac: 0a:58:0a:05:00:03
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: lab.bench-1-hmdjgvby4l
    uid: 962fa5ca-0a4a-4ba9-9240-c5823c941924
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:28Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: mail-0-fwqboitf6b
    namespace: lab
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: mail-0
      uid: cd4907f2-67d3-41d6-8bf5-1fb3c4a3a3a8
    resourceVersion: "958"
    uid: 8b965331-2c73-419e-91d7-bf47dec37768
  spec:
    addresses:
    - 10.5.1.2
    interface: eth0
    mac: 0a:58:0a:05:01:02
    node: n1
    reclaimPolicy: Delete
    subnet: lab-mail
    target:
      kind: Pod
      name: mail-0
      uid: cd4907f2-67d3-41d6-8bf5-1fb3c4a3a3a8
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.5.1.2
    mac: 0a:58:0a:05:01:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: lab.mail-0-fwqboitf6b
    uid: cd4907f2-67d3-41d6-8bf5-1fb3c4a3a3a8
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:28Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: orders-0-yq7pvdut4x
    namespace: lab
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: orders-0
      uid: 53fee20c-b132-4490-93c8-c2ddda5e24c0
    resourceVersion: "962"
    uid: 4e0aa289-1af8-434d-a1dc-1283a5377c5b
  spec:
    addresses:
    - 10.5.0.4
    - fd00:10:5::4
    interface: eth0
    mac: 0a:58:0a:05:00:04
    node: n1
    reclaimPolicy: Delete
    subnet: lab-benches
    target:
      kind: Pod
      name: orders-0
      uid: 53fee20c-b132-4490-93c8-c2ddda5e24c0
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:38Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.5.0.4
    ipv6: fd00:10:5::4
    mac: 0a:58:0a:05:00:04
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: lab.orders-0-yq7pvdut4x
    uid: 53fee20c-b132-4490-93c8-c2ddda5e24c0
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"IP","metadata":{"annotations":{},"name":"ledger-0","namespace":"ledger"},"spec":{"addresses":["10.3.0.10","fd00:10:3::10"],"mac":"0a:00:00:00:03:10","subnet":"ledger-members","target":{"kind":"Pod","name":"ledger-0"}}}
    creationTimestamp: "2026-12-26T12:47:22Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: ledger-0
    namespace: ledger
    resourceVersion: "750"
    uid: ca56095d-4a91-466c-bef6-e3f0ff2f7d1a
  spec:
    addresses:
    - 10.3.0.10
    - fd00:10:3::10
    interface: eth0
    mac: 0a:00:00:00:03:10
    reclaimPolicy: Retain
    subnet: ledger-members
    target:
      kind: Pod
      name: ledger-0
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.3.0.10
    ipv6: fd00:10:3::10
    mac: 0a:00:00:00:03:10
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: ledger.ledger-0
    uid: da6c359e-b174-4c1b-a729-6e20611e497e
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"IP","metadata":{"annotations":{},"name":"ledger-1","namespace":"ledger"},"spec":{"addresses":["10.3.0.11"],"subnet":"ledger-members","target":{"kind":"Pod","name":"ledger-1"}}}
    creationTimestamp: "2026-12-26T12:47:22Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: ledger-1
    namespace: ledger
    resourceVersion: "701"
    uid: 6547ca14-7c0c-4a67-8ee4-894b645c172f
  spec:
    addresses:
    - 10.3.0.11
    interface: eth0
    reclaimPolicy: Retain
    subnet: ledger-members
    target:
      kind: Pod
      name: ledger-1
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.3.0.11
    ipv6: fd00:10:3::2
    mac: 0a:58:0a:03:00:0b
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: ledger.ledger-1
    uid: 9c844370-8d6e-49da-9cf8-6eec9bb317fc
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:23Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: reader-idqrzwlloo
    namespace: ledger
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: reader
      uid: 64d79e5b-48ee-4150-87f8-afdb867ecdfb
    resourceVersion: "723"
    uid: b2e68865-0edf-4a6f-95e0-376e3c324a28
  spec:
    addresses:
    - 10.3.0.200
    - fd00:10:3::4
    interface: eth0
    mac: 0a:58:0a:03:00:c8
    node: n2
    reclaimPolicy: Delete
    subnet: ledger-members
    target:
      kind: Pod
      name: reader
      uid: 64d79e5b-48ee-4150-87f8-afdb867ecdfb
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.3.0.200
    ipv6: fd00:10:3::4
    mac: 0a:58:0a:03:00:c8
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: ledger.reader-idqrzwlloo
    uid: 64d79e5b-48ee-4150-87f8-afdb867ecdfb
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"IP","metadata":{"annotations":{},"name":"spare","namespace":"ledger"},"spec":{"addresses":["10.3.0.20"],"subnet":"ledger-members"}}
    creationTimestamp: "2026-12-26T12:47:22Z"
    generation: 1
    name: spare
    namespace: ledger
    resourceVersion: "579"
    uid: 4513bbde-eaa2-4af8-ac71-30fd54daf8df
  spec:
    addresses:
    - 10.3.0.20
    interface: eth0
    reclaimPolicy: Retain
    subnet: ledger-members
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: The addresses are reserved and not in use.
      observedGeneration: 1
      reason: Reserved
      status: "True"
      type: Ready
    ipv4: 10.3.0.20
    ipv6: fd00:10:3::3
    mac: 0a:58:0a:03:00:14
    mtu: 1442
    observedGeneration: 1
    port: ledger.spare
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:34Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: desk-0-hsha6r2vli
    namespace: lobby
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: desk-0
      uid: e0dfc782-5bb6-4364-9971-41f8d25d9c26
    resourceVersion: "1116"
    uid: f925faab-8ab4-4176-88eb-2f56c087610e
  spec:
    addresses:
    - 10.244.0.14
    - fd00:10:244::e
    interface: eth0
    mac: 0a:58:0a:f4:00:0e
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: desk-0
      uid: e0dfc782-5bb6-4364-9971-41f8d25d9c26
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:44Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:44Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:44Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:45Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.14
    ipv6: fd00:10:244::e
    mac: 0a:58:0a:f4:00:0e
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: lobby.desk-0-hsha6r2vli
    uid: e0dfc782-5bb6-4364-9971-41f8d25d9c26
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:33Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: scraper-0-25edrwt4sl
    namespace: metrics
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: scraper-0
      uid: 9b4f61e1-7555-49cb-aa6b-affc87b4cb42
    resourceVersion: "1106"
    uid: a60aa1be-04cd-494f-a87f-5a3e3cc0bc2f
  spec:
    addresses:
    - 10.244.0.13
    - fd00:10:244::d
    interface: eth0
    mac: 0a:58:0a:f4:00:0d
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: scraper-0
      uid: 9b4f61e1-7555-49cb-aa6b-affc87b4cb42
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:44Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.13
    ipv6: fd00:10:244::d
    mac: 0a:58:0a:f4:00:0d
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: metrics.scraper-0-25edrwt4sl
    uid: 9b4f61e1-7555-49cb-aa6b-affc87b4cb42
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:43Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: miller-0-mkoeucltgh
    namespace: mill
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: miller-0
      uid: 8789536c-116c-47d9-b03a-e018d6b447cf
    resourceVersion: "1295"
    uid: 0b92a83b-e98a-470e-b14b-0f5b175414e7
  spec:
    addresses:
    - 10.12.0.3
    - fd00:10:12::3
    interface: eth0
    mac: 0a:58:0a:0c:00:03
    node: n2
    reclaimPolicy: Delete
    subnet: mill-floor
    target:
      kind: Pod
      name: miller-0
      uid: 8789536c-116c-47d9-b03a-e018d6b447cf
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.12.0.3
    ipv6: fd00:10:12::3
    mac: 0a:58:0a:0c:00:03
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: mill.miller-0-mkoeucltgh
    uid: 8789536c-116c-47d9-b03a-e018d6b447cf
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:43Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: orders-0-jlfwapwzml
    namespace: mill
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: orders-0
      uid: 3a133a5d-0035-4722-a0dc-a57a4b98e5d2
    resourceVersion: "1395"
    uid: fd9ec9c0-9dee-48cf-8778-70ae923213a6
  spec:
    addresses:
    - 10.12.0.2
    - fd00:10:12::2
    interface: eth0
    mac: 0a:58:0a:0c:00:02
    node: n1
    reclaimPolicy: Delete
    subnet: mill-floor
    target:
      kind: Pod
      name: orders-0
      uid: 3a133a5d-0035-4722-a0dc-a57a4b98e5d2
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:53Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:53Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:53Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:58Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.12.0.2
    ipv6: fd00:10:12::2
    mac: 0a:58:0a:0c:00:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: mill.orders-0-jlfwapwzml
    uid: 3a133a5d-0035-4722-a0dc-a57a4b98e5d2
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:24Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: desk-0-qnbhnwur6k
    namespace: office
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: desk-0
      uid: 34827681-5aa3-4370-af76-4235927adb4a
    resourceVersion: "827"
    uid: 9c6544a0-6cf7-44a3-ac3e-b14079e90798
  spec:
    addresses:
    - 10.4.0.3
    - fd00:10:4::3
    interface: eth0
    mac: 0a:58:0a:04:00:03
    node: n1
    reclaimPolicy: Delete
    subnet: office-desks
    target:
      kind: Pod
      name: desk-0
      uid: 34827681-5aa3-4370-af76-4235927adb4a
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:31Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:31Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:31Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:31Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.4.0.3
    ipv6: fd00:10:4::3
    mac: 0a:58:0a:04:00:03
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: office.desk-0-qnbhnwur6k
    uid: 34827681-5aa3-4370-af76-4235927adb4a
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:24Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: desk-1-ruatvlhs27
    namespace: office
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: desk-1
      uid: b99b5573-e684-4a28-ab01-5a6b56dd9668
    resourceVersion: "737"
    uid: 83f47d3d-fb23-4650-9cc5-6ee3b29d6ebe
  spec:
    addresses:
    - 10.4.0.2
    - fd00:10:4::2
    interface: eth0
    mac: 0a:58:0a:04:00:02
    node: n2
    reclaimPolicy: Delete
    subnet: office-desks
    target:
      kind: Pod
      name: desk-1
      uid: b99b5573-e684-4a28-ab01-5a6b56dd9668
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.4.0.2
    ipv6: fd00:10:4::2
    mac: 0a:58:0a:04:00:02
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: office.desk-1-ruatvlhs27
    uid: b99b5573-e684-4a28-ab01-5a6b56dd9668
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:24Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: safe-0-ur7b4ofk2f
    namespace: office
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: safe-0
      uid: 29602116-6d51-4497-82fe-b73678df5a8b
    resourceVersion: "863"
    uid: 9883cc44-ad0c-4105-b5df-aa4ede5772f1
  spec:
    addresses:
    - 10.4.1.2
    - fd00:10:4:1::2
    interface: eth0
    mac: 0a:58:0a:04:01:02
    node: n1
    reclaimPolicy: Delete
    subnet: office-safe
    target:
      kind: Pod
      name: safe-0
      uid: 29602116-6d51-4497-82fe-b73678df5a8b
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:33Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:33Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:33Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:33Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.4.1.2
    ipv6: fd00:10:4:1::2
    mac: 0a:58:0a:04:01:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: office.safe-0-ur7b4ofk2f
    uid: 29602116-6d51-4497-82fe-b73678df5a8b
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:48Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: wages-0-5brgtrcqbr
    namespace: payroll
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: wages-0
      uid: 36e8bebf-2019-4c4b-8403-0a216e4647ed
    resourceVersion: "1360"
    uid: 1c956608-3619-465b-a08e-b1e041195f5e
  spec:
    addresses:
    - 10.244.0.15
    - fd00:10:244::f
    interface: eth0
    mac: 0a:58:0a:f4:00:0f
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: wages-0
      uid: 36e8bebf-2019-4c4b-8403-0a216e4647ed
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:55Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.15
    ipv6: fd00:10:244::f
    mac: 0a:58:0a:f4:00:0f
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: payroll.wages-0-5brgtrcqbr
    uid: 36e8bebf-2019-4c4b-8403-0a216e4647ed
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:33Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: belt-0-aoypeus5gc
    namespace: plant
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: belt-0
      uid: c01e1260-67fb-4271-ad23-4b5a51c21850
    resourceVersion: "1099"
    uid: 64afc47b-f809-4add-bf91-d60c8b028464
  spec:
    addresses:
    - 10.244.0.12
    - fd00:10:244::c
    interface: eth0
    mac: 0a:58:0a:f4:00:0c
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: belt-0
      uid: c01e1260-67fb-4271-ad23-4b5a51c21850
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:44Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.12
    ipv6: fd00:10:244::c
    mac: 0a:58:0a:f4:00:0c
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: plant.belt-0-aoypeus5gc
    uid: c01e1260-67fb-4271-ad23-4b5a51c21850
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:33Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: press-0-xti7k5j5ss
    namespace: plant
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: press-0
      uid: a9fe5ef8-24ce-4e07-acd2-d3de68af1c41
    resourceVersion: "959"
    uid: 399d5307-14c3-4f73-9d5a-08e11e97fcd9
  spec:
    addresses:
    - 10.244.0.11
    - fd00:10:244::b
    interface: eth0
    mac: 0a:58:0a:f4:00:0b
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: press-0
      uid: a9fe5ef8-24ce-4e07-acd2-d3de68af1c41
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.11
    ipv6: fd00:10:244::b
    mac: 0a:58:0a:f4:00:0b
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: plant.press-0-xti7k5j5ss
    uid: a9fe5ef8-24ce-4e07-acd2-d3de68af1c41
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:48Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: front-0-5wigobn6k7
    namespace: portal
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: front-0
      uid: 6e1b82c5-c25c-432c-98de-b8313c3053e3
    resourceVersion: "1434"
    uid: c757073e-c724-4b2f-8c73-d34a9baa8cd4
  spec:
    addresses:
    - 10.244.0.16
    - fd00:10:244::10
    interface: eth0
    mac: 0a:58:0a:f4:00:10
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: front-0
      uid: 6e1b82c5-c25c-432c-98de-b8313c3053e3
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:58Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:58Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:58Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:48:01Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.16
    ipv6: fd00:10:244::10
    mac: 0a:58:0a:f4:00:10
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: portal.front-0-5wigobn6k7
    uid: 6e1b82c5-c25c-432c-98de-b8313c3053e3
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:48Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: news-0-zgloahgvyc
    namespace: portal
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: news-0
      uid: 3cce76cb-ead8-48c4-9f69-5444d3420ede
    resourceVersion: "1421"
    uid: 86076be5-b972-4a4b-aa10-0058669a6fe0
  spec:
    addresses:
    - 10.244.0.17
    - fd00:10:244::11
    interface: eth0
    mac: 0a:58:0a:f4:00:11
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: news-0
      uid: 3cce76cb-ead8-48c4-9f69-5444d3420ede
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:59Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:59Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:59Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:48:00Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.17
    ipv6: fd00:10:244::11
    mac: 0a:58:0a:f4:00:11
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: portal.news-0-zgloahgvyc
    uid: 3cce76cb-ead8-48c4-9f69-5444d3420ede
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:49Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: desk-0-dxxcdfp6gd
    namespace: press
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: desk-0
      uid: 97cc08bb-202b-4c8f-85b0-3d28dc934a4c
    resourceVersion: "1430"
    uid: 8c8dc38e-03b0-441f-b249-786b71e05f28
  spec:
    addresses:
    - 10.244.0.18
    - fd00:10:244::12
    interface: eth0
    mac: 0a:58:0a:f4:00:12
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: desk-0
      uid: 97cc08bb-202b-4c8f-85b0-3d28dc934a4c
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:59Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:59Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:59Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:48:00Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.18
    ipv6: fd00:10:244::12
    mac: 0a:58:0a:f4:00:12
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: press.desk-0-dxxcdfp6gd
    uid: 97cc08bb-202b-4c8f-85b0-3d28dc934a4c
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:19Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-0-ntyankjcp4
    namespace: red
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-0
      uid: a1e23506-027d-416f-85ac-2f16e951347a
    resourceVersion: "533"
    uid: c60b1a12-23c2-4824-a6b1-314a6ad961d1
  spec:
    addresses:
    - 10.1.0.2
    interface: eth0
    mac: 0a:58:0a:01:00:02
    node: n1
    reclaimPolicy: Delete
    subnet: red-web
    target:
      kind: Pod
      name: web-0
      uid: a1e23506-027d-416f-85ac-2f16e951347a
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:20Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:20Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:20Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:20Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.1.0.2
    mac: 0a:58:0a:01:00:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: red.web-0-ntyankjcp4
    uid: a1e23506-027d-416f-85ac-2f16e951347a
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:19Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-1-p5kcrip3o4
    namespace: red
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-1
      uid: 1ebf7ac4-396c-4180-8430-452d688790fb
    resourceVersion: "546"
    uid: d90175a3-ec79-4dbd-8287-4f2dcafe51ac
  spec:
    addresses:
    - 10.1.0.3
    interface: eth0
    mac: 0a:58:0a:01:00:03
    node: n1
    reclaimPolicy: Delete
    subnet: red-web
    target:
      kind: Pod
      name: web-1
      uid: 1ebf7ac4-396c-4180-8430-452d688790fb
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.1.0.3
    mac: 0a:58:0a:01:00:03
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: red.web-1-p5kcrip3o4
    uid: 1ebf7ac4-396c-4180-8430-452d688790fb
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:19Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-2-eankr6a3p4
    namespace: red
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-2
      uid: 32e2e1bc-f5f6-4b30-a401-b346ddd2d84e
    resourceVersion: "606"
    uid: e4aad8cb-a7ad-4b7a-b754-6c01a633366f
  spec:
    addresses:
    - 10.1.0.4
    interface: eth0
    mac: 0a:58:0a:01:00:04
    node: n2
    reclaimPolicy: Delete
    subnet: red-web
    target:
      kind: Pod
      name: web-2
      uid: 32e2e1bc-f5f6-4b30-a401-b346ddd2d84e
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:23Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:23Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:23Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:23Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.1.0.4
    mac: 0a:58:0a:01:00:04
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: red.web-2-eankr6a3p4
    uid: 32e2e1bc-f5f6-4b30-a401-b346ddd2d84e
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:22Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: batch-0-vwe77iptn7
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: batch-0
      uid: e0a33e09-cff7-48ff-8dd8-9296deeb6d74
    resourceVersion: "740"
    uid: 0eb9924c-4936-4f36-b774-d1f37d882a46
  spec:
    addresses:
    - 10.2.2.2
    - fd00:10:2:2::2
    interface: eth0
    mac: 0a:58:0a:02:02:02
    node: n1
    reclaimPolicy: Delete
    subnet: shop-batch
    target:
      kind: Pod
      name: batch-0
      uid: e0a33e09-cff7-48ff-8dd8-9296deeb6d74
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.2.2.2
    ipv6: fd00:10:2:2::2
    mac: 0a:58:0a:02:02:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: shop.batch-0-vwe77iptn7
    uid: e0a33e09-cff7-48ff-8dd8-9296deeb6d74
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:22Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: db-0-bb4uwduotr
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: db-0
      uid: e2ea1c4f-3e20-4774-9f32-d8997e89ee30
    resourceVersion: "678"
    uid: 8d4298a6-f34f-471c-9c94-3916520a1f2c
  spec:
    addresses:
    - 10.2.1.2
    - fd00:10:2:1::2
    interface: eth0
    mac: 0a:58:0a:02:01:02
    node: n2
    reclaimPolicy: Delete
    subnet: shop-db
    target:
      kind: Pod
      name: db-0
      uid: e2ea1c4f-3e20-4774-9f32-d8997e89ee30
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.2.1.2
    ipv6: fd00:10:2:1::2
    mac: 0a:58:0a:02:01:02
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: shop.db-0-bb4uwduotr
    uid: e2ea1c4f-3e20-4774-9f32-d8997e89ee30
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:22Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: db-1-56w4syixnr
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: db-1
      uid: 8694f084-c34d-42d1-a1e7-ee0415fa4925
    resourceVersion: "731"
    uid: 9a0982b2-9a81-4ba1-aff9-4d413231c42f
  spec:
    addresses:
    - 10.2.1.3
    - fd00:10:2:1::3
    interface: eth0
    mac: 0a:58:0a:02:01:03
    node: n1
    reclaimPolicy: Delete
    subnet: shop-db
    target:
      kind: Pod
      name: db-1
      uid: 8694f084-c34d-42d1-a1e7-ee0415fa4925
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.2.1.3
    ipv6: fd00:10:2:1::3
    mac: 0a:58:0a:02:01:03
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: shop.db-1-56w4syixnr
    uid: 8694f084-c34d-42d1-a1e7-ee0415fa4925
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:21Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-0-dswyjvizhg
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-0
      uid: cf5bb136-df78-4553-8e25-e01e9a2d350a
    resourceVersion: "722"
    uid: 74ee1c67-7620-4be5-9495-b7e36ac2bc18
  spec:
    addresses:
    - 10.2.0.2
    - fd00:10:2::2
    interface: eth0
    mac: 0a:58:0a:02:00:02
    node: n1
    reclaimPolicy: Delete
    subnet: shop-web
    target:
      kind: Pod
      name: web-0
      uid: cf5bb136-df78-4553-8e25-e01e9a2d350a
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.2.0.2
    ipv6: fd00:10:2::2
    mac: 0a:58:0a:02:00:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: shop.web-0-dswyjvizhg
    uid: cf5bb136-df78-4553-8e25-e01e9a2d350a
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:21Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-1-p7ixc7gidq
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-1
      uid: 0f4d0f90-a555-4042-9951-7fa75560fa52
    resourceVersion: "669"
    uid: bbd7fb6c-52ef-4a84-a579-81bc48436158
  spec:
    addresses:
    - 10.2.0.3
    - fd00:10:2::3
    interface: eth0
    mac: 0a:58:0a:02:00:03
    node: n2
    reclaimPolicy: Delete
    subnet: shop-web
    target:
      kind: Pod
      name: web-1
      uid: 0f4d0f90-a555-4042-9951-7fa75560fa52
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.2.0.3
    ipv6: fd00:10:2::3
    mac: 0a:58:0a:02:00:03
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: shop.web-1-p7ixc7gidq
    uid: 0f4d0f90-a555-4042-9951-7fa75560fa52
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:41Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: db-0-evbpz5t3kr
    namespace: store
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: db-0
      uid: 5db1da08-e87c-413b-80be-f892200716a6
    resourceVersion: "1339"
    uid: 7752e363-b25d-419e-ab9d-23dafa76fa33
  spec:
    addresses:
    - 10.11.0.2
    - fd00:10:11::2
    interface: eth0
    mac: 0a:58:0a:0b:00:02
    node: n1
    reclaimPolicy: Delete
    subnet: store-floor
    target:
      kind: Pod
      name: db-0
      uid: 5db1da08-e87c-413b-80be-f892200716a6
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:52Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:54Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    gateway: store-edge
    ipv4: 10.11.0.2
    ipv6: fd00:10:11::2
    mac: 0a:58:0a:0b:00:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: store.db-0-evbpz5t3kr
    uid: 5db1da08-e87c-413b-80be-f892200716a6
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"IP","metadata":{"annotations":{},"name":"db-outside","namespace":"store"},"spec":{"addresses":["198.18.0.50","2001:db8:18::50"],"floating":true,"subnet":"campus-200","target":{"kind":"Pod","name":"db-0"}}}
    creationTimestamp: "2026-12-26T12:47:41Z"
    generation: 1
    name: db-outside
    namespace: store
    resourceVersion: "1506"
    uid: 5332b33c-ff81-4ad2-8ef2-0a46281fcb7f
  spec:
    addresses:
    - 198.18.0.50
    - 2001:db8:18::50
    floating: true
    interface: eth0
    reclaimPolicy: Retain
    subnet: campus-200
    target:
      kind: Pod
      name: db-0
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:48:08Z"
      message: Through Gateway store-edge.
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Ready
    gateway: store-edge
    ipv4: 198.18.0.50
    ipv6: 2001:db8:18::50
    observedGeneration: 1
    translatedTo:
    - 10.11.0.2
    - fd00:10:11::2
    vpc: store
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:41Z"
    generation: 2
    labels:
      subnetes.io/managed-by: controller
    name: service-till-esnu56ckqo
    namespace: store
    ownerReferences:
    - apiVersion: v1
      kind: Service
      name: till
      uid: e27ba8ca-27dd-4dd4-9cde-b50df6519fed
    resourceVersion: "1030"
    uid: 06265499-279d-4320-b1ed-68e2230e24ac
  spec:
    addresses:
    - 198.18.0.2
    - 2001:db8:18::2
    interface: eth0
    mac: 0a:58:c6:12:00:02
    reclaimPolicy: Delete
    subnet: campus-200
    target:
      kind: Service
      name: till
      uid: e27ba8ca-27dd-4dd4-9cde-b50df6519fed
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 2
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 2
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 2
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: In use by Service store/till, through Gateway store-edge.
      observedGeneration: 2
      reason: Reserved
      status: "True"
      type: Ready
    gateway: store-edge
    ipv4: 198.18.0.2
    ipv6: 2001:db8:18::2
    mac: 0a:58:c6:12:00:02
    mtu: 1442
    observedGeneration: 2
    port: store.service-till-esnu56ckqo
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:41Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: till-0-plqv53kfaf
    namespace: store
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: till-0
      uid: 707de037-9441-433c-8715-d96c58866629
    resourceVersion: "1203"
    uid: b6b67363-b0c0-4a26-8367-d1334fe273f9
  spec:
    addresses:
    - 10.11.0.3
    - fd00:10:11::3
    interface: eth0
    mac: 0a:58:0a:0b:00:03
    node: n2
    reclaimPolicy: Delete
    subnet: store-floor
    target:
      kind: Pod
      name: till-0
      uid: 707de037-9441-433c-8715-d96c58866629
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:49Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:49Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:49Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:49Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.11.0.3
    ipv6: fd00:10:11::3
    mac: 0a:58:0a:0b:00:03
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: store.till-0-plqv53kfaf
    uid: 707de037-9441-433c-8715-d96c58866629
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"IP","metadata":{"annotations":{},"name":"archive-0","namespace":"studio"},"spec":{"addresses":["10.6.0.200"],"subnet":"studio-floor","target":{"kind":"Pod","name":"archive-0"}}}
    creationTimestamp: "2026-12-26T12:47:29Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: archive-0
    namespace: studio
    resourceVersion: "932"
    uid: 18c5380e-62b2-4457-a63b-967695989c6b
  spec:
    addresses:
    - 10.6.0.200
    interface: eth0
    reclaimPolicy: Retain
    subnet: studio-floor
    target:
      kind: Pod
      name: archive-0
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:37Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.6.0.200
    mac: 0a:58:0a:06:00:c8
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: studio.archive-0
    uid: 3f8467ae-1392-40a0-bd2d-54fb284e5f83
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:30Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: edit-0-hgmk6suuzd
    namespace: studio
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: edit-0
      uid: 9a72265f-94d4-408a-878d-e4e1af7d6b46
    resourceVersion: "970"
    uid: c592abfe-eead-4e44-a7d7-a46271c30404
  spec:
    addresses:
    - 10.6.0.3
    interface: eth0
    mac: 0a:58:0a:06:00:03
    node: n1
    reclaimPolicy: Delete
    subnet: studio-floor
    target:
      kind: Pod
      name: edit-0
      uid: 9a72265f-94d4-408a-878d-e4e1af7d6b46
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:40Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:40Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:40Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:40Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.6.0.3
    mac: 0a:58:0a:06:00:03
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: studio.edit-0-hgmk6suuzd
    uid: 9a72265f-94d4-408a-878d-e4e1af7d6b46
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:30Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: edit-1-sh4g2zcpdz
    namespace: studio
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: edit-1
      uid: 63744b2b-7249-4965-83ad-0decc5c67a1e
    resourceVersion: "936"
    uid: 702f7b60-1dd4-4c9d-accb-67107b6bb499
  spec:
    addresses:
    - 10.6.0.4
    interface: eth0
    mac: 0a:58:0a:06:00:04
    node: n2
    reclaimPolicy: Delete
    subnet: studio-floor
    target:
      kind: Pod
      name: edit-1
      uid: 63744b2b-7249-4965-83ad-0decc5c67a1e
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:37Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:37Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:37Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:37Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.6.0.4
    mac: 0a:58:0a:06:00:04
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: studio.edit-1-sh4g2zcpdz
    uid: 63744b2b-7249-4965-83ad-0decc5c67a1e
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:29Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: render-0-c7abhauydf
    namespace: studio
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: render-0
      uid: b00d5308-be80-4b3d-987a-c4c7fd578f31
    resourceVersion: "967"
    uid: b544c388-9b20-46c1-88b3-437a58dcfcdd
  spec:
    addresses:
    - 10.6.0.2
    interface: eth0
    mac: 0a:58:0a:06:00:02
    node: n1
    reclaimPolicy: Delete
    subnet: studio-floor
    target:
      kind: Pod
      name: render-0
      uid: b00d5308-be80-4b3d-987a-c4c7fd578f31
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:39Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.6.0.2
    mac: 0a:58:0a:06:00:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: studio.render-0-c7abhauydf
    uid: b00d5308-be80-4b3d-987a-c4c7fd578f31
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:26Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: gateway-lab-edge-cdaen57deu
    namespace: subnetes-system
    ownerReferences:
    - apiVersion: subnetes.io/v1alpha1
      kind: Gateway
      name: lab-edge
      uid: ddb4a62a-626b-4457-9f6e-b73e35035ba5
    resourceVersion: "674"
    uid: a35df611-06c6-4aec-958e-27dae40cc321
  spec:
    addresses:
    - 192.0.2.102
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-100
    target:
      kind: Gateway
      name: lab-edge
      uid: ddb4a62a-626b-4457-9f6e-b73e35035ba5
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: In use by gateways.subnetes.io lab-edge.
      observedGeneration: 1
      reason: Reserved
      status: "True"
      type: Ready
    ipv4: 192.0.2.102
    mac: 0a:58:c0:00:02:66
    mtu: 1442
    observedGeneration: 1
    port: gateway/lab-edge/external
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:25Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: gateway-lab-edge-d4yqodmtno
    namespace: subnetes-system
    ownerReferences:
    - apiVersion: subnetes.io/v1alpha1
      kind: Gateway
      name: lab-edge
      uid: ddb4a62a-626b-4457-9f6e-b73e35035ba5
    resourceVersion: "655"
    uid: 663adc31-c2f5-4c5c-b91f-94081200c03c
  spec:
    addresses:
    - 2001:db8:2::100
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-100
    target:
      kind: Gateway
      name: lab-edge
      uid: ddb4a62a-626b-4457-9f6e-b73e35035ba5
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: In use by gateways.subnetes.io lab-edge.
      observedGeneration: 1
      reason: Reserved
      status: "True"
      type: Ready
    ipv6: 2001:db8:2::100
    mac: 0a:59:28:82:2a:aa
    mtu: 1442
    observedGeneration: 1
    port: gateway/lab-edge/external
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:26Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: gateway-lab-edge-eivtscdnme
    namespace: subnetes-system
    ownerReferences:
    - apiVersion: subnetes.io/v1alpha1
      kind: Gateway
      name: lab-edge
      uid: ddb4a62a-626b-4457-9f6e-b73e35035ba5
    resourceVersion: "666"
    uid: 041c9950-8caa-4155-a306-954f2ec3b308
  spec:
    addresses:
    - 192.0.2.101
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-100
    target:
      kind: Gateway
      name: lab-edge
      uid: ddb4a62a-626b-4457-9f6e-b73e35035ba5
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: In use by gateways.subnetes.io lab-edge.
      observedGeneration: 1
      reason: Reserved
      status: "True"
      type: Ready
    ipv4: 192.0.2.101
    mac: 0a:58:c0:00:02:65
    mtu: 1442
    observedGeneration: 1
    port: gateway/lab-edge/external
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:25Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: gateway-lab-edge-pxta2leb6a
    namespace: subnetes-system
    ownerReferences:
    - apiVersion: subnetes.io/v1alpha1
      kind: Gateway
      name: lab-edge
      uid: ddb4a62a-626b-4457-9f6e-b73e35035ba5
    resourceVersion: "653"
    uid: 46acbe2a-1eec-4159-b2c0-40095f4c8951
  spec:
    addresses:
    - 192.0.2.100
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-100
    target:
      kind: Gateway
      name: lab-edge
      uid: ddb4a62a-626b-4457-9f6e-b73e35035ba5
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: In use by gateways.subnetes.io lab-edge.
      observedGeneration: 1
      reason: Reserved
      status: "True"
      type: Ready
    ipv4: 192.0.2.100
    mac: 0a:58:c0:00:02:64
    mtu: 1442
    observedGeneration: 1
    port: gateway/lab-edge/external
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:41Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: gateway-store-edge-6mnf4vap5u
    namespace: subnetes-system
    ownerReferences:
    - apiVersion: subnetes.io/v1alpha1
      kind: Gateway
      name: store-edge
      uid: a4c5209c-2004-430f-a458-0b8f8e59117c
    resourceVersion: "1011"
    uid: 58b154a4-620b-4fb4-8a6e-35deaaa3628f
  spec:
    addresses:
    - 198.18.0.10
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-200
    target:
      kind: Gateway
      name: store-edge
      uid: a4c5209c-2004-430f-a458-0b8f8e59117c
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: In use by gateways.subnetes.io store-edge.
      observedGeneration: 1
      reason: Reserved
      status: "True"
      type: Ready
    ipv4: 198.18.0.10
    mac: 0a:58:c6:12:00:0a
    mtu: 1442
    observedGeneration: 1
    port: gateway/store-edge/external
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-26T12:47:41Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: gateway-store-edge-zdya2o4xsp
    namespace: subnetes-system
    ownerReferences:
    - apiVersion: subnetes.io/v1alpha1
      kind: Gateway
      name: store-edge
      uid: a4c5209c-2004-430f-a458-0b8f8e59117c
    resourceVersion: "1012"
    uid: c8bdab7f-aa4e-4e73-b420-6a608151e579
  spec:
    addresses:
    - 2001:db8:18::10
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-200
    target:
      kind: Gateway
      name: store-edge
      uid: a4c5209c-2004-430f-a458-0b8f8e59117c
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: In use by gateways.subnetes.io store-edge.
      observedGeneration: 1
      reason: Reserved
      status: "True"
      type: Ready
    ipv6: 2001:db8:18::10
    mac: 0a:59:56:f7:e2:22
    mtu: 1442
    observedGeneration: 1
    port: gateway/store-edge/external
- apiVersion: subnetes.io/v1alpha1
  kind: LoadBalancerIPPool
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"LoadBalancerIPPool","metadata":{"annotations":{},"name":"store-services"},"spec":{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"store"}},"subnet":"campus-200"}}
    creationTimestamp: "2026-12-26T12:47:41Z"
    generation: 1
    name: store-services
    resourceVersion: "1041"
    uid: cb505afe-ce21-4136-ae72-fe475533465e
  spec:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: store
    subnet: campus-200
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    ipv4:
      available: "250"
      lastAllocated: 198.18.0.2
      total: "253"
      used: "3"
    ipv6:
      available: "18446744073709551483"
      lastAllocated: 2001:db8:18::2
      total: "18446744073709551486"
      used: "3"
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: MirrorSession
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"MirrorSession","metadata":{"annotations":{},"name":"look","namespace":"clinic"},"spec":{"expiresAfterSeconds":600,"podSelector":{"matchLabels":{"app":"web"}},"sink":{"nodeInterface":{"name":"mirror0"}}}}
    creationTimestamp: "2026-12-26T12:47:30Z"
    generation: 1
    name: look
    namespace: clinic
    resourceVersion: "2140"
    uid: f1756396-0f36-45e6-83bb-0f6bd064d90a
  spec:
    direction: Both
    expiresAfterSeconds: 600
    podSelector:
      matchLabels:
        app: web
    sink:
      nodeInterface:
        name: mirror0
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:30Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:50:14Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:50:14Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:50:16Z"
      message: ""
      observedGeneration: 1
      reason: Mirroring
      status: "True"
      type: Ready
    expiresAt: "2026-12-26T12:57:30Z"
    mechanism: OpenVSwitch
    nodeCount: 1
    nodes:
    - n1
    observedGeneration: 1
    pods: 1
    sink: mirror0 on the nodes
    startedAt: "2026-12-26T12:47:30Z"
- apiVersion: subnetes.io/v1alpha1
  kind: NetworkAttachment
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"NetworkAttachment","metadata":{"annotations":{},"name":"storage","namespace":"depot"},"spec":{"interface":"net1","podSelector":{"matchLabels":{"app":"db"}},"subnet":"disks-storage"}}
    creationTimestamp: "2026-12-26T12:47:46Z"
    generation: 1
    name: storage
    namespace: depot
    resourceVersion: "1155"
    uid: 1be085bb-6663-483b-a3fd-a3bdcc735277
  spec:
    interface: net1
    podSelector:
      matchLabels:
        app: db
    priority: 500
    provision: WithPod
    subnet: disks-storage
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:46Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:46Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:46Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:46Z"
      message: ""
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Ready
    observedGeneration: 1
    pods:
      attached: 1
      pending: 0
      shadowed: 0
- apiVersion: subnetes.io/v1alpha1
  kind: NetworkConfig
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"NetworkConfig","metadata":{"name":"default","annotations":{}},"spec":{"podCidrs":["10.244.0.0/16","fd00:10:244::/64"],"serviceCidrs":["10.96.0.0/16","fd00:10:96::/112"]}}
    creationTimestamp: "2026-12-26T12:47:09Z"
    generation: 2
    name: default
    resourceVersion: "2138"
    uid: 0ff36e11-c408-41f3-b811-2e45cbaac117
  spec:
    bfd:
      minRxMilliseconds: 300
      minTxMilliseconds: 300
      multiplier: 3
    dns:
      retentionSeconds: 3600
      service:
        name: kube-dns
        namespace: kube-system
    encapsulation: Geneve
    joinCidrs:
    - 100.64.0.0/16
    - fd00:100:64::/112
    mirroring:
      nodeInterfaces: Allowed
    podCidrs:
    - 10.244.0.0/16
    - fd00:10:244::/64
    quarantineSeconds: 30
    serviceCidrs:
    - 10.96.0.0/16
    - fd00:10:96::/112
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 2
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 2
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 2
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 2
      reason: Ready
      status: "True"
      type: Ready
    databaseSchema: 7.11.0
    defaultsCreated: true
    observedGeneration: 2
- apiVersion: subnetes.io/v1alpha1
  kind: NodeNames
  metadata:
    creationTimestamp: "2026-12-26T12:48:05Z"
    generation: 4
    name: n1
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n1
      uid: 2a354a3b-b916-49aa-aac0-ee078840e634
    resourceVersion: "1942"
    uid: fc197dea-07fe-4b3b-aefc-3492a11a856b
  spec:
    expired: {}
    names:
      '*.agency.example':
      - 198.51.100.1
      - 2001:db8:51::1
  status:
    conditions: []
    observedGeneration: 4
    revision: 68
- apiVersion: subnetes.io/v1alpha1
  kind: NodeNames
  metadata:
    creationTimestamp: "2026-12-26T12:48:01Z"
    generation: 2
    name: n2
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n2
      uid: 935e4468-2726-4d63-a8bd-5da3ca5b5357
    resourceVersion: "1437"
    uid: a737de29-4561-4184-840c-4b6f788151d7
  spec:
    expired: {}
    names:
      '*.agency.example': []
  status:
    conditions: []
    observedGeneration: 2
    revision: 55
- apiVersion: subnetes.io/v1alpha1
  kind: NodeNames
  metadata:
    creationTimestamp: "2026-12-26T12:47:51Z"
    generation: 2
    name: n3
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n3
      uid: 0d79f807-a2f1-46a0-bd79-d00e200b670b
    resourceVersion: "1290"
    uid: 742c030e-4d2c-4e56-b6e4-47d4d3b78018
  spec:
    expired: {}
    names:
      '*.agency.example': []
  status:
    conditions: []
    observedGeneration: 2
    revision: 51
- apiVersion: subnetes.io/v1alpha1
  kind: NodeNetwork
  metadata:
    creationTimestamp: "2026-12-26T12:47:12Z"
    generation: 1
    name: n1
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n1
      uid: 2a354a3b-b916-49aa-aac0-ee078840e634
    resourceVersion: "2139"
    uid: 2df5b668-5b62-435a-9c2a-58e8026d2d2e
  spec: {}
  status:
    attachments:
    - addresses:
      - 100.64.0.3
      - fd00:100:64::3
      gateways:
      - 100.64.0.1
      - fd00:100:64::1
      interface: ovn0
      mac: 0a:58:64:40:00:03
      vpc: default
    - addresses:
      - 100.65.0.4
      - fd00:100:65::4
      gateways:
      - 100.65.0.1
      - fd00:100:65::1
      interface: ovn1
      mac: 0a:58:64:41:00:04
      vpc: shop
    - addresses:
      - 100.66.0.4
      - fd00:100:66::4
      gateways:
      - 100.66.0.1
      - fd00:100:66::1
      interface: ovn2
      mac: 0a:58:64:42:00:04
      vpc: office
    bridges:
    - br-campus
    - br-int
    - br-phy
    chassis: n1
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:16Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    datapath: Userspace
    flowExports:
    - name: audit
      state: Ready
    hostNetworks:
    - cidr: 172.30.0.1/32
      use: APIServer
    - cidr: 172.30.0.1/32
      use: Database
    - cidr: 172.30.0.254/32
      interface: br-phy
      use: NextHop
    - cidr: fd30::254/128
      interface: br-phy
      use: NextHop
    - cidr: 172.30.0.0/24
      interface: br-phy
      use: Connected
    - cidr: fd30::/64
      interface: br-phy
      use: Connected
    mirrors:
    - session: clinic/look
      state: Ready
    observedGeneration: 1
    ports: 32
    providerNetworks:
    - bridge: br-campus
      interface: eth1
      name: campus
      state: Ready
    tunnel:
      address: 172.30.0.11
      encapsulation: Geneve
      mtu: 1442
    versions:
      agent: 0.1.0
      kernel: 7.3.0-fc-v793
      openvswitch: 3.5.0
      ovn: 25.03.0
- apiVersion: subnetes.io/v1alpha1
  kind: NodeNetwork
  metadata:
    creationTimestamp: "2026-12-26T12:47:12Z"
    generation: 1
    name: n2
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n2
      uid: 935e4468-2726-4d63-a8bd-5da3ca5b5357
    resourceVersion: "1862"
    uid: 896a237a-a6c0-4b60-8a08-4af852afe8ae
  spec: {}
  status:
    attachments:
    - addresses:
      - 100.64.0.2
      - fd00:100:64::2
      gateways:
      - 100.64.0.1
      - fd00:100:64::1
      interface: ovn0
      mac: 0a:58:64:40:00:02
      vpc: default
    - addresses:
      - 100.65.0.3
      - fd00:100:65::3
      gateways:
      - 100.65.0.1
      - fd00:100:65::1
      interface: ovn1
      mac: 0a:58:64:41:00:03
      vpc: shop
    - addresses:
      - 100.66.0.2
      - fd00:100:66::2
      gateways:
      - 100.66.0.1
      - fd00:100:66::1
      interface: ovn2
      mac: 0a:58:64:42:00:02
      vpc: office
    bridges:
    - br-campus
    - br-int
    - br-phy
    chassis: n2
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:16Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    datapath: Userspace
    flowExports:
    - name: audit
      state: Ready
    hostNetworks:
    - cidr: 172.30.0.1/32
      use: APIServer
    - cidr: 172.30.0.1/32
      use: Database
    - cidr: 172.30.0.254/32
      interface: br-phy
      use: NextHop
    - cidr: fd30::254/128
      interface: br-phy
      use: NextHop
    - cidr: 172.30.0.0/24
      interface: br-phy
      use: Connected
    - cidr: fd30::/64
      interface: br-phy
      use: Connected
    observedGeneration: 1
    ports: 23
    providerNetworks:
    - bridge: br-campus
      interface: eth1
      name: campus
      state: Ready
    tunnel:
      address: 172.30.0.12
      encapsulation: Geneve
      mtu: 1442
    versions:
      agent: 0.1.0
      kernel: 7.3.0-fc-v793
      openvswitch: 3.5.0
      ovn: 25.03.0
- apiVersion: subnetes.io/v1alpha1
  kind: NodeNetwork
  metadata:
    creationTimestamp: "2026-12-26T12:47:12Z"
    generation: 1
    name: n3
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n3
      uid: 0d79f807-a2f1-46a0-bd79-d00e200b670b
    resourceVersion: "1912"
    uid: 7e090574-4387-4823-aa51-a0e59a2bd144
  spec: {}
  status:
    attachments:
    - addresses:
      - 100.64.0.4
      - fd00:100:64::4
      gateways:
      - 100.64.0.1
      - fd00:100:64::1
      interface: ovn0
      mac: 0a:58:64:40:00:04
      vpc: default
    - addresses:
      - 100.65.0.2
      - fd00:100:65::2
      gateways:
      - 100.65.0.1
      - fd00:100:65::1
      interface: ovn1
      mac: 0a:58:64:41:00:02
      vpc: shop
    - addresses:
      - 100.66.0.3
      - fd00:100:66::3
      gateways:
      - 100.66.0.1
      - fd00:100:66::1
      interface: ovn2
      mac: 0a:58:64:42:00:03
      vpc: office
    bridges:
    - br-campus
    - br-int
    - br-phy
    chassis: n3
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:15Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    datapath: Userspace
    flowExports:
    - name: audit
      state: Ready
    hostNetworks:
    - cidr: 172.30.0.1/32
      use: APIServer
    - cidr: 172.30.0.1/32
      use: Database
    - cidr: 172.30.0.254/32
      interface: br-phy
      use: NextHop
    - cidr: fd30::254/128
      interface: br-phy
      use: NextHop
    - cidr: 172.30.0.0/24
      interface: br-phy
      use: Connected
    - cidr: fd30::/64
      interface: br-phy
      use: Connected
    observedGeneration: 1
    ports: 1
    providerNetworks:
    - bridge: br-campus
      interface: eth1
      name: campus
      state: Ready
    tunnel:
      address: 172.30.0.13
      encapsulation: Geneve
      mtu: 1442
    versions:
      agent: 0.1.0
      kernel: 7.3.0-fc-v793
      openvswitch: 3.5.0
      ovn: 25.03.0
- apiVersion: subnetes.io/v1alpha1
  kind: ProviderNetwork
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"ProviderNetwork","metadata":{"annotations":{},"name":"campus"},"spec":{"uplinks":[{"interface":"eth1"}]}}
    creationTimestamp: "2026-12-26T12:47:24Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: campus
    resourceVersion: "1567"
    uid: 117e0f64-2a09-4521-81d1-e3e4467a20b8
  spec:
    uplinks:
    - interface: eth1
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:48:13Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    failing: []
    nodes:
      ready: 3
      total: 3
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: QoSPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"QoSPolicy","metadata":{"annotations":{},"name":"render","namespace":"studio"},"spec":{"egress":{"dscp":8,"rate":"10M"},"ingress":{"rate":"20M"},"podSelector":{"matchLabels":{"app":"render"}},"rules":[{"cidrs":["10.6.0.200/32"],"direction":"Egress","name":"archive","unlimited":true}]}}
    creationTimestamp: "2026-12-26T12:47:28Z"
    generation: 1
    name: render
    namespace: studio
    resourceVersion: "2113"
    uid: 72bc2164-bd80-4185-ac12-a8d53a36dcf5
  spec:
    egress:
      dscp: 8
      rate: 10M
    ingress:
      rate: 20M
    podSelector:
      matchLabels:
        app: render
    priority: 500
    rules:
    - cidrs:
      - 10.6.0.200/32
      direction: Egress
      name: archive
      unlimited: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Ready
    observedGeneration: 1
    pods:
      selected: 2
      shadowed: 0
- apiVersion: subnetes.io/v1alpha1
  kind: SecurityGroup
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"SecurityGroup","metadata":{"annotations":{},"name":"wages","namespace":"payroll"},"spec":{"ingress":[{"name":"front","peers":[{"group":"front","namespace":"portal"}],"ports":[{"port":8080,"protocol":"TCP"}]},{"name":"ping","ports":[{"protocol":"ICMP"}]}],"podSelector":{"matchLabels":{"app":"wages"}}}}
    creationTimestamp: "2026-12-26T12:47:48Z"
    generation: 1
    name: wages
    namespace: payroll
    resourceVersion: "1208"
    uid: ef4118da-9a45-47f7-b99e-082358afb268
  spec:
    ingress:
    - name: front
      peers:
      - group: front
        namespace: portal
      ports:
      - port: 8080
        protocol: TCP
    - name: ping
      ports:
      - protocol: ICMP
    podSelector:
      matchLabels:
        app: wages
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:48Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:48Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:48Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:48Z"
      message: ""
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Ready
    members: 1
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: SecurityGroup
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"SecurityGroup","metadata":{"annotations":{},"name":"front","namespace":"portal"},"spec":{"ingress":[{"name":"everybody"}],"podSelector":{"matchLabels":{"role":"front"}}}}
    creationTimestamp: "2026-12-26T12:47:48Z"
    generation: 1
    name: front
    namespace: portal
    resourceVersion: "1960"
    uid: 13ee51c0-860e-4da7-aea9-a445c3f1ada7
  spec:
    ingress:
    - name: everybody
    podSelector:
      matchLabels:
        role: front
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:48Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:48Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:48Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:48Z"
      message: ""
      observedGeneration: 1
      reason: InForce
      status: "True"
      type: Ready
    members: 2
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"bakery-floor"},"spec":{"cidrs":["10.13.0.0/24","fd00:10:13::/64"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"bakery"}},"vpc":"bakery"}}
    creationTimestamp: "2026-12-26T12:47:42Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: bakery-floor
    resourceVersion: "1121"
    uid: 10929eda-2fc5-4dee-822d-f104f6afd52a
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.13.0.0/24
    - fd00:10:13::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: bakery
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: bakery
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:44Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.13.0.1
    - fd00:10:13::1
    ipv4:
      available: "252"
      lastAllocated: 10.13.0.2
      total: "253"
      used: "1"
    ipv6:
      available: "18446744073709551485"
      lastAllocated: fd00:10:13::2
      total: "18446744073709551486"
      used: "1"
    logicalSwitch: subnet/bakery-floor
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"blue-web"},"spec":{"cidrs":["10.1.0.0/24"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"blue"}},"vpc":"blue"}}
    creationTimestamp: "2026-12-26T12:47:18Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: blue-web
    resourceVersion: "524"
    uid: b53fa1f7-36da-48c6-add8-274f62d25fc2
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.1.0.0/24
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: blue
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: blue
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:18Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:18Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:18Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:19Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.1.0.1
    ipv4:
      available: "249"
      lastAllocated: 10.1.0.5
      total: "253"
      used: "4"
    logicalSwitch: subnet/blue-web
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"campus-100"},"spec":{"cidrs":["192.0.2.0/24","2001:db8:2::/64"],"excludes":["192.0.2.2-192.0.2.99"],"gateways":["192.0.2.1","2001:db8:2::1"],"physical":{"providerNetwork":"campus","vlan":100},"type":"External"}}
    creationTimestamp: "2026-12-26T12:47:24Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: campus-100
    resourceVersion: "735"
    uid: 87d17f1f-4f6b-4c04-80b1-d957bec0fabf
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 192.0.2.0/24
    - 2001:db8:2::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    excludes:
    - 192.0.2.2-192.0.2.99
    gateways:
    - 192.0.2.1
    - 2001:db8:2::1
    isolation:
      mode: Open
    physical:
      providerNetwork: campus
      vlan: 100
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: External
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:28Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways:
    - 192.0.2.1
    - 2001:db8:2::1
    ipv4:
      available: "152"
      total: "155"
      used: "3"
    ipv6:
      available: "18446744073709551485"
      total: "18446744073709551486"
      used: "1"
    logicalSwitch: subnet/campus-100
    mtu: 1442
    namespaces:
      serving: 0
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"campus-200"},"spec":{"allowedNamespaces":{"from":"Selector","selector":{"matchLabels":{"kubernetes.io/metadata.name":"store"}}},"cidrs":["198.18.0.0/24","2001:db8:18::/64"],"gateways":["198.18.0.1","2001:db8:18::1"],"limits":{"addressesPerNamespace":3},"physical":{"providerNetwork":"campus","vlan":200},"type":"External"}}
    creationTimestamp: "2026-12-26T12:47:40Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: campus-200
    resourceVersion: "1056"
    uid: 4561e767-18da-4467-9f15-373feaaafdb3
  spec:
    allowedNamespaces:
      from: Selector
      selector:
        matchLabels:
          kubernetes.io/metadata.name: store
    cidrs:
    - 198.18.0.0/24
    - 2001:db8:18::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    gateways:
    - 198.18.0.1
    - 2001:db8:18::1
    isolation:
      mode: Open
    limits:
      addressesPerNamespace: 3
    physical:
      providerNetwork: campus
      vlan: 200
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: External
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:40Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:40Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:40Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways:
    - 198.18.0.1
    - 2001:db8:18::1
    ipv4:
      available: "250"
      lastAllocated: 198.18.0.2
      total: "253"
      used: "3"
    ipv6:
      available: "18446744073709551483"
      lastAllocated: 2001:db8:18::2
      total: "18446744073709551486"
      used: "3"
    logicalSwitch: subnet/campus-200
    mtu: 1442
    namespaces:
      serving: 0
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    creationTimestamp: "2026-12-26T12:47:12Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: default
    resourceVersion: "1916"
    uid: a3bd7ba4-6d5a-4060-8ba2-abc2e29c852d
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.244.0.0/16
    - fd00:10:244::/64
    default: true
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: default
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:13Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: Distributed
    gateways:
    - 10.244.0.1
    - fd00:10:244::1
    ipv4:
      available: "65512"
      lastAllocated: 10.244.0.26
      total: "65533"
      used: "21"
    ipv6:
      available: "18446744073709551465"
      lastAllocated: fd00:10:244::1a
      total: "18446744073709551486"
      used: "21"
    logicalSwitch: subnet/default
    mtu: 1442
    namespaces:
      serving: 14
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"depot-web"},"spec":{"cidrs":["10.13.0.0/24","fd00:10:13::/64"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"depot"}},"vpc":"depot"}}
    creationTimestamp: "2026-12-26T12:47:45Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: depot-web
    resourceVersion: "1272"
    uid: 2fd31a07-cff5-430f-b866-30648a971132
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.13.0.0/24
    - fd00:10:13::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: depot
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: depot
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:45Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:45Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:45Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:46Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.13.0.1
    - fd00:10:13::1
    ipv4:
      available: "251"
      lastAllocated: 10.13.0.4
      total: "253"
      used: "2"
    ipv6:
      available: "18446744073709551484"
      lastAllocated: fd00:10:13::4
      total: "18446744073709551486"
      used: "2"
    logicalSwitch: subnet/depot-web
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"disks-storage"},"spec":{"allowedNamespaces":{"from":"All"},"cidrs":["10.13.0.0/24","fd00:10:13::/64"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"disks"}},"vpc":"disks"}}
    creationTimestamp: "2026-12-26T12:47:46Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: disks-storage
    resourceVersion: "1271"
    uid: ed45c40e-af7b-47d9-a97c-046d2a6fc102
  spec:
    allowedNamespaces:
      from: All
    cidrs:
    - 10.13.0.0/24
    - fd00:10:13::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: disks
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: disks
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:46Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:46Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:46Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:47Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.13.0.1
    - fd00:10:13::1
    ipv4:
      available: "251"
      lastAllocated: 10.13.0.3
      total: "253"
      used: "2"
    ipv6:
      available: "18446744073709551484"
      lastAllocated: fd00:10:13::3
      total: "18446744073709551486"
      used: "2"
    logicalSwitch: subnet/disks-storage
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"lab-benches"},"spec":{"cidrs":["10.5.0.0/24","fd00:10:5::/64"],"egress":{"gateways":["lab-edge"],"mode":"Centralized"},"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"lab"}},"vpc":"lab"}}
    creationTimestamp: "2026-12-26T12:47:25Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: lab-benches
    resourceVersion: "2081"
    uid: 63e9b6b8-99a8-4f83-b07d-d37b3e1f2b4e
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.5.0.0/24
    - fd00:10:5::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      gateways:
      - lab-edge
      mode: Centralized
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: lab
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: lab
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:27Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:49:57Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways:
      - lab-edge
      mode: Centralized
    gateways:
    - 10.5.0.1
    - fd00:10:5::1
    ipv4:
      available: "250"
      lastAllocated: 10.5.0.4
      total: "253"
      used: "3"
    ipv6:
      available: "18446744073709551483"
      lastAllocated: fd00:10:5::4
      total: "18446744073709551486"
      used: "3"
    logicalSwitch: subnet/lab-benches
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"lab-mail"},"spec":{"cidrs":["10.5.1.0/24"],"egress":{"gateways":["lab-edge"],"mode":"Centralized","snatAddresses":["192.0.2.101"]},"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"lab"}},"podSelector":{"matchLabels":{"app":"mail"}},"vpc":"lab"}}
    creationTimestamp: "2026-12-26T12:47:25Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: lab-mail
    resourceVersion: "2078"
    uid: 1cb65a08-161e-4f76-a68f-bc7b1d2e6bb9
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.5.1.0/24
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      gateways:
      - lab-edge
      mode: Centralized
      snat: Enabled
      snatAddresses:
      - 192.0.2.101
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: lab
    podSelector:
      matchLabels:
        app: mail
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: lab
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:49:57Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways:
      - lab-edge
      mode: Centralized
    gateways:
    - 10.5.1.1
    ipv4:
      available: "252"
      lastAllocated: 10.5.1.2
      total: "253"
      used: "1"
    logicalSwitch: subnet/lab-mail
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"ledger-members"},"spec":{"cidrs":["10.3.0.0/24","fd00:10:3::/64"],"excludes":["10.3.0.2-10.3.0.9"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"ledger"}},"pools":[{"name":"readers","podSelector":{"matchLabels":{"app":"reader"}},"ranges":["10.3.0.200-10.3.0.209"]}],"vpc":"ledger"}}
    creationTimestamp: "2026-12-26T12:47:22Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: ledger-members
    resourceVersion: "632"
    uid: 93065186-898e-40a4-8402-7f7af259c563
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.3.0.0/24
    - fd00:10:3::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    excludes:
    - 10.3.0.2-10.3.0.9
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: ledger
    pools:
    - name: readers
      podSelector:
        matchLabels:
          app: reader
      ranges:
      - 10.3.0.200-10.3.0.209
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: ledger
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:23Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.3.0.1
    - fd00:10:3::1
    ipv4:
      available: "232"
      total: "235"
      used: "3"
    ipv6:
      available: "18446744073709551482"
      lastAllocated: fd00:10:3::4
      total: "18446744073709551486"
      used: "4"
    logicalSwitch: subnet/ledger-members
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
    pools:
    - ipv4:
        available: "9"
        lastAllocated: 10.3.0.200
        total: "10"
        used: "1"
      name: readers
    poolsUsed: readers 1/10
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"mill-floor"},"spec":{"cidrs":["10.12.0.0/24","fd00:10:12::/64"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"mill"}},"vpc":"mill"}}
    creationTimestamp: "2026-12-26T12:47:42Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: mill-floor
    resourceVersion: "1123"
    uid: 6d49fbca-c3af-4fa4-a0bc-df59fb1aed3d
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.12.0.0/24
    - fd00:10:12::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: mill
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: mill
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.12.0.1
    - fd00:10:12::1
    ipv4:
      available: "251"
      lastAllocated: 10.12.0.3
      total: "253"
      used: "2"
    ipv6:
      available: "18446744073709551484"
      lastAllocated: fd00:10:12::3
      total: "18446744073709551486"
      used: "2"
    logicalSwitch: subnet/mill-floor
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"mill-machines"},"spec":{"cidrs":["10.12.1.0/24"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"mill"}},"podSelector":{"matchLabels":{"kind":"machine"}},"vpc":"mill"}}
    creationTimestamp: "2026-12-26T12:47:42Z"
    generation: 1
    name: mill-machines
    resourceVersion: "1084"
    uid: 7c8908a0-b4ac-4929-bcba-d654f91f228e
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.12.1.0/24
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: mill
    podSelector:
      matchLabels:
        kind: machine
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: mill
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.12.1.1
    ipv4:
      available: "253"
      total: "253"
      used: "0"
    logicalSwitch: subnet/mill-machines
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"office-desks"},"spec":{"cidrs":["10.4.0.0/24","fd00:10:4::/64"],"egress":{"mode":"Distributed","snatExceptions":["172.20.0.0/16","fd20::/16"]},"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"office"}},"vpc":"office"}}
    creationTimestamp: "2026-12-26T12:47:23Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: office-desks
    resourceVersion: "648"
    uid: 593d8344-5b57-4d9e-a5c0-fe9b4ac5b363
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.4.0.0/24
    - fd00:10:4::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Distributed
      snat: Enabled
      snatExceptions:
      - 172.20.0.0/16
      - fd20::/16
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: office
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: office
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:24Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:24Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:24Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: Distributed
    gateways:
    - 10.4.0.1
    - fd00:10:4::1
    ipv4:
      available: "251"
      lastAllocated: 10.4.0.3
      total: "253"
      used: "2"
    ipv6:
      available: "18446744073709551484"
      lastAllocated: fd00:10:4::3
      total: "18446744073709551486"
      used: "2"
    logicalSwitch: subnet/office-desks
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"office-safe"},"spec":{"cidrs":["10.4.1.0/24","fd00:10:4:1::/64"],"egress":{"mode":"None"},"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"office"}},"podSelector":{"matchLabels":{"app":"safe"}},"vpc":"office"}}
    creationTimestamp: "2026-12-26T12:47:23Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: office-safe
    resourceVersion: "652"
    uid: 6b13dae3-9894-4c5d-8ac3-70ab15c1b486
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.4.1.0/24
    - fd00:10:4:1::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: None
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: office
    podSelector:
      matchLabels:
        app: safe
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: office
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:24Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:24Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:24Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.4.1.1
    - fd00:10:4:1::1
    ipv4:
      available: "252"
      lastAllocated: 10.4.1.2
      total: "253"
      used: "1"
    ipv6:
      available: "18446744073709551485"
      lastAllocated: fd00:10:4:1::2
      total: "18446744073709551486"
      used: "1"
    logicalSwitch: subnet/office-safe
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"name":"red-more","annotations":{}},"spec":{"vpc":"red","cidrs":["10.1.0.128/25"]}}
    creationTimestamp: "2026-12-26T12:50:17Z"
    generation: 1
    name: red-more
    resourceVersion: "2146"
    uid: 8d201a4e-10e0-475f-a360-cc9fbb133f01
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.1.0.128/25
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: red
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:50:17Z"
      message: 10.1.0.128/25 overlaps 10.1.0.0/24 of subnets.subnetes.io red-web,
        which was accepted first. Choose another range, or delete red-web.
      observedGeneration: 1
      reason: Overlap
      status: "False"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:50:17Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:50:17Z"
      message: Not written to the northbound database.
      observedGeneration: 1
      reason: Withheld
      status: "False"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:50:17Z"
      message: 10.1.0.128/25 overlaps 10.1.0.0/24 of subnets.subnetes.io red-web,
        which was accepted first. Choose another range, or delete red-web.
      observedGeneration: 1
      reason: Overlap
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-26T12:50:17Z"
      message: 10.1.0.128/25 overlaps 10.1.0.0/24 of subnets.subnetes.io red-web,
        which was accepted first. Choose another range, or delete red-web.
      observedGeneration: 1
      reason: Overlap
      status: "True"
      type: Stalled
    logicalSwitch: subnet/red-more
    namespaces:
      serving: 0
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"red-web"},"spec":{"cidrs":["10.1.0.0/24"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"red"}},"vpc":"red"}}
    creationTimestamp: "2026-12-26T12:47:18Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: red-web
    resourceVersion: "522"
    uid: 6649032b-29f8-418d-94f1-546a79853d60
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.1.0.0/24
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: red
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: red
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:18Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:18Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:18Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:19Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.1.0.1
    ipv4:
      available: "250"
      lastAllocated: 10.1.0.4
      total: "253"
      used: "3"
    logicalSwitch: subnet/red-web
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"shop-batch"},"spec":{"cidrs":["10.2.2.0/24","fd00:10:2:2::/64"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"shop"}},"podSelector":{"matchLabels":{"app":"batch"}},"vpc":"shop"}}
    creationTimestamp: "2026-12-26T12:47:21Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: shop-batch
    resourceVersion: "577"
    uid: 760176b3-bda6-476a-ba2a-60a6935845f3
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.2.2.0/24
    - fd00:10:2:2::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: shop
    podSelector:
      matchLabels:
        app: batch
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: shop
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: Distributed
    gateways:
    - 10.2.2.1
    - fd00:10:2:2::1
    ipv4:
      available: "252"
      lastAllocated: 10.2.2.2
      total: "253"
      used: "1"
    ipv6:
      available: "18446744073709551485"
      lastAllocated: fd00:10:2:2::2
      total: "18446744073709551486"
      used: "1"
    logicalSwitch: subnet/shop-batch
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"shop-db"},"spec":{"cidrs":["10.2.1.0/24","fd00:10:2:1::/64"],"isolation":{"allowFrom":[{"subnet":"shop-web"}],"mode":"Private"},"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"shop"}},"podSelector":{"matchLabels":{"app":"db"}},"vpc":"shop"}}
    creationTimestamp: "2026-12-26T12:47:21Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: shop-db
    resourceVersion: "580"
    uid: 0bc7d67e-ee21-4c82-9d27-b78ebd079261
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.2.1.0/24
    - fd00:10:2:1::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      allowFrom:
      - subnet: shop-web
      mode: Private
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: shop
    podSelector:
      matchLabels:
        app: db
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: shop
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: Distributed
    gateways:
    - 10.2.1.1
    - fd00:10:2:1::1
    ipv4:
      available: "251"
      lastAllocated: 10.2.1.3
      total: "253"
      used: "2"
    ipv6:
      available: "18446744073709551484"
      lastAllocated: fd00:10:2:1::3
      total: "18446744073709551486"
      used: "2"
    logicalSwitch: subnet/shop-db
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"shop-web"},"spec":{"cidrs":["10.2.0.0/24","fd00:10:2::/64"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"shop"}},"vpc":"shop"}}
    creationTimestamp: "2026-12-26T12:47:20Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: shop-web
    resourceVersion: "581"
    uid: cae41de8-164c-4eb2-b137-ebf25a5391f4
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.2.0.0/24
    - fd00:10:2::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: shop
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: shop
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:20Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:20Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:20Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: Distributed
    gateways:
    - 10.2.0.1
    - fd00:10:2::1
    ipv4:
      available: "251"
      lastAllocated: 10.2.0.3
      total: "253"
      used: "2"
    ipv6:
      available: "18446744073709551484"
      lastAllocated: fd00:10:2::3
      total: "18446744073709551486"
      used: "2"
    logicalSwitch: subnet/shop-web
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"store-floor"},"spec":{"cidrs":["10.11.0.0/24","fd00:10:11::/64"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"store"}},"vpc":"store"}}
    creationTimestamp: "2026-12-26T12:47:41Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: store-floor
    resourceVersion: "1390"
    uid: 13acf140-1d8d-4754-bc67-c5cc243ea187
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.11.0.0/24
    - fd00:10:11::/64
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: store
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: store
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:41Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:57Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.11.0.1
    - fd00:10:11::1
    ipv4:
      available: "251"
      lastAllocated: 10.11.0.3
      total: "253"
      used: "2"
    ipv6:
      available: "18446744073709551484"
      lastAllocated: fd00:10:11::3
      total: "18446744073709551486"
      used: "2"
    logicalSwitch: subnet/store-floor
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"studio-floor"},"spec":{"cidrs":["10.6.0.0/24"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"studio"}},"qos":{"egress":{"rate":"30M"},"ingress":{"rate":"30M"}},"vpc":"studio"}}
    creationTimestamp: "2026-12-26T12:47:29Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: studio-floor
    resourceVersion: "888"
    uid: b12c4b13-63ab-493b-aeda-14d07cdb4535
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.6.0.0/24
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    isolation:
      mode: Open
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: studio
    priority: 500
    qos:
      egress:
        rate: 30M
      ingress:
        rate: 30M
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: studio
  status:
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:30Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.6.0.1
    ipv4:
      available: "249"
      lastAllocated: 10.6.0.4
      total: "253"
      used: "4"
    logicalSwitch: subnet/studio-floor
    mtu: 1442
    namespaces:
      serving: 1
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: VpcPeering
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"VpcPeering","metadata":{"annotations":{},"name":"mill-bakery"},"spec":{"cidrs":["10.12.0.0/24","fd00:10:12::/64"],"peer":"bakery","vpc":"mill"}}
    creationTimestamp: "2026-12-26T12:47:43Z"
    generation: 1
    name: mill-bakery
    resourceVersion: "1094"
    uid: a7109db0-7d95-487c-94e4-763603d5f2d3
  spec:
    cidrs:
    - 10.12.0.0/24
    - fd00:10:12::/64
    peer: bakery
    vpc: mill
  status:
    cidrs:
    - 10.12.0.0/24
    - fd00:10:12::/64
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:44Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    observedGeneration: 1
    peerCidrs:
    - 10.13.0.0/24
    - fd00:10:13::/64
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"bakery"}}
    creationTimestamp: "2026-12-26T12:47:42Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: bakery
    resourceVersion: "1085"
    uid: 8450a6b8-01bf-4cbe-b876-61d1fe37237a
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:43Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    observedGeneration: 1
    router: vpc/bakery
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"blue"},"spec":{"clusterServices":[{"name":"kube-dns","namespace":"kube-system"},{"name":"kubernetes","namespace":"default"}]}}
    creationTimestamp: "2026-12-26T12:47:18Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: blue
    resourceVersion: "1252"
    uid: 1f5f45aa-fc74-451f-a1eb-7e296f3f4550
  spec:
    clusterServices:
    - name: kube-dns
      namespace: kube-system
    - name: kubernetes
      namespace: default
  status:
    attachedNodes: 0
    clusterServices:
    - kube-system/kube-dns
    - default/kubernetes
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:18Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:50Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:18Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:50Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    observedGeneration: 1
    router: vpc/blue
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    creationTimestamp: "2026-12-26T12:47:12Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: default
    resourceVersion: "1256"
    uid: 2734f1be-42d6-4e69-87a3-c425aac0d5a6
  spec:
    nodeAttachment:
      interface: ovn0
  status:
    attachedNodes: 3
    clusterServices:
    - kube-system/kube-dns
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:12Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:13Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    joinCidrs:
    - 100.64.0.0/16
    - fd00:100:64::/112
    observedGeneration: 1
    router: vpc/default
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"depot"},"spec":{}}
    creationTimestamp: "2026-12-26T12:47:44Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: depot
    resourceVersion: "1129"
    uid: ac422be2-39b9-44db-a5ff-39213cd014b7
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:45Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:45Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:45Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:46Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    observedGeneration: 1
    router: vpc/depot
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"disks"},"spec":{}}
    creationTimestamp: "2026-12-26T12:47:45Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: disks
    resourceVersion: "1143"
    uid: 633da1e5-3f60-4c95-80af-ec4aeaaa44c6
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:45Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:45Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:45Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:46Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    observedGeneration: 1
    router: vpc/disks
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"lab"}}
    creationTimestamp: "2026-12-26T12:47:24Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: lab
    resourceVersion: "660"
    uid: 33f306b6-78b4-4f7c-ba1c-dc78aec9fff9
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:25Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:26Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 1
    observedGeneration: 1
    router: vpc/lab
    subnets: 2
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"ledger"}}
    creationTimestamp: "2026-12-26T12:47:22Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: ledger
    resourceVersion: "598"
    uid: 62d2b4cc-04ec-49e9-a676-7f8dd60d64fb
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:22Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:23Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    observedGeneration: 1
    router: vpc/ledger
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"mill"}}
    creationTimestamp: "2026-12-26T12:47:41Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: mill
    resourceVersion: "1062"
    uid: 5a8a4a5b-433b-4186-81a6-0405e976af27
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:42Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    observedGeneration: 1
    router: vpc/mill
    subnets: 2
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"office"},"spec":{"nodeAttachment":{"cidrs":["100.66.0.0/16","fd00:100:66::/112"],"interface":"ovn2"}}}
    creationTimestamp: "2026-12-26T12:47:23Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: office
    resourceVersion: "630"
    uid: e67a2a2f-b4e7-4d83-9d1b-fba31f5f1dd2
  spec:
    nodeAttachment:
      cidrs:
      - 100.66.0.0/16
      - fd00:100:66::/112
      interface: ovn2
  status:
    attachedNodes: 3
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:23Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:23Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:23Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:24Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    joinCidrs:
    - 100.66.0.0/16
    - fd00:100:66::/112
    observedGeneration: 1
    router: vpc/office
    subnets: 2
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"red"},"spec":{"clusterServices":[{"name":"kube-dns","namespace":"kube-system"},{"name":"kubernetes","namespace":"default"}]}}
    creationTimestamp: "2026-12-26T12:47:18Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: red
    resourceVersion: "2147"
    uid: ecbefad5-3e75-4aef-8a1b-a0b3af98e417
  spec:
    clusterServices:
    - name: kube-dns
      namespace: kube-system
    - name: kubernetes
      namespace: default
  status:
    attachedNodes: 0
    clusterServices:
    - kube-system/kube-dns
    - default/kubernetes
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:18Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:50Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:18Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:50Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    observedGeneration: 1
    router: vpc/red
    subnets: 2
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"shop"},"spec":{"nodeAttachment":{"cidrs":["100.65.0.0/16","fd00:100:65::/112"],"interface":"ovn1"}}}
    creationTimestamp: "2026-12-26T12:47:20Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: shop
    resourceVersion: "549"
    uid: 2884f2e9-0ea2-4668-9151-2a61b3d740a5
  spec:
    nodeAttachment:
      cidrs:
      - 100.65.0.0/16
      - fd00:100:65::/112
      interface: ovn1
  status:
    attachedNodes: 3
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:21Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    joinCidrs:
    - 100.65.0.0/16
    - fd00:100:65::/112
    observedGeneration: 1
    router: vpc/shop
    subnets: 3
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"store"}}
    creationTimestamp: "2026-12-26T12:47:34Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: store
    resourceVersion: "1025"
    uid: 0c926c11-d8a3-44c6-a55c-89a943035cbe
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:34Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:34Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:34Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:35Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 1
    observedGeneration: 1
    router: vpc/store
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"studio"}}
    creationTimestamp: "2026-12-26T12:47:28Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: studio
    resourceVersion: "760"
    uid: fda55b05-dd6a-4967-b2f8-ee8b18f68b61
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T12:47:29Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-26T12:47:30Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    observedGeneration: 1
    router: vpc/studio
    subnets: 1
kind: List
metadata:
  resourceVersion: ""
