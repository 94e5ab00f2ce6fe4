apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-12-29T04:18:10Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: n1
      kubernetes.io/os: linux
      subnetes.io/bgp-speaker: "true"
    name: n1
    resourceVersion: "1288"
    uid: 7ff27d16-e7f4-45cb-9166-13b08d1f2bae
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
    - lastHeartbeatTime: "2026-12-29T04:18:25Z"
      lastTransitionTime: "2026-12-29T04:18:10Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-29T04:18:25Z"
      lastTransitionTime: "2026-12-29T04:18:10Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-29T04:18:25Z"
      lastTransitionTime: "2026-12-29T04:18:10Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-29T04:18:25Z"
      lastTransitionTime: "2026-12-29T04:18:25Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    features:
      supplementalGroupsPolicy: true
    images:
    - names:
      - docker.io/library/subnetes:0.2.0
      sizeBytes: 211200686
    - names:
      - registry.k8s.io/e2e-test-images/agnhost:2.63.0
      sizeBytes: 126638808
    - names:
      - docker.io/library/subnetes-demo-pause:1
      sizeBytes: 707272
    nodeInfo:
      architecture: amd64
      bootID: 15a5a8c4-2187-44cd-b201-ebf0e009b12c
      containerRuntimeVersion: containerd://2.1.9+unknown
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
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
    creationTimestamp: "2026-12-29T04:18:10Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: n2
      kubernetes.io/os: linux
      subnetes.io/bgp-speaker: "true"
    name: n2
    resourceVersion: "2163"
    uid: 0b828a98-07b6-4043-8f79-43c569cd60c6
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
    - lastHeartbeatTime: "2026-12-29T04:21:45Z"
      lastTransitionTime: "2026-12-29T04:18:10Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-29T04:21:45Z"
      lastTransitionTime: "2026-12-29T04:18:10Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-29T04:21:45Z"
      lastTransitionTime: "2026-12-29T04:18:10Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-29T04:21:45Z"
      lastTransitionTime: "2026-12-29T04:18:25Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    features:
      supplementalGroupsPolicy: true
    images:
    - names:
      - docker.io/library/subnetes:0.2.0
      sizeBytes: 211200686
    - names:
      - registry.k8s.io/e2e-test-images/agnhost:2.63.0
      sizeBytes: 126638808
    - names:
      - docker.io/library/subnetes-demo-pause:1
      sizeBytes: 707272
    nodeInfo:
      architecture: amd64
      bootID: 15a5a8c4-2187-44cd-b201-ebf0e009b12c
      containerRuntimeVersion: containerd://2.1.9+unknown
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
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
    creationTimestamp: "2026-12-29T04:18:10Z"
    labels:
      beta.kubernetes.io/arch: amd64
      beta.kubernetes.io/os: linux
      kubernetes.io/arch: amd64
      kubernetes.io/hostname: n3
      kubernetes.io/os: linux
      subnetes.io/bgp-speaker: "true"
    name: n3
    resourceVersion: "1286"
    uid: 072569cc-d1bb-4906-8a16-b58a767fb0f7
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
    - lastHeartbeatTime: "2026-12-29T04:18:25Z"
      lastTransitionTime: "2026-12-29T04:18:10Z"
      message: kubelet has sufficient memory available
      reason: KubeletHasSufficientMemory
      status: "False"
      type: MemoryPressure
    - lastHeartbeatTime: "2026-12-29T04:18:25Z"
      lastTransitionTime: "2026-12-29T04:18:10Z"
      message: kubelet has no disk pressure
      reason: KubeletHasNoDiskPressure
      status: "False"
      type: DiskPressure
    - lastHeartbeatTime: "2026-12-29T04:18:25Z"
      lastTransitionTime: "2026-12-29T04:18:10Z"
      message: kubelet has sufficient PID available
      reason: KubeletHasSufficientPID
      status: "False"
      type: PIDPressure
    - lastHeartbeatTime: "2026-12-29T04:18:25Z"
      lastTransitionTime: "2026-12-29T04:18:25Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    daemonEndpoints:
      kubeletEndpoint:
        Port: 10250
    features:
      supplementalGroupsPolicy: true
    images:
    - names:
      - docker.io/library/subnetes:0.2.0
      sizeBytes: 211200686
    - names:
      - registry.k8s.io/e2e-test-images/agnhost:2.63.0
      sizeBytes: 126638808
    - names:
      - docker.io/library/subnetes-demo-pause:1
      sizeBytes: 707272
    nodeInfo:
      architecture: amd64
      bootID: 15a5a8c4-2187-44cd-b201-ebf0e009b12c
      containerRuntimeVersion: containerd://2.1.9+unknown
      kernelVersion: 7.3.0-fc-v793
      kubeProxyVersion: ""
      kubeletVersion: v1.34.3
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
    creationTimestamp: "2026-12-29T04:19:10Z"
    labels:
      kubernetes.io/metadata.name: bakery
    name: bakery
    resourceVersion: "1115"
    uid: 565c27aa-75a2-48d0-a294-43f7293c5ae4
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
    creationTimestamp: "2026-12-29T04:18:57Z"
    labels:
      kubernetes.io/metadata.name: bank
    name: bank
    resourceVersion: "861"
    uid: 95a9694e-e8d6-4645-8f8e-ae7f0d496841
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
    creationTimestamp: "2026-12-29T04:18:41Z"
    labels:
      kubernetes.io/metadata.name: blue
    name: blue
    resourceVersion: "503"
    uid: 6671579e-c764-4c73-987f-64fc6e9b7a8f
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
    creationTimestamp: "2026-12-29T04:18:56Z"
    labels:
      kubernetes.io/metadata.name: cafe
    name: cafe
    resourceVersion: "832"
    uid: bbcd638f-7bf4-4522-b534-f7a2c36ebdff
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
    creationTimestamp: "2026-12-29T04:18:55Z"
    labels:
      kubernetes.io/metadata.name: clinic
    name: clinic
    resourceVersion: "806"
    uid: 1c347771-2433-40ff-a3d3-b598892a0543
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-29T04:18:00Z"
    labels:
      kubernetes.io/metadata.name: default
    name: default
    resourceVersion: "17"
    uid: 170af827-c704-46ee-9f1f-63373bdf0254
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
    creationTimestamp: "2026-12-29T04:19:11Z"
    labels:
      kubernetes.io/metadata.name: depot
    name: depot
    resourceVersion: "1158"
    uid: 4f0048d8-639a-4d41-87d1-e97e4e7056af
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
    creationTimestamp: "2026-12-29T04:19:12Z"
    labels:
      kubernetes.io/metadata.name: disks
    name: disks
    resourceVersion: "1164"
    uid: 83937072-562d-4315-a896-12fd6b8f0018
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
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"harbour"}}
    creationTimestamp: "2026-12-29T04:19:15Z"
    labels:
      kubernetes.io/metadata.name: harbour
    name: harbour
    resourceVersion: "1256"
    uid: 11c1cdf0-43a6-44ab-ac32-d2b1d13f97c2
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
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"kiosk"}}
    creationTimestamp: "2026-12-29T04:19:14Z"
    labels:
      kubernetes.io/metadata.name: kiosk
    name: kiosk
    resourceVersion: "1237"
    uid: 94bde254-a004-4169-89bf-ab16496d1e6d
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-29T04:18:00Z"
    labels:
      kubernetes.io/metadata.name: kube-node-lease
    name: kube-node-lease
    resourceVersion: "28"
    uid: 11037dff-9068-493d-a7e3-29404733a3ee
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-29T04:18:00Z"
    labels:
      kubernetes.io/metadata.name: kube-public
    name: kube-public
    resourceVersion: "6"
    uid: e6dfe183-0231-4639-9024-b184ec56fa1a
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-29T04:18:00Z"
    labels:
      kubernetes.io/metadata.name: kube-system
    name: kube-system
    resourceVersion: "4"
    uid: b26d2c98-bc93-4c36-a785-c5fa83373162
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
    creationTimestamp: "2026-12-29T04:18:48Z"
    labels:
      kubernetes.io/metadata.name: lab
    name: lab
    resourceVersion: "657"
    uid: f3aacc2b-feb0-42c2-9ed6-4928c96c9e7d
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
    creationTimestamp: "2026-12-29T04:18:46Z"
    labels:
      kubernetes.io/metadata.name: ledger
    name: ledger
    resourceVersion: "588"
    uid: 47077fa6-52f1-4dc7-9e9c-fe1a07819111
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
    creationTimestamp: "2026-12-29T04:18:58Z"
    labels:
      kubernetes.io/metadata.name: lobby
    name: lobby
    resourceVersion: "893"
    uid: f21a803b-c144-4c67-ac7f-b483747d48dc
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
    creationTimestamp: "2026-12-29T04:18:57Z"
    labels:
      kubernetes.io/metadata.name: metrics
    name: metrics
    resourceVersion: "889"
    uid: 828894a2-be94-4391-b875-cbcd6ee10d63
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
    creationTimestamp: "2026-12-29T04:19:09Z"
    labels:
      kubernetes.io/metadata.name: mill
    name: mill
    resourceVersion: "1096"
    uid: b840b1e5-ffdb-49b1-99eb-f514bf4bd018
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
    creationTimestamp: "2026-12-29T04:18:47Z"
    labels:
      kubernetes.io/metadata.name: office
    name: office
    resourceVersion: "627"
    uid: cb23ceb5-4a1b-4977-b092-1094b85602b7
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
    creationTimestamp: "2026-12-29T04:19:13Z"
    labels:
      kubernetes.io/metadata.name: payroll
    name: payroll
    resourceVersion: "1196"
    uid: 2ec146ad-6f03-4379-ac24-02593dad4392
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
    creationTimestamp: "2026-12-29T04:18:57Z"
    labels:
      kubernetes.io/metadata.name: plant
    name: plant
    resourceVersion: "886"
    uid: b1915353-0509-4b4a-a5ae-019509e23b6d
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
    creationTimestamp: "2026-12-29T04:19:13Z"
    labels:
      kubernetes.io/metadata.name: portal
    name: portal
    resourceVersion: "1201"
    uid: 5a5db725-1896-4cd1-b698-e64e5df547ac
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
    creationTimestamp: "2026-12-29T04:19:14Z"
    labels:
      kubernetes.io/metadata.name: press
    name: press
    resourceVersion: "1225"
    uid: 5d8e07cb-2ea2-4587-b45b-c118e4a9f491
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
    creationTimestamp: "2026-12-29T04:18:41Z"
    labels:
      kubernetes.io/metadata.name: red
    name: red
    resourceVersion: "495"
    uid: f0a78430-bc04-46b0-9d4f-da0e61786cb9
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
        {"apiVersion":"v1","kind":"Namespace","metadata":{"annotations":{},"name":"registry-office"}}
    creationTimestamp: "2026-12-29T04:19:17Z"
    labels:
      kubernetes.io/metadata.name: registry-office
    name: registry-office
    resourceVersion: "1300"
    uid: 7d0383d7-245b-4ebd-9984-191a02886b75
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
    creationTimestamp: "2026-12-29T04:18:43Z"
    labels:
      kubernetes.io/metadata.name: shop
    name: shop
    resourceVersion: "539"
    uid: b78f8d2c-10ad-4dcf-8c46-1004c79bcf68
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
    creationTimestamp: "2026-12-29T04:18:59Z"
    labels:
      kubernetes.io/metadata.name: store
    name: store
    resourceVersion: "918"
    uid: 6a04b4ec-4462-4825-ba39-45e39d4d15f9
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
    creationTimestamp: "2026-12-29T04:18:50Z"
    labels:
      kubernetes.io/metadata.name: studio
    name: studio
    resourceVersion: "705"
    uid: 209354b4-0477-4f66-810c-07b0e7ac4faa
  spec:
    finalizers:
    - kubernetes
  status:
    phase: Active
- apiVersion: v1
  kind: Namespace
  metadata:
    creationTimestamp: "2026-12-29T04:18:01Z"
    labels:
      app.kubernetes.io/part-of: subnetes
      kubernetes.io/metadata.name: subnetes-system
      pod-security.kubernetes.io/enforce: privileged
    name: subnetes-system
    resourceVersion: "307"
    uid: c820bcf9-d6bf-4c5e-9a22-139c5baa23cb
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
    creationTimestamp: "2026-12-29T04:19:11Z"
    generation: 1
    name: baker-0
    namespace: bakery
    resourceVersion: "1466"
    uid: 9b6b040a-1f21-44aa-b6a5-7c89ca65fe14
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
        name: kube-api-access-vcvns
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
    - name: kube-api-access-vcvns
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
      lastTransitionTime: "2026-12-29T04:19:27Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:11Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:27Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:27Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:11Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://c58a79bed94ce3284f9e7027a745a044ac62f21aced2dd9c6b79800ab38f00df
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:26Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-vcvns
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
    startTime: "2026-12-29T04:19:11Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"guest"},"name":"guest-0","namespace":"bank"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"bank-guest-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:57Z"
    generation: 1
    labels:
      app: guest
    name: guest-0
    namespace: bank
    resourceVersion: "1896"
    uid: 6bf52fd6-5603-4a74-bdfb-61730e3cc42b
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
        name: kube-api-access-klwwb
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
    - name: kube-api-access-klwwb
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
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:58Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:58Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://2529ab663e3d051b32ed7d2af89d7be80039af09a1bd7843ce4b690f663dfc29
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:22Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-klwwb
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
    startTime: "2026-12-29T04:18:58Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"teller"},"name":"teller-0","namespace":"bank"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"bank-teller-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:57Z"
    generation: 1
    labels:
      app: teller
    name: teller-0
    namespace: bank
    resourceVersion: "1461"
    uid: 3d8a6542-d141-4a1c-a0ef-3eb28ac2e663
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
        name: kube-api-access-4dlth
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
    - name: kube-api-access-4dlth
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
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://011afc843412c6875f5f722a84bc92fdbf89b6441919e86a23c0a96c98c86838
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:23Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-4dlth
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
    startTime: "2026-12-29T04:18:57Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"vault"},"name":"vault-0","namespace":"bank"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main","readinessProbe":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":1}}],"hostname":"bank-vault-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:57Z"
    generation: 1
    labels:
      app: vault
    name: vault-0
    namespace: bank
    resourceVersion: "2175"
    uid: 963d8233-a1c1-4f33-9e5e-4911a4bc8b45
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
        name: kube-api-access-4ptkp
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
    - name: kube-api-access-4ptkp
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
      lastTransitionTime: "2026-12-29T04:19:05Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:21:20Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:21:20Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://8ab3976110ed6db386f68e62e2f9e8f96b8f63946a847695ffebd6bd938de521
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:04Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-4ptkp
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
    startTime: "2026-12-29T04:18:57Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-0","namespace":"blue"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"blue-web-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:42Z"
    generation: 1
    name: web-0
    namespace: blue
    resourceVersion: "1028"
    uid: 4ef4a66a-d8f4-4da8-93e7-7174270b59de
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
        name: kube-api-access-9bvp5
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
    - name: kube-api-access-9bvp5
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
      lastTransitionTime: "2026-12-29T04:19:05Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:42Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:05Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:05Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:42Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://f35b135d99d2328910d919501a1c3c95968a904fbaae98f84e481de55ea500e5
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:04Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-9bvp5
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
    startTime: "2026-12-29T04:18:42Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-1","namespace":"blue"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"blue-web-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:42Z"
    generation: 1
    name: web-1
    namespace: blue
    resourceVersion: "791"
    uid: 9f0f287f-c810-4b1a-9926-56ed78c92291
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
        name: kube-api-access-rvjcx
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
    - name: kube-api-access-rvjcx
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
      lastTransitionTime: "2026-12-29T04:18:53Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:42Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:53Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:53Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:42Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://f0597baf6a4cebe3b425cb01ee3bfc59b02624afb962bb7174d1dd62fa45eb92
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:18:53Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-rvjcx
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
    startTime: "2026-12-29T04:18:42Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-2","namespace":"blue"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"blue-web-2","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:42Z"
    generation: 1
    name: web-2
    namespace: blue
    resourceVersion: "1053"
    uid: 882a59e7-d023-4bce-b239-9004ecf32cd7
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
        name: kube-api-access-w6xcx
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
    - name: kube-api-access-w6xcx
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
      lastTransitionTime: "2026-12-29T04:19:06Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:42Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:06Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:06Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:42Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://486d5466afd6e8ea3a022796edb810986b8e3a95e779d676ba09e00dff5ce890
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:05Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-w6xcx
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
    startTime: "2026-12-29T04:18:42Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-3","namespace":"blue"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"blue-web-3","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:42Z"
    generation: 1
    name: web-3
    namespace: blue
    resourceVersion: "764"
    uid: d49780b6-bcca-4e36-8e0f-6b2845e480bc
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
        name: kube-api-access-qpbs8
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
    - name: kube-api-access-qpbs8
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
      lastTransitionTime: "2026-12-29T04:18:52Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:43Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:52Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:52Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:43Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://d628f3ec5399495d22517104cc3aea1267a2a75f12469ffada5687e1712fa0f7
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:18:51Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-qpbs8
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
    startTime: "2026-12-29T04:18:43Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"guest-0","namespace":"cafe"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"cafe-guest-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:56Z"
    generation: 1
    name: guest-0
    namespace: cafe
    resourceVersion: "1371"
    uid: ab704d7d-c4c9-496e-b475-88156f1def60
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
        name: kube-api-access-2wb5b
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
    - name: kube-api-access-2wb5b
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
      lastTransitionTime: "2026-12-29T04:19:21Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:21Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:21Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://155a0af120955a9f36b772649063ed054dfdccd6d753bb3bdd109c9f87bc17ea
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:19Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2wb5b
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.6
    podIPs:
    - ip: 10.244.0.6
    - ip: fd00:10:244::6
    qosClass: BestEffort
    startTime: "2026-12-29T04:18:57Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-29T04:18:56Z"
    generateName: web-8686b7b457-
    generation: 1
    labels:
      app: web
      pod-template-hash: 8686b7b457
    name: web-8686b7b457-28nrv
    namespace: cafe
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-8686b7b457
      uid: 4dab4733-e2e1-4549-a9d7-e752b86d6fb9
    resourceVersion: "2059"
    uid: 5031b01b-de7e-4f5a-b7bc-8b9cac5f1586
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
        name: kube-api-access-dg95d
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
    - name: kube-api-access-dg95d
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
      lastTransitionTime: "2026-12-29T04:19:06Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:21:20Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:21:20Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://83113ca28078d22b2529347d55a34bb4653395075c9a9d4063505299909564ca
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:05Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-dg95d
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.7
    podIPs:
    - ip: 10.244.0.7
    - ip: fd00:10:244::7
    qosClass: BestEffort
    startTime: "2026-12-29T04:18:57Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-29T04:20:29Z"
    generateName: web-8686b7b457-
    generation: 1
    labels:
      app: web
      pod-template-hash: 8686b7b457
    name: web-8686b7b457-6sk98
    namespace: cafe
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: web-8686b7b457
      uid: 4dab4733-e2e1-4549-a9d7-e752b86d6fb9
    resourceVersion: "1784"
    uid: e2b153e4-045a-457f-ac8e-1d892196d93b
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
        name: kube-api-access-m6sfx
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
    - name: kube-api-access-m6sfx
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
      lastTransitionTime: "2026-12-29T04:20:32Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:20:29Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:20:32Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:20:32Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:20:29Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://94f1ef9d7f6d5c74c1556394e83e0306c57e0a8486f2e153c16001d18da75605
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:20:32Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-m6sfx
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.25
    podIPs:
    - ip: 10.244.0.25
    - ip: fd00:10:244::19
    qosClass: BestEffort
    startTime: "2026-12-29T04:20:29Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"client"},"name":"client-0","namespace":"clinic"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"clinic-client-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:56Z"
    generation: 1
    labels:
      app: client
    name: client-0
    namespace: clinic
    resourceVersion: "999"
    uid: e27e84bd-7207-45a3-b620-5e3f03b2576c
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
        name: kube-api-access-89snf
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
    - name: kube-api-access-89snf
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
      lastTransitionTime: "2026-12-29T04:19:04Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:56Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:04Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:04Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:56Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://93a497c439b682f743f6af88fd693da003418a8eadfa15f96f61f5ca092ceba5
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:03Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-89snf
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.3
    podIPs:
    - ip: 10.244.0.3
    - ip: fd00:10:244::3
    qosClass: BestEffort
    startTime: "2026-12-29T04:18:56Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"other"},"name":"other-0","namespace":"clinic"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"clinic-other-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:56Z"
    generation: 1
    labels:
      app: other
    name: other-0
    namespace: clinic
    resourceVersion: "1339"
    uid: 5f1cbad4-7186-483c-8489-75cb5993a8dd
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
        name: kube-api-access-2cbrx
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
    - name: kube-api-access-2cbrx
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
      lastTransitionTime: "2026-12-29T04:19:19Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:56Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:19Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:19Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:56Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://0f8991f5a572f0db5c3e233154ad3d238cfddcced2e4957ea45a449bae9f1dac
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:17Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2cbrx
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
    startTime: "2026-12-29T04:18:56Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"web"},"name":"web-0","namespace":"clinic"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"clinic-web-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:55Z"
    generation: 1
    labels:
      app: web
    name: web-0
    namespace: clinic
    resourceVersion: "1325"
    uid: 33ea4971-a5a2-4946-90c0-7f641dceb514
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
        name: kube-api-access-9278l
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
    - name: kube-api-access-9278l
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
      lastTransitionTime: "2026-12-29T04:19:19Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:56Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:19Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:19Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:56Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://9a283088a10007f08f166ff91242d14b0c47fbd46af5bbceb4efaa55d9931bf9
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:17Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-9278l
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.2
    podIPs:
    - ip: 10.244.0.2
    - ip: fd00:10:244::2
    qosClass: BestEffort
    startTime: "2026-12-29T04:18:56Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"hello-1","namespace":"default","annotations":{}},"spec":{"nodeName":"n1","terminationGracePeriodSeconds":1,"containers":[{"name":"main","image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","args":["netexec","--http-port=8080"]}]}}
    creationTimestamp: "2026-12-29T04:19:22Z"
    generation: 1
    name: hello-1
    namespace: default
    resourceVersion: "1626"
    uid: e65fd789-47f1-4e15-a349-33b7cd5d0084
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
        name: kube-api-access-tq2bh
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
    - name: kube-api-access-tq2bh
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
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:22Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:22Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://5183c070646c0b6e279e6dd36ff1ae0e04ff045dfce0f786db4d55b10490f767
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:41Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-tq2bh
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.21
    podIPs:
    - ip: 10.244.0.21
    - ip: fd00:10:244::15
    qosClass: BestEffort
    startTime: "2026-12-29T04:19:22Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"hello-2","namespace":"default","annotations":{}},"spec":{"nodeName":"n2","terminationGracePeriodSeconds":1,"containers":[{"name":"main","image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","args":["netexec","--http-port=8080"]}]}}
    creationTimestamp: "2026-12-29T04:19:22Z"
    generation: 1
    name: hello-2
    namespace: default
    resourceVersion: "1584"
    uid: 83b1992e-ed59-434d-9c3c-7f0124a21861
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
        name: kube-api-access-k55hd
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
    - name: kube-api-access-k55hd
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
      lastTransitionTime: "2026-12-29T04:19:38Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:22Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:38Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:38Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:22Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://c4ecc68b5fbeaf3d59e9aba43a16478656159fb76de451e3f1789e1ba1151f3c
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:37Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-k55hd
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
    startTime: "2026-12-29T04:19:22Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"db"},"name":"db-0","namespace":"depot"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"depot-db-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:12Z"
    generation: 1
    labels:
      app: db
    name: db-0
    namespace: depot
    resourceVersion: "1545"
    uid: c8acd2f3-8b49-4b4a-825d-30e875a7a74c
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
        name: kube-api-access-xj9gg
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
    - name: kube-api-access-xj9gg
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
      lastTransitionTime: "2026-12-29T04:19:36Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:13Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:36Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:36Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:13Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://f387f7ed838d26e7ae62c788a2c61246107b1141f4f0386b0b45ca80cb71070a
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:35Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-xj9gg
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
    startTime: "2026-12-29T04:19:13Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-0","namespace":"depot"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"depot-web-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:13Z"
    generation: 1
    name: web-0
    namespace: depot
    resourceVersion: "1492"
    uid: 772e6fa2-8b7d-480b-b577-438f01474ccf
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
        name: kube-api-access-7wxz8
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
    - name: kube-api-access-7wxz8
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
      lastTransitionTime: "2026-12-29T04:19:30Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:13Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:30Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:30Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:13Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://0f8baef23b291eb13fd2e7b68a04a861f312034cd04e807af91eacb6263ced27
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:29Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7wxz8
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
    startTime: "2026-12-29T04:19:13Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"disk-0","namespace":"disks"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"disks-disk-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:13Z"
    generation: 1
    name: disk-0
    namespace: disks
    resourceVersion: "1479"
    uid: 24cd69f4-cf69-43f9-9780-5903b6ad46ca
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
        name: kube-api-access-wvn9w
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
    - name: kube-api-access-wvn9w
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
      lastTransitionTime: "2026-12-29T04:19:29Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:13Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:29Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:29Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:13Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://90765dfccad2dac6e914f3562d24a01085228c21701c7e40f1291e69ceb38d74
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:28Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-wvn9w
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
    startTime: "2026-12-29T04:19:13Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"stock-0","namespace":"harbour"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"harbour-stock-0","nodeName":"n3","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:16Z"
    generation: 1
    name: stock-0
    namespace: harbour
    resourceVersion: "1392"
    uid: 41dd5ec5-a7d2-4c25-9d60-46b5cafa1314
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
        name: kube-api-access-zvj7k
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: harbour-stock-0
    nodeName: n3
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
    - name: kube-api-access-zvj7k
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
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:16Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:16Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://00a73a4525fd5085881a2607c45bcab1b97331b06181fb95c4e3624385e8676d
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:22Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-zvj7k
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.13
    hostIPs:
    - ip: 172.30.0.13
    - ip: fd30::13
    observedGeneration: 1
    phase: Running
    podIP: 10.17.0.2
    podIPs:
    - ip: 10.17.0.2
    qosClass: BestEffort
    startTime: "2026-12-29T04:19:16Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"news"},"name":"news-0","namespace":"kiosk"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"kiosk-news-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:15Z"
    generation: 1
    labels:
      app: news
    name: news-0
    namespace: kiosk
    resourceVersion: "1596"
    uid: 640ea6ed-b176-486a-ba43-da5d57ec2219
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
        name: kube-api-access-kmsp2
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: kiosk-news-0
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
    - name: kube-api-access-kmsp2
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
      lastTransitionTime: "2026-12-29T04:19:40Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:15Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:40Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:40Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:15Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://175cf3caa4f1123bf0d44ab6410168a0bb752c65d2d69f3ef2a2db74d440b1aa
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:38Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-kmsp2
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.19
    podIPs:
    - ip: 10.244.0.19
    - ip: fd00:10:244::13
    qosClass: BestEffort
    startTime: "2026-12-29T04:19:15Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-29T04:19:23Z"
    generateName: coredns-7b79859784-
    generation: 1
    labels:
      k8s-app: kube-dns
      pod-template-hash: 7b79859784
    name: coredns-7b79859784-7prgz
    namespace: kube-system
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: coredns-7b79859784
      uid: b7d26b3d-0f42-4fe0-95ae-7d2cbd05e4cf
    resourceVersion: "1504"
    uid: 1db85ebb-6149-43cf-856c-ab5d85d96e76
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
        name: kube-api-access-8vzsm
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
    - name: kube-api-access-8vzsm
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
      lastTransitionTime: "2026-12-29T04:19:30Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:31Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:31Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://d2b690a90c62526ca7b912eb206509d530de9f2b00f53fb38809e9aa263a5630
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: coredns
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:29Z"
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
        name: kube-api-access-8vzsm
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.13
    hostIPs:
    - ip: 172.30.0.13
    - ip: fd30::13
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.23
    podIPs:
    - ip: 10.244.0.23
    - ip: fd00:10:244::17
    qosClass: BestEffort
    startTime: "2026-12-29T04:19:23Z"
- apiVersion: v1
  kind: Pod
  metadata:
    creationTimestamp: "2026-12-29T04:19:23Z"
    generateName: coredns-7b79859784-
    generation: 1
    labels:
      k8s-app: kube-dns
      pod-template-hash: 7b79859784
    name: coredns-7b79859784-nn9vn
    namespace: kube-system
    ownerReferences:
    - apiVersion: apps/v1
      blockOwnerDeletion: true
      controller: true
      kind: ReplicaSet
      name: coredns-7b79859784
      uid: b7d26b3d-0f42-4fe0-95ae-7d2cbd05e4cf
    resourceVersion: "2052"
    uid: 32e23d3d-aaa0-4a2b-9550-6e295d1c7a60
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
        name: kube-api-access-hm98h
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
    - name: kube-api-access-hm98h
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
      lastTransitionTime: "2026-12-29T04:19:38Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:24Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:21:20Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:21:20Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:24Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://200272cfc2cd6f21564e06a196639f0bb0230a742059898dc08f621e60652ba0
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: coredns
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:38Z"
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
        name: kube-api-access-hm98h
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.24
    podIPs:
    - ip: 10.244.0.24
    - ip: fd00:10:244::18
    qosClass: BestEffort
    startTime: "2026-12-29T04:19:24Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"bench-0","namespace":"lab"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"lab-bench-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:49Z"
    generation: 1
    name: bench-0
    namespace: lab
    resourceVersion: "998"
    uid: f840c6b2-0e86-45fc-95f6-b5c4b2c96ccb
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
        name: kube-api-access-5bdb5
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
    - name: kube-api-access-5bdb5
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
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:50Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:50Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://fed200307f35f658fb7b002ba5e988ab0874033d37f6c85fbc406c6c7e6aea34
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:03Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-5bdb5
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
    startTime: "2026-12-29T04:18:50Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"bench-1","namespace":"lab"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"lab-bench-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:49Z"
    generation: 1
    name: bench-1
    namespace: lab
    resourceVersion: "985"
    uid: fb18acd6-aab2-404f-9baf-2e7b852de692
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
        name: kube-api-access-mjnnr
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
    - name: kube-api-access-mjnnr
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
      lastTransitionTime: "2026-12-29T04:19:02Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:50Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:02Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:02Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:50Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://6d92fb92953b7436f776fbfd63e9e07033d846d4b88ea845a4935ecfeee28000
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:01Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-mjnnr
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
    startTime: "2026-12-29T04:18:50Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"mail"},"name":"mail-0","namespace":"lab"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"lab-mail-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:50Z"
    generation: 1
    labels:
      app: mail
    name: mail-0
    namespace: lab
    resourceVersion: "1010"
    uid: 06fef6c9-1780-4264-a64f-e3163081e9ff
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
        name: kube-api-access-vdhns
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
    - name: kube-api-access-vdhns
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
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:50Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:50Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://13edd2863a3ade7253449f3a730863a3f0c01df1e782c187610cc762989a24a6
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:03Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-vdhns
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
    startTime: "2026-12-29T04:18:50Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"orders"},"name":"orders-0","namespace":"lab"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"lab-orders-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:50Z"
    generation: 1
    labels:
      app: orders
    name: orders-0
    namespace: lab
    resourceVersion: "993"
    uid: 654988d0-0f20-4b5c-ae3c-73f779cd122e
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
        name: kube-api-access-nxtkx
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
    - name: kube-api-access-nxtkx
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
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:50Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:50Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://5c541cd6dc3d7daa22220394a2b2aea17e1e30bbc7996c0fa7c89d7b204e1d5f
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:03Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-nxtkx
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
    startTime: "2026-12-29T04:18:50Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"ledger-0","namespace":"ledger"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"ledger-ledger-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:47Z"
    generation: 1
    name: ledger-0
    namespace: ledger
    resourceVersion: "983"
    uid: 50b449f6-8e22-4fe1-8905-f1fad4f38b7d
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
        name: kube-api-access-rvsdr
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
    - name: kube-api-access-rvsdr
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
      lastTransitionTime: "2026-12-29T04:19:02Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:47Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:02Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:02Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:47Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://c84fb6b50699a8248cc8286c254256e9414e31d1db692eaa0b863a89457e81da
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:02Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-rvsdr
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
    startTime: "2026-12-29T04:18:47Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"ledger-1","namespace":"ledger"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"ledger-ledger-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:47Z"
    generation: 1
    name: ledger-1
    namespace: ledger
    resourceVersion: "965"
    uid: 49f6ef69-8933-449f-af06-58d8d553b076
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
        name: kube-api-access-24vnt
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
    - name: kube-api-access-24vnt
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
      lastTransitionTime: "2026-12-29T04:19:01Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:47Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:01Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:01Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:47Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://6a74248d242f737a84c7ef685ef56b2144dd4dfe734d2cf4b7b13759f87d63c2
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:01Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-24vnt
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
    startTime: "2026-12-29T04:18:47Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"reader"},"name":"reader","namespace":"ledger"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"ledger-reader","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:47Z"
    generation: 1
    labels:
      app: reader
    name: reader
    namespace: ledger
    resourceVersion: "936"
    uid: 235dcacf-bca9-408c-a9e2-f60803e30967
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
        name: kube-api-access-khdx7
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
    - name: kube-api-access-khdx7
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
      lastTransitionTime: "2026-12-29T04:19:00Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:47Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:00Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:00Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:47Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://e6c3e354d6d2a065c0a35dd7c0e8fe8b53c349871f5c68d62e8224feb0d674e4
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:00Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-khdx7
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
    startTime: "2026-12-29T04:18:47Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"desk-0","namespace":"lobby"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"lobby-desk-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:58Z"
    generation: 1
    name: desk-0
    namespace: lobby
    resourceVersion: "1455"
    uid: 6c2a9102-efeb-4a8c-bfad-13edc784166c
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
        name: kube-api-access-cdpxg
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
    - name: kube-api-access-cdpxg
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
      lastTransitionTime: "2026-12-29T04:19:24Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:59Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:24Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:24Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:59Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://8a6bd7a48000b9ad181427cc8c361b501a2ba92e2b0aedd918622de1d23c872f
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:23Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-cdpxg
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
    startTime: "2026-12-29T04:18:59Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"scraper-0","namespace":"metrics"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"metrics-scraper-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:58Z"
    generation: 1
    name: scraper-0
    namespace: metrics
    resourceVersion: "1421"
    uid: 61244f03-25c6-43d2-83fa-ff06bbc43969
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
        name: kube-api-access-qz8hs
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
    - name: kube-api-access-qz8hs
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
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:58Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:23Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:58Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://2c54a41b3b8171e150645009cc411369b897c18d5a9dbc9e7dd413253b50dd0a
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:22Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-qz8hs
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
    startTime: "2026-12-29T04:18:58Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"miller-0","namespace":"mill"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"mill-miller-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:11Z"
    generation: 1
    name: miller-0
    namespace: mill
    resourceVersion: "1444"
    uid: 243b6a93-a231-44ab-8a99-11ab2f767a36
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
        name: kube-api-access-r5xsh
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
    - name: kube-api-access-r5xsh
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
      lastTransitionTime: "2026-12-29T04:19:24Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:11Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:24Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:24Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:11Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://7c832f139488a6e5bf3ce85745c221f049476a3c8edbe14eb27b8b43195b40aa
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:22Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-r5xsh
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
    startTime: "2026-12-29T04:19:11Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"orders"},"name":"orders-0","namespace":"mill"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"mill-orders-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:11Z"
    generation: 1
    labels:
      app: orders
    name: orders-0
    namespace: mill
    resourceVersion: "1513"
    uid: e06320fd-761c-440b-ab19-4ebabaf21104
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
        name: kube-api-access-gr22j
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
    - name: kube-api-access-gr22j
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
      lastTransitionTime: "2026-12-29T04:19:32Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:11Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:32Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:32Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:11Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://a02f475ce1213354a716d77f7e9da65b17d4288bd1f6db4662614d53cb360ace
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:31Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-gr22j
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
    startTime: "2026-12-29T04:19:11Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"desk-0","namespace":"office"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"office-desk-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:48Z"
    generation: 1
    name: desk-0
    namespace: office
    resourceVersion: "961"
    uid: fd9df58c-3c44-4a3f-abf4-a91305facd3e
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
        name: kube-api-access-ppldq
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
    - name: kube-api-access-ppldq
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
      lastTransitionTime: "2026-12-29T04:19:01Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:48Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:01Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:01Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:48Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://426c5e8d590ed6c5e80591f9a2e08921d0b8110d762e35f0e0f226a8e52af5a0
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:00Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-ppldq
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.4.0.2
    podIPs:
    - ip: 10.4.0.2
    - ip: fd00:10:4::2
    qosClass: BestEffort
    startTime: "2026-12-29T04:18:48Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"desk-1","namespace":"office"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"office-desk-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:48Z"
    generation: 1
    name: desk-1
    namespace: office
    resourceVersion: "976"
    uid: 55742150-6873-405a-a17b-92499a1381f7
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
        name: kube-api-access-zzb72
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
    - name: kube-api-access-zzb72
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
      lastTransitionTime: "2026-12-29T04:19:01Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:48Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:01Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:01Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:48Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://bf4a76910fbc704708ee7b4d54843117189e504c7ac2f6dbb1e201d72e0689ae
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:01Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-zzb72
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.4.0.3
    podIPs:
    - ip: 10.4.0.3
    - ip: fd00:10:4::3
    qosClass: BestEffort
    startTime: "2026-12-29T04:18:48Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"safe"},"name":"safe-0","namespace":"office"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"office-safe-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:48Z"
    generation: 1
    labels:
      app: safe
    name: safe-0
    namespace: office
    resourceVersion: "1003"
    uid: 83420753-2040-4ada-a45d-214933eabda0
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
        name: kube-api-access-6g88l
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
    - name: kube-api-access-6g88l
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
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:48Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:03Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:48Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://4985776268ff6cf0adf6bde075f8a7c0bb762f9a1dc77e40f0754595e9f00109
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:02Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-6g88l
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
    startTime: "2026-12-29T04:18:48Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"wages"},"name":"wages-0","namespace":"payroll"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"payroll-wages-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:13Z"
    generation: 1
    labels:
      app: wages
    name: wages-0
    namespace: payroll
    resourceVersion: "1582"
    uid: b60c619c-8a05-45f4-a3e8-cced17459a9f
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
        name: kube-api-access-dfhgq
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
    - name: kube-api-access-dfhgq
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
      lastTransitionTime: "2026-12-29T04:19:38Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:13Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:38Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:38Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:13Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://607d11358e6a2a70d1f336326da1a14071a3465454d04ec25ff3a7b6942f1ed6
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:38Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-dfhgq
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
    startTime: "2026-12-29T04:19:13Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"belt"},"name":"belt-0","namespace":"plant"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"plant-belt-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:58Z"
    generation: 1
    labels:
      app: belt
    name: belt-0
    namespace: plant
    resourceVersion: "1445"
    uid: 387b4bc8-c78d-4867-b3fa-04f39a11e35c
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
        name: kube-api-access-hd87w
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
    - name: kube-api-access-hd87w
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
      lastTransitionTime: "2026-12-29T04:19:24Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:58Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:24Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:24Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:58Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://2989b4ac6433c363d554d6ee83bab39437b38a4742d69fd6c2a364297ac24a0f
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:22Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-hd87w
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.11
    podIPs:
    - ip: 10.244.0.11
    - ip: fd00:10:244::b
    qosClass: BestEffort
    startTime: "2026-12-29T04:18:58Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"press"},"name":"press-0","namespace":"plant"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main","readinessProbe":{"httpGet":{"path":"/healthz","port":8080},"periodSeconds":1}}],"hostname":"plant-press-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:58Z"
    generation: 1
    labels:
      app: press
    name: press-0
    namespace: plant
    resourceVersion: "2058"
    uid: 09e7da5c-c58f-4824-b567-6547a5d1646c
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
        name: kube-api-access-hmv68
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
    - name: kube-api-access-hmv68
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
      lastTransitionTime: "2026-12-29T04:19:06Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:58Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:21:20Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:21:20Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:58Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://7685e26e8d0a005c19a748eaa5e26e8f1598044271b0f56ce5531fb0e009640d
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:05Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-hmv68
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.12
    hostIPs:
    - ip: 172.30.0.12
    - ip: fd30::12
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.12
    podIPs:
    - ip: 10.244.0.12
    - ip: fd00:10:244::c
    qosClass: BestEffort
    startTime: "2026-12-29T04:18:58Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"role":"front"},"name":"front-0","namespace":"portal"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"portal-front-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:14Z"
    generation: 1
    labels:
      role: front
    name: front-0
    namespace: portal
    resourceVersion: "1631"
    uid: 1cf4c0d2-e1bd-406b-91dc-a89def5d8881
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
        name: kube-api-access-46xhq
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
    - name: kube-api-access-46xhq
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
      lastTransitionTime: "2026-12-29T04:19:43Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:14Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:43Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:43Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:14Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://03ea41ab4f7121556eb6d038582f76326ec0d04f7188aa4458950c943be0ea48
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:42Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-46xhq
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
    startTime: "2026-12-29T04:19:14Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"role":"news"},"name":"news-0","namespace":"portal"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"portal-news-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:14Z"
    generation: 1
    labels:
      role: front
    name: news-0
    namespace: portal
    resourceVersion: "1919"
    uid: a0b6ea82-4e68-403e-a6f4-e683fd376b9b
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
        name: kube-api-access-t4nqb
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
    - name: kube-api-access-t4nqb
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
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:14Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:14Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://997348d2d6462de6867842eb4fd06d2a4bdad78dd2d44c1f1182cd2c6113882a
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:41Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-t4nqb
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
    startTime: "2026-12-29T04:19:14Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"desk-0","namespace":"press"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"press-desk-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:14Z"
    generation: 1
    name: desk-0
    namespace: press
    resourceVersion: "1628"
    uid: 56582c06-303f-4814-a086-92ec38f429e1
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
        name: kube-api-access-6sbvt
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
    - name: kube-api-access-6sbvt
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
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:14Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:14Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://2ee79784c599fd62f3d1e9df7272c9b599feec116f5a8e328154e73ef66efbac
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:42Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-6sbvt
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
    startTime: "2026-12-29T04:19:14Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-0","namespace":"red"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"red-web-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:41Z"
    generation: 1
    name: web-0
    namespace: red
    resourceVersion: "741"
    uid: 21b2a702-ecad-4c50-b339-200a7f8a58a0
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
        name: kube-api-access-gmnj5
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
    - name: kube-api-access-gmnj5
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
      lastTransitionTime: "2026-12-29T04:18:49Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:41Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:49Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:49Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:41Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://d40da8133b6f197af3cc8476e3fb1f45e379d3464616b8674886058f59cb13e3
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:18:49Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-gmnj5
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
    startTime: "2026-12-29T04:18:41Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-1","namespace":"red"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"red-web-1","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:42Z"
    generation: 1
    name: web-1
    namespace: red
    resourceVersion: "707"
    uid: a5cbe127-ca14-4f21-b4d3-a63cadfcbcad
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
        name: kube-api-access-r6dh9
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
    - name: kube-api-access-r6dh9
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
      lastTransitionTime: "2026-12-29T04:18:49Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:42Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:49Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:49Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:42Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://477f59d062d8e0b6ecb0913d4f0dbf0bbcc50cbe5957f1013f836f1b29f71f45
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:18:48Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-r6dh9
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
    startTime: "2026-12-29T04:18:42Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"web-2","namespace":"red"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"red-web-2","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:42Z"
    generation: 1
    name: web-2
    namespace: red
    resourceVersion: "799"
    uid: 4f216154-b815-4f4b-afda-acc100ac0784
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
        name: kube-api-access-9g25v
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
    - name: kube-api-access-9g25v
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
      lastTransitionTime: "2026-12-29T04:18:54Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:42Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:54Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:54Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:42Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://0c55b3af2e313dfbd141e7a90fd5fec4e72cccc6b6dbe83a90405daded2b6925
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:18:53Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-9g25v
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
    startTime: "2026-12-29T04:18:42Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"records"},"name":"records-0","namespace":"registry-office"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"registry-office-records-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:21Z"
    generation: 1
    labels:
      app: records
    name: records-0
    namespace: registry-office
    resourceVersion: "1627"
    uid: 6d0db2aa-88a6-4ca5-bf55-248b90766c05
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
        name: kube-api-access-sc2hr
        readOnly: true
    dnsPolicy: ClusterFirst
    enableServiceLinks: true
    hostname: registry-office-records-0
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
    - name: kube-api-access-sc2hr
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
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:21Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:21Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://696bf36b5c79c16b51d3472c826dd544a68ced691f5566d2291f541e72691d9c
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:42Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-sc2hr
        readOnly: true
        recursiveReadOnly: Disabled
    hostIP: 172.30.0.11
    hostIPs:
    - ip: 172.30.0.11
    - ip: fd30::11
    observedGeneration: 1
    phase: Running
    podIP: 10.244.0.20
    podIPs:
    - ip: 10.244.0.20
    - ip: fd00:10:244::14
    qosClass: BestEffort
    startTime: "2026-12-29T04:19:21Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"batch"},"name":"batch-0","namespace":"shop"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"shop-batch-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:46Z"
    generation: 1
    labels:
      app: batch
    name: batch-0
    namespace: shop
    resourceVersion: "892"
    uid: a6aff4e3-c3ef-41c4-b139-40bb21679bf8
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
        name: kube-api-access-zpm47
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
    - name: kube-api-access-zpm47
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
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:46Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:46Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://ecc08aaf4859ee33afcf42880cca0a065a20284be7dc8791951fc662139a8db6
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:18:56Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-zpm47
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
    startTime: "2026-12-29T04:18:46Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"db"},"name":"db-0","namespace":"shop"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"shop-db-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:45Z"
    generation: 1
    labels:
      app: db
    name: db-0
    namespace: shop
    resourceVersion: "821"
    uid: 14387eec-a9b0-438f-a80d-d8d3772e1e5c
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
        name: kube-api-access-hg5r7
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
    - name: kube-api-access-hg5r7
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
      lastTransitionTime: "2026-12-29T04:18:55Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:45Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:55Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:55Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:45Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://06963af6672d547aa9b8c15db8722594ce110cc47eebcabc0682c3ba90cdd0c5
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:18:55Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-hg5r7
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
    startTime: "2026-12-29T04:18:45Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"db"},"name":"db-1","namespace":"shop"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"shop-db-1","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:46Z"
    generation: 1
    labels:
      app: db
    name: db-1
    namespace: shop
    resourceVersion: "880"
    uid: f2554788-4eb9-4567-917a-0229df3656d5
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
        name: kube-api-access-k6f2z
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
    - name: kube-api-access-k6f2z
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
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:46Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:57Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:46Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://f1dece9688933a6416df4066a510e127017f7162a27883ae82ce854e30ee59a6
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:18:56Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-k6f2z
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
    startTime: "2026-12-29T04:18:46Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"web"},"name":"web-0","namespace":"shop"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"shop-web-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:44Z"
    generation: 1
    labels:
      app: web
    name: web-0
    namespace: shop
    resourceVersion: "758"
    uid: 9a651302-30b0-4aea-8458-07d60db0aae1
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
        name: kube-api-access-7pnsv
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
    - name: kube-api-access-7pnsv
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
      lastTransitionTime: "2026-12-29T04:18:52Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:44Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:52Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:52Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:44Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://835a74da8ab75d663e68fa0f68318b0d1cb1a794d0c3073405766a7682009b75
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:18:51Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-7pnsv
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
    startTime: "2026-12-29T04:18:44Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"web"},"name":"web-1","namespace":"shop"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"shop-web-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:44Z"
    generation: 1
    labels:
      app: web
    name: web-1
    namespace: shop
    resourceVersion: "825"
    uid: 88b00762-b82c-4169-b27a-15035f045e9c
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
        name: kube-api-access-jtbkd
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
    - name: kube-api-access-jtbkd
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
      lastTransitionTime: "2026-12-29T04:18:55Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:45Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:55Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:55Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:45Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://005581e97917600b0ef1324a3e29c4b39abdbd9d2b7e50ae93442122efdb55ca
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:18:55Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-jtbkd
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
    startTime: "2026-12-29T04:18:45Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"name":"db-0","namespace":"store"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"store-db-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:09Z"
    generation: 1
    name: db-0
    namespace: store
    resourceVersion: "1488"
    uid: 25efd25b-13fb-4f34-b784-2a2829db3075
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
        name: kube-api-access-54t9r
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
    - name: kube-api-access-54t9r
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
      lastTransitionTime: "2026-12-29T04:19:29Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:09Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:29Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:29Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:09Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://5f76d8098b49b62e7db78845230ee2307eaf3a55ff50d2ccb36d728610cae615
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:28Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-54t9r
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
    startTime: "2026-12-29T04:19:09Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"till"},"name":"till-0","namespace":"store"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"store-till-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:19:09Z"
    generation: 1
    labels:
      app: till
    name: till-0
    namespace: store
    resourceVersion: "1323"
    uid: 78a09533-31f5-4ab8-b167-f7bbee2d83dd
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
        name: kube-api-access-2hw6k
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
    - name: kube-api-access-2hw6k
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
      lastTransitionTime: "2026-12-29T04:19:19Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:09Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:19Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:19Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:09Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://b2f946c41ebbd8c7e53d006c82fac4485882c0788d76551591fa993b73e83b42
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:18Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2hw6k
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
    startTime: "2026-12-29T04:19:09Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"archive"},"name":"archive-0","namespace":"studio"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"studio-archive-0","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:55Z"
    generation: 1
    labels:
      app: archive
    name: archive-0
    namespace: studio
    resourceVersion: "1144"
    uid: 7e5d84ea-bc47-458c-a6d5-cd90dd077433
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
        name: kube-api-access-bcn27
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
    - name: kube-api-access-bcn27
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
      lastTransitionTime: "2026-12-29T04:19:11Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:55Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:11Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:11Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:55Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://2880e6f6a95ed331d1df2d9b3a854b463b7bb063dc6ee39ffb2b58c88a4a1ad6
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:11Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-bcn27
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
    startTime: "2026-12-29T04:18:55Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"edit"},"name":"edit-0","namespace":"studio"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"studio-edit-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:53Z"
    generation: 1
    labels:
      app: render
    name: edit-0
    namespace: studio
    resourceVersion: "2073"
    uid: 89d8e2e7-44b6-41dc-9fc0-3ad57031ece3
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
        name: kube-api-access-2j2h9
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
    - name: kube-api-access-2j2h9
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
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:54Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:42Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:54Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://4c78b97f59e95db005295c7936bf4f6f6faf0526b41f3f861971ab405f9ade3c
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:41Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-2j2h9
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
    startTime: "2026-12-29T04:18:54Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"edit"},"name":"edit-1","namespace":"studio"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"studio-edit-1","nodeName":"n2","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:55Z"
    generation: 1
    labels:
      app: edit
    name: edit-1
    namespace: studio
    resourceVersion: "1123"
    uid: 03420f2b-c2a2-42c5-9305-26069ef0b589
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
        name: kube-api-access-pz8pg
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
    - name: kube-api-access-pz8pg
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
      lastTransitionTime: "2026-12-29T04:19:10Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:55Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:10Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:10Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:55Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://b5f94d28346b55b02bea341ca4217ab68d7b500d7dc2851d02aa2cffe2935974
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:09Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-pz8pg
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
    startTime: "2026-12-29T04:18:55Z"
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Pod","metadata":{"annotations":{},"labels":{"app":"render"},"name":"render-0","namespace":"studio"},"spec":{"containers":[{"args":["netexec","--http-port=8080"],"image":"registry.k8s.io/e2e-test-images/agnhost:2.63.0","name":"main"}],"hostname":"studio-render-0","nodeName":"n1","terminationGracePeriodSeconds":1}}
    creationTimestamp: "2026-12-29T04:18:52Z"
    generation: 1
    labels:
      app: render
    name: render-0
    namespace: studio
    resourceVersion: "1605"
    uid: a2ec117e-5c04-436e-bbf0-563f08d095f9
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
        name: kube-api-access-lhs96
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
    - name: kube-api-access-lhs96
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
      lastTransitionTime: "2026-12-29T04:19:41Z"
      observedGeneration: 1
      status: "True"
      type: PodReadyToStartContainers
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:52Z"
      observedGeneration: 1
      status: "True"
      type: Initialized
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:41Z"
      observedGeneration: 1
      status: "True"
      type: Ready
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:19:41Z"
      observedGeneration: 1
      status: "True"
      type: ContainersReady
    - lastProbeTime: null
      lastTransitionTime: "2026-12-29T04:18:52Z"
      observedGeneration: 1
      status: "True"
      type: PodScheduled
    containerStatuses:
    - containerID: containerd://e84d30fd3b8c470972dbca8ed7dd5c623f61a190ca9fdffa24635a1936ed0df6
      image: registry.k8s.io/e2e-test-images/agnhost:2.63.0
      imageID: sha256:9ef199e7e3ca9840725386d76a43df9d8db82022d8536a5125986d65a33d58a8
      lastState: {}
      name: main
      ready: true
      resources: {}
      restartCount: 0
      started: true
      state:
        running:
          startedAt: "2026-12-29T04:19:40Z"
      user:
        linux:
          gid: 0
          supplementalGroups:
          - 0
          uid: 0
      volumeMounts:
      - mountPath: /var/run/secrets/kubernetes.io/serviceaccount
        name: kube-api-access-lhs96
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
    startTime: "2026-12-29T04:18:52Z"
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"web","namespace":"cafe"},"spec":{"ipFamilyPolicy":"PreferDualStack","ports":[{"name":"http","nodePort":30080,"port":80,"targetPort":8080}],"selector":{"app":"web"},"type":"NodePort"}}
    creationTimestamp: "2026-12-29T04:18:56Z"
    name: web
    namespace: cafe
    resourceVersion: "846"
    uid: 13cba280-a062-4198-83da-d4cd23b1ff77
  spec:
    clusterIP: 10.96.209.232
    clusterIPs:
    - 10.96.209.232
    - fd00:10:96::f417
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
    creationTimestamp: "2026-12-29T04:18:01Z"
    labels:
      component: apiserver
      provider: kubernetes
    name: kubernetes
    namespace: default
    resourceVersion: "199"
    uid: d5ade3fc-4f3d-48c4-8ac6-2b72afd0e3ed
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
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"news","namespace":"kiosk"},"spec":{"loadBalancerIP":"198.19.1.80","ports":[{"port":80,"targetPort":8080}],"selector":{"app":"news"},"type":"LoadBalancer"}}
    creationTimestamp: "2026-12-29T04:19:15Z"
    name: news
    namespace: kiosk
    resourceVersion: "1282"
    uid: 68a58399-8a1b-4b8f-ac54-bc34a7382d30
  spec:
    allocateLoadBalancerNodePorts: true
    clusterIP: 10.96.57.123
    clusterIPs:
    - 10.96.57.123
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    loadBalancerIP: 198.19.1.80
    ports:
    - nodePort: 31530
      port: 80
      protocol: TCP
      targetPort: 8080
    selector:
      app: news
    sessionAffinity: None
    type: LoadBalancer
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:16Z"
      message: The addresses are from a LoadBalancerIPPool.
      reason: Allocated
      status: "True"
      type: subnetes.io/AddressAllocated
    loadBalancer:
      ingress:
      - ip: 198.19.1.80
        ipMode: VIP
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"name":"kube-dns","namespace":"kube-system","labels":{"k8s-app":"kube-dns"},"annotations":{}},"spec":{"selector":{"k8s-app":"kube-dns"},"ipFamilyPolicy":"RequireDualStack","clusterIP":"10.96.0.10","clusterIPs":["10.96.0.10","fd00:10:96::a"],"ports":[{"name":"dns","port":53,"protocol":"UDP"},{"name":"dns-tcp","port":53,"protocol":"TCP"},{"name":"metrics","port":9153,"protocol":"TCP"}]}}
    creationTimestamp: "2026-12-29T04:19:23Z"
    labels:
      k8s-app: kube-dns
    name: kube-dns
    namespace: kube-system
    resourceVersion: "1404"
    uid: c60b2a36-53ab-44be-8648-79f99e2e6eec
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
    creationTimestamp: "2026-12-29T04:19:11Z"
    name: orders
    namespace: mill
    resourceVersion: "1516"
    uid: 049c3b1b-d625-4fe0-a8ad-dd9bdfafd217
  spec:
    clusterIP: 10.96.222.61
    clusterIPs:
    - 10.96.222.61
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
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:32Z"
      message: 'Nodes, and so the API server, do not reach this Service: its endpoints
        are in Vpc mill, which has no nodeAttachment. If they must, ask the network
        admin to add {namespace: mill, name: orders} to spec.servicesForNodes of the
        Vpc.'
      reason: NotOffered
      status: "False"
      type: subnetes.io/ReachableFromNodes
    loadBalancer: {}
- apiVersion: v1
  kind: Service
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"v1","kind":"Service","metadata":{"annotations":{},"name":"forms","namespace":"registry-office"},"spec":{"ports":[{"port":80,"targetPort":8080}],"selector":{"app":"forms"}}}
    creationTimestamp: "2026-12-29T04:19:20Z"
    name: forms
    namespace: registry-office
    resourceVersion: "1335"
    uid: a48dd2e3-f5c2-46ec-9be2-a4598a2d99a9
  spec:
    clusterIP: 10.96.206.163
    clusterIPs:
    - 10.96.206.163
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - port: 80
      protocol: TCP
      targetPort: 8080
    selector:
      app: forms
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
    creationTimestamp: "2026-12-29T04:19:07Z"
    name: till
    namespace: store
    resourceVersion: "1334"
    uid: 77618eb6-8839-4877-a416-43689adf7694
  spec:
    allocateLoadBalancerNodePorts: true
    clusterIP: 10.96.154.231
    clusterIPs:
    - 10.96.154.231
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - nodePort: 32441
      port: 80
      protocol: TCP
      targetPort: 8080
    selector:
      app: till
    sessionAffinity: None
    type: LoadBalancer
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:08Z"
      message: The addresses are from a LoadBalancerIPPool.
      reason: Allocated
      status: "True"
      type: subnetes.io/AddressAllocated
    - lastTransitionTime: "2026-12-29T04:19:20Z"
      message: 'Nodes, and so the API server, do not reach this Service: its endpoints
        are in Vpc store, which has no nodeAttachment. If they must, ask the network
        admin to add {namespace: store, name: till} to spec.servicesForNodes of the
        Vpc.'
      reason: NotOffered
      status: "False"
      type: subnetes.io/ReachableFromNodes
    loadBalancer:
      ingress:
      - ip: 198.18.0.2
        ipMode: VIP
- addressType: IPv6
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - fd00:10:244::7
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n2
    targetRef:
      kind: Pod
      name: web-8686b7b457-28nrv
      namespace: cafe
      uid: 5031b01b-de7e-4f5a-b7bc-8b9cac5f1586
  - addresses:
    - fd00:10:244::19
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n1
    targetRef:
      kind: Pod
      name: web-8686b7b457-6sk98
      namespace: cafe
      uid: e2b153e4-045a-457f-ac8e-1d892196d93b
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-29T04:21:20Z"
    creationTimestamp: "2026-12-29T04:18:56Z"
    generateName: web-
    generation: 18
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: web
    name: web-rtx45
    namespace: cafe
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: web
      uid: 13cba280-a062-4198-83da-d4cd23b1ff77
    resourceVersion: "2064"
    uid: 07f7800d-c226-4255-8bfa-3050aa41991d
  ports:
  - name: http
    port: 8080
    protocol: TCP
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - 10.244.0.7
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n2
    targetRef:
      kind: Pod
      name: web-8686b7b457-28nrv
      namespace: cafe
      uid: 5031b01b-de7e-4f5a-b7bc-8b9cac5f1586
  - addresses:
    - 10.244.0.25
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n1
    targetRef:
      kind: Pod
      name: web-8686b7b457-6sk98
      namespace: cafe
      uid: e2b153e4-045a-457f-ac8e-1d892196d93b
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-29T04:21:20Z"
    creationTimestamp: "2026-12-29T04:18:56Z"
    generateName: web-
    generation: 18
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: web
    name: web-z5vr9
    namespace: cafe
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: web
      uid: 13cba280-a062-4198-83da-d4cd23b1ff77
    resourceVersion: "2062"
    uid: de14e993-191b-4cfc-bbaa-85e90bf31246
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
    creationTimestamp: "2026-12-29T04:18:01Z"
    generation: 1
    labels:
      kubernetes.io/service-name: kubernetes
    name: kubernetes
    namespace: default
    resourceVersion: "202"
    uid: a8b82e71-094d-423a-b9e5-8ee208517180
  ports:
  - name: https
    port: 6443
    protocol: TCP
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - 10.244.0.19
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n2
    targetRef:
      kind: Pod
      name: news-0
      namespace: kiosk
      uid: 640ea6ed-b176-486a-ba43-da5d57ec2219
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-29T04:19:40Z"
    creationTimestamp: "2026-12-29T04:19:15Z"
    generateName: news-
    generation: 2
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: news
    name: news-d2ffv
    namespace: kiosk
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: news
      uid: 68a58399-8a1b-4b8f-ac54-bc34a7382d30
    resourceVersion: "1597"
    uid: 0861c8a6-47e8-448b-991f-cb92ac4b72c4
  ports:
  - name: ""
    port: 8080
    protocol: TCP
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - 10.244.0.23
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n3
    targetRef:
      kind: Pod
      name: coredns-7b79859784-7prgz
      namespace: kube-system
      uid: 1db85ebb-6149-43cf-856c-ab5d85d96e76
  - addresses:
    - 10.244.0.24
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n2
    targetRef:
      kind: Pod
      name: coredns-7b79859784-nn9vn
      namespace: kube-system
      uid: 32e23d3d-aaa0-4a2b-9550-6e295d1c7a60
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-29T04:21:20Z"
    creationTimestamp: "2026-12-29T04:19:24Z"
    generateName: kube-dns-
    generation: 7
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      k8s-app: kube-dns
      kubernetes.io/service-name: kube-dns
    name: kube-dns-llcds
    namespace: kube-system
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: kube-dns
      uid: c60b2a36-53ab-44be-8648-79f99e2e6eec
    resourceVersion: "2053"
    uid: 68071598-c4ba-416b-aa90-6c03bd83f1a8
  ports:
  - name: metrics
    port: 9153
    protocol: TCP
  - name: dns
    port: 53
    protocol: UDP
  - name: dns-tcp
    port: 53
    protocol: TCP
- addressType: IPv6
  apiVersion: discovery.k8s.io/v1
  endpoints:
  - addresses:
    - fd00:10:244::17
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n3
    targetRef:
      kind: Pod
      name: coredns-7b79859784-7prgz
      namespace: kube-system
      uid: 1db85ebb-6149-43cf-856c-ab5d85d96e76
  - addresses:
    - fd00:10:244::18
    conditions:
      ready: true
      serving: true
      terminating: false
    nodeName: n2
    targetRef:
      kind: Pod
      name: coredns-7b79859784-nn9vn
      namespace: kube-system
      uid: 32e23d3d-aaa0-4a2b-9550-6e295d1c7a60
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-29T04:21:20Z"
    creationTimestamp: "2026-12-29T04:19:25Z"
    generateName: kube-dns-
    generation: 7
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      k8s-app: kube-dns
      kubernetes.io/service-name: kube-dns
    name: kube-dns-t7fxr
    namespace: kube-system
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: kube-dns
      uid: c60b2a36-53ab-44be-8648-79f99e2e6eec
    resourceVersion: "2055"
    uid: 3f6a2d2d-c703-444a-aee4-17b1aa59d3e1
  ports:
  - name: metrics
    port: 9153
    protocol: TCP
  - name: dns
    port: 53
    protocol: UDP
  - name: dns-tcp
    port: 53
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
      uid: e06320fd-761c-440b-ab19-4ebabaf21104
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-29T04:19:32Z"
    creationTimestamp: "2026-12-29T04:19:11Z"
    generateName: orders-
    generation: 2
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: orders
    name: orders-gb6gz
    namespace: mill
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: orders
      uid: 049c3b1b-d625-4fe0-a8ad-dd9bdfafd217
    resourceVersion: "1514"
    uid: b9eb8435-7f25-4998-97fa-fc11c93df73d
  ports:
  - name: ""
    port: 8080
    protocol: TCP
- addressType: IPv4
  apiVersion: discovery.k8s.io/v1
  endpoints: null
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-29T04:19:20Z"
    creationTimestamp: "2026-12-29T04:19:20Z"
    generateName: forms-
    generation: 1
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: forms
    name: forms-4dw6x
    namespace: registry-office
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: forms
      uid: a48dd2e3-f5c2-46ec-9be2-a4598a2d99a9
    resourceVersion: "1341"
    uid: c605959f-d5dc-42f2-b981-5de4268791e2
  ports: null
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
      uid: 78a09533-31f5-4ab8-b167-f7bbee2d83dd
  kind: EndpointSlice
  metadata:
    annotations:
      endpoints.kubernetes.io/last-change-trigger-time: "2026-12-29T04:19:19Z"
    creationTimestamp: "2026-12-29T04:19:08Z"
    generateName: till-
    generation: 2
    labels:
      endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
      kubernetes.io/service-name: till
    name: till-28cr9
    namespace: store
    ownerReferences:
    - apiVersion: v1
      blockOwnerDeletion: true
      controller: true
      kind: Service
      name: till
      uid: 77618eb6-8839-4877-a416-43689adf7694
    resourceVersion: "1329"
    uid: 215ec305-7533-4e6e-8074-704b300134f2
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
    creationTimestamp: "2026-12-29T04:18:57Z"
    generation: 1
    name: vault
    namespace: bank
    resourceVersion: "873"
    uid: 7c4377ef-1846-4648-8b9f-9ee2020e131a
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
    creationTimestamp: "2026-12-29T04:19:11Z"
    generation: 1
    name: orders-of-the-bakery
    namespace: mill
    resourceVersion: "1143"
    uid: e50f7666-5787-42ce-a576-e6e3e7e6bd72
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
    creationTimestamp: "2026-12-29T04:18:58Z"
    generation: 1
    name: press
    namespace: plant
    resourceVersion: "901"
    uid: 68c90d78-a13e-4f86-a32e-f2c7da49b9c1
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
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"annotations":{},"name":"only-forms","namespace":"registry-office"},"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"app":"forms"}}}],"ports":[{"port":8080,"protocol":"TCP"}]}],"podSelector":{"matchLabels":{"app":"records"}},"policyTypes":["Ingress"]}}
    creationTimestamp: "2026-12-29T04:19:21Z"
    generation: 1
    name: only-forms
    namespace: registry-office
    resourceVersion: "1358"
    uid: 40daeb21-c2b5-4d07-990a-2dcbcbdd0cf5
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
- apiVersion: policy.networking.k8s.io/v1alpha2
  kind: ClusterNetworkPolicy
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"policy.networking.k8s.io/v1alpha2","kind":"ClusterNetworkPolicy","metadata":{"annotations":{},"name":"plant"},"spec":{"ingress":[{"action":"Accept","from":[{"namespaces":{"matchLabels":{"kubernetes.io/metadata.name":"metrics"}}}],"name":"metrics-always","protocols":[{"tcp":{"destinationPort":{"number":8080}}}]},{"action":"Pass","from":[{"namespaces":{"matchLabels":{"kubernetes.io/metadata.name":"plant"}}}],"name":"plant-decides-about-itself"},{"action":"Deny","from":[{"namespaces":{}}],"name":"nobody-else"}],"priority":10,"subject":{"namespaces":{"matchLabels":{"kubernetes.io/metadata.name":"plant"}}},"tier":"Admin"}}
    creationTimestamp: "2026-12-29T04:18:58Z"
    generation: 1
    name: plant
    resourceVersion: "902"
    uid: 118a59c6-71f1-415b-9017-0d433a835766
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
    - lastTransitionTime: "2026-12-29T04:18:58Z"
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
    creationTimestamp: "2026-12-29T04:19:14Z"
    generation: 1
    name: press
    resourceVersion: "1570"
    uid: 70ddd814-a3a2-473c-956f-301cda451be3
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
    - lastTransitionTime: "2026-12-29T04:19:38Z"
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
  kind: BGPPeer
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"BGPPeer","metadata":{"annotations":{},"name":"fabric"},"spec":{"announce":[{"loadBalancerIPPool":"kiosk"},{"subnet":"routed-outside"}],"localASN":65001,"routers":[{"address":"172.30.0.254","asn":65000}]}}
    creationTimestamp: "2026-12-29T04:19:16Z"
    generation: 1
    name: fabric
    resourceVersion: "2011"
    uid: 7e700f19-0126-4b19-afb7-ab39ff35054f
  spec:
    announce:
    - loadBalancerIPPool: kiosk
    - subnet: routed-outside
    bfd: Disabled
    holdSeconds: 30
    localASN: 65001
    routers:
    - address: 172.30.0.254
      asn: 65000
  status:
    announced: 3
    announcements:
    - from: Nodes
      loadBalancerIPPool: kiosk
      ranges:
      - 198.19.1.0/24
    - from: Gateways
      ranges:
      - 198.19.2.0/24
      subnet: routed-outside
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:19Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:22Z"
      message: ""
      observedGeneration: 1
      reason: Established
      status: "True"
      type: Ready
    learnt: 0
    nodes: 3
    observedGeneration: 1
    prefixes:
    - 198.19.1.80/32
    - 198.19.2.10/32
    - 198.19.2.50/32
    sessions: 3/3
- apiVersion: subnetes.io/v1alpha1
  kind: Egress
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Egress","metadata":{"annotations":{},"name":"lab-orders"},"spec":{"destinations":["203.0.113.0/24"],"gateways":["lab-edge"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"lab"}},"podSelector":{"matchLabels":{"app":"orders"}},"snatAddresses":["192.0.2.102"]}}
    creationTimestamp: "2026-12-29T04:18:49Z"
    generation: 1
    name: lab-orders
    resourceVersion: "2040"
    uid: 1d171fa6-d1e6-4fd7-9569-6a02cef37676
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
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:21:19Z"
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
    creationTimestamp: "2026-12-29T04:19:14Z"
    generation: 1
    name: audit
    resourceVersion: "1551"
    uid: 774a1bca-9a73-4763-9b71-45f013fa82ac
  spec:
    activeTimeoutSeconds: 5
    collectors:
    - address: 198.51.100.1
      port: 4739
    protocol: IPFIX
    sampling: 100
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:14Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:14Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:14Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:37Z"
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
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Gateway","metadata":{"annotations":{},"name":"harbour-edge"},"spec":{"external":{"addresses":["198.19.2.10"],"subnet":"routed-outside"},"placement":{"preferredNodes":["n1"]},"vpc":"harbour"}}
    creationTimestamp: "2026-12-29T04:19:16Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: harbour-edge
    resourceVersion: "1599"
    uid: fef64274-ae8e-4e27-a3f8-21b8d03cf55d
  spec:
    external:
      addresses:
      - 198.19.2.10
      bfd: Disabled
      subnet: routed-outside
    floatingAddresses: Centralized
    placement:
      preferredNodes:
      - n1
      replicas: 2
    priority: 500
    vpc: harbour
  status:
    activeNode: n1
    addresses:
    - 198.19.2.10
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:18Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:40Z"
      message: ""
      observedGeneration: 1
      reason: Active
      status: "True"
      type: Ready
    link: 2650
    nodes:
    - name: n1
      state: Active
    - name: n2
      state: Standby
    observedGeneration: 1
    standby: 1
    subnets: 0
- apiVersion: subnetes.io/v1alpha1
  kind: Gateway
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Gateway","metadata":{"annotations":{},"name":"lab-edge"},"spec":{"external":{"addresses":["192.0.2.100","2001:db8:2::100","192.0.2.101","192.0.2.102"],"subnet":"campus-100"},"placement":{"preferredNodes":["n2","n3"],"replicas":2},"vpc":"lab"}}
    creationTimestamp: "2026-12-29T04:18:49Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: lab-edge
    resourceVersion: "2043"
    uid: 46d398b4-da1e-4a50-a04f-04f838e7c6e0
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
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:21:19Z"
      message: ""
      observedGeneration: 1
      reason: Active
      status: "True"
      type: Ready
    link: 1532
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
    creationTimestamp: "2026-12-29T04:19:04Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: store-edge
    resourceVersion: "1549"
    uid: 097957f6-0a24-48ce-a455-7c89c9dde26a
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
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:06Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:21Z"
      message: ""
      observedGeneration: 1
      reason: Active
      status: "True"
      type: Ready
    link: 2001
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
    creationTimestamp: "2026-12-29T04:19:11Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: baker-0-4byi2ib5ei
    namespace: bakery
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: baker-0
      uid: 9b6b040a-1f21-44aa-b6a5-7c89ca65fe14
    resourceVersion: "1307"
    uid: f5005594-31ba-4367-8868-7be5452b102b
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
      uid: 9b6b040a-1f21-44aa-b6a5-7c89ca65fe14
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:17Z"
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
    port: bakery.baker-0-4byi2ib5ei
    uid: 9b6b040a-1f21-44aa-b6a5-7c89ca65fe14
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:57Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: guest-0-e2flaawv55
    namespace: bank
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: guest-0
      uid: 6bf52fd6-5603-4a74-bdfb-61730e3cc42b
    resourceVersion: "1038"
    uid: 4660ad75-5930-4b15-94dd-ac705309ffb2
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
      uid: 6bf52fd6-5603-4a74-bdfb-61730e3cc42b
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:05Z"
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
    port: bank.guest-0-e2flaawv55
    uid: 6bf52fd6-5603-4a74-bdfb-61730e3cc42b
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:57Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: teller-0-26uuldjzwi
    namespace: bank
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: teller-0
      uid: 3d8a6542-d141-4a1c-a0ef-3eb28ac2e663
    resourceVersion: "1033"
    uid: 4940c526-13bd-4e13-81ac-662ef0dbfa3e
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
      uid: 3d8a6542-d141-4a1c-a0ef-3eb28ac2e663
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:05Z"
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
    port: bank.teller-0-26uuldjzwi
    uid: 3d8a6542-d141-4a1c-a0ef-3eb28ac2e663
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:57Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: vault-0-p2zxa3nnl4
    namespace: bank
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: vault-0
      uid: 963d8233-a1c1-4f33-9e5e-4911a4bc8b45
    resourceVersion: "974"
    uid: e1e1639b-7539-41e9-a7e4-e1863f19376d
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
      uid: 963d8233-a1c1-4f33-9e5e-4911a4bc8b45
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:02Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:02Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:02Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:02Z"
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
    port: bank.vault-0-p2zxa3nnl4
    uid: 963d8233-a1c1-4f33-9e5e-4911a4bc8b45
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:42Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-0-borkilokmz
    namespace: blue
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-0
      uid: 4ef4a66a-d8f4-4da8-93e7-7174270b59de
    resourceVersion: "570"
    uid: c6cee9bd-ee6e-43d4-b6a7-fb9894af15ac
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
      uid: 4ef4a66a-d8f4-4da8-93e7-7174270b59de
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:44Z"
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
    port: blue.web-0-borkilokmz
    uid: 4ef4a66a-d8f4-4da8-93e7-7174270b59de
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:42Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-1-qoqnjozngo
    namespace: blue
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-1
      uid: 9f0f287f-c810-4b1a-9926-56ed78c92291
    resourceVersion: "572"
    uid: 2e2991fe-3b05-4e1b-9b96-e8cb47a691d6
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
      uid: 9f0f287f-c810-4b1a-9926-56ed78c92291
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:45Z"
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
    port: blue.web-1-qoqnjozngo
    uid: 9f0f287f-c810-4b1a-9926-56ed78c92291
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:43Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-2-mokxyiqpoy
    namespace: blue
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-2
      uid: 882a59e7-d023-4bce-b239-9004ecf32cd7
    resourceVersion: "580"
    uid: b545cd93-e641-4771-afe0-85dae08f1741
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
      uid: 882a59e7-d023-4bce-b239-9004ecf32cd7
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:45Z"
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
    port: blue.web-2-mokxyiqpoy
    uid: 882a59e7-d023-4bce-b239-9004ecf32cd7
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:43Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-3-rjl5rda76d
    namespace: blue
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-3
      uid: d49780b6-bcca-4e36-8e0f-6b2845e480bc
    resourceVersion: "584"
    uid: 5b97e77a-0b2f-4c3d-8018-b40b38a9f843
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
      uid: d49780b6-bcca-4e36-8e0f-6b2845e480bc
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:45Z"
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
    port: blue.web-3-rjl5rda76d
    uid: d49780b6-bcca-4e36-8e0f-6b2845e480bc
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:57Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: guest-0-puujsx2335
    namespace: cafe
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: guest-0
      uid: ab704d7d-c4c9-496e-b475-88156f1def60
    resourceVersion: "1034"
    uid: 59fff2dd-59ae-4c8c-819e-1e71b0912dbf
  spec:
    addresses:
    - 10.244.0.6
    - fd00:10:244::6
    interface: eth0
    mac: 0a:58:0a:f4:00:06
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: guest-0
      uid: ab704d7d-c4c9-496e-b475-88156f1def60
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.6
    ipv6: fd00:10:244::6
    mac: 0a:58:0a:f4:00:06
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: cafe.guest-0-puujsx2335
    uid: ab704d7d-c4c9-496e-b475-88156f1def60
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:57Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-8686b7b457-28nrv-fd2akrpxdd
    namespace: cafe
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-8686b7b457-28nrv
      uid: 5031b01b-de7e-4f5a-b7bc-8b9cac5f1586
    resourceVersion: "972"
    uid: 3378ac0f-4f31-4c63-868b-c2bbdb6dcc1e
  spec:
    addresses:
    - 10.244.0.7
    - fd00:10:244::7
    interface: eth0
    mac: 0a:58:0a:f4:00:07
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: web-8686b7b457-28nrv
      uid: 5031b01b-de7e-4f5a-b7bc-8b9cac5f1586
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:01Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:01Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:01Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:01Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.7
    ipv6: fd00:10:244::7
    mac: 0a:58:0a:f4:00:07
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: cafe.web-8686b7b457-28nrv-fd2akrpxdd
    uid: 5031b01b-de7e-4f5a-b7bc-8b9cac5f1586
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:20:30Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-8686b7b457-6sk98-7zsuqhedru
    namespace: cafe
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-8686b7b457-6sk98
      uid: e2b153e4-045a-457f-ac8e-1d892196d93b
    resourceVersion: "1750"
    uid: b27305a5-c5a3-462e-b68a-9fc3936b3400
  spec:
    addresses:
    - 10.244.0.25
    - fd00:10:244::19
    interface: eth0
    mac: 0a:58:0a:f4:00:19
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: web-8686b7b457-6sk98
      uid: e2b153e4-045a-457f-ac8e-1d892196d93b
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:20:31Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:20:31Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:20:31Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:20:31Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.25
    ipv6: fd00:10:244::19
    mac: 0a:58:0a:f4:00:19
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: cafe.web-8686b7b457-6sk98-7zsuqhedru
    uid: e2b153e4-045a-457f-ac8e-1d892196d93b
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:56Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: client-0-2vq4cutm6i
    namespace: clinic
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: client-0
      uid: e27e84bd-7207-45a3-b620-5e3f03b2576c
    resourceVersion: "953"
    uid: c13aea3e-30fb-4365-87d8-9d47dbe7178a
  spec:
    addresses:
    - 10.244.0.3
    - fd00:10:244::3
    interface: eth0
    mac: 0a:58:0a:f4:00:03
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: client-0
      uid: e27e84bd-7207-45a3-b620-5e3f03b2576c
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:01Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:01Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:01Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:01Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.3
    ipv6: fd00:10:244::3
    mac: 0a:58:0a:f4:00:03
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: clinic.client-0-2vq4cutm6i
    uid: e27e84bd-7207-45a3-b620-5e3f03b2576c
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:56Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: other-0-ske2op3ace
    namespace: clinic
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: other-0
      uid: 5f1cbad4-7186-483c-8489-75cb5993a8dd
    resourceVersion: "1029"
    uid: ca33e97e-e657-4cb1-812b-91631181ddc5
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
      uid: 5f1cbad4-7186-483c-8489-75cb5993a8dd
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:05Z"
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
    port: clinic.other-0-ske2op3ace
    uid: 5f1cbad4-7186-483c-8489-75cb5993a8dd
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:56Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-0-opbymtdupt
    namespace: clinic
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-0
      uid: 33ea4971-a5a2-4946-90c0-7f641dceb514
    resourceVersion: "1020"
    uid: 0fb401fe-c5da-48d0-b862-372c424fb22c
  spec:
    addresses:
    - 10.244.0.2
    - fd00:10:244::2
    interface: eth0
    mac: 0a:58:0a:f4:00:02
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: web-0
      uid: 33ea4971-a5a2-4946-90c0-7f641dceb514
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:04Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:04Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:04Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:04Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.2
    ipv6: fd00:10:244::2
    mac: 0a:58:0a:f4:00:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: clinic.web-0-opbymtdupt
    uid: 33ea4971-a5a2-4946-90c0-7f641dceb514
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:22Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: hello-1-pd77ohgyx5
    namespace: default
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: hello-1
      uid: e65fd789-47f1-4e15-a349-33b7cd5d0084
    resourceVersion: "1501"
    uid: b53cdba7-cc73-4002-b15e-cc7722a2e5be
  spec:
    addresses:
    - 10.244.0.21
    - fd00:10:244::15
    interface: eth0
    mac: 0a:58:0a:f4:00:15
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: hello-1
      uid: e65fd789-47f1-4e15-a349-33b7cd5d0084
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:31Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:31Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:31Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:31Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.21
    ipv6: fd00:10:244::15
    mac: 0a:58:0a:f4:00:15
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: default.hello-1-pd77ohgyx5
    uid: e65fd789-47f1-4e15-a349-33b7cd5d0084
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:22Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: hello-2-hzijdfadwn
    namespace: default
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: hello-2
      uid: 83b1992e-ed59-434d-9c3c-7f0124a21861
    resourceVersion: "1495"
    uid: ee91de47-fd42-4ff6-8935-53aa5b184b50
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
      name: hello-2
      uid: 83b1992e-ed59-434d-9c3c-7f0124a21861
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:30Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:30Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:30Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:30Z"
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
    port: default.hello-2-hzijdfadwn
    uid: 83b1992e-ed59-434d-9c3c-7f0124a21861
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:13Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: db-0-d4ymks6eag
    namespace: depot
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: db-0
      uid: c8acd2f3-8b49-4b4a-825d-30e875a7a74c
    resourceVersion: "1521"
    uid: ee817f6f-f48e-491b-9d71-c76fd778e185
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
      uid: c8acd2f3-8b49-4b4a-825d-30e875a7a74c
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:23Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:23Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:23Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:33Z"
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
    port: depot.db-0-d4ymks6eag
    uid: c8acd2f3-8b49-4b4a-825d-30e875a7a74c
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:13Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: db-0-zmdi5r3tnl
    namespace: depot
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: db-0
      uid: c8acd2f3-8b49-4b4a-825d-30e875a7a74c
    resourceVersion: "1522"
    uid: af70396c-ae0d-4e9f-9cc7-0dc545194ee7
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
      uid: c8acd2f3-8b49-4b4a-825d-30e875a7a74c
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:23Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:23Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:23Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:33Z"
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
    port: depot.db-0-zmdi5r3tnl
    uid: c8acd2f3-8b49-4b4a-825d-30e875a7a74c
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:13Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-0-trgimpbrtr
    namespace: depot
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-0
      uid: 772e6fa2-8b7d-480b-b577-438f01474ccf
    resourceVersion: "1315"
    uid: e645a31a-4638-4794-9d06-a31e0de0cb94
  spec:
    addresses:
    - 10.13.0.2
    - fd00:10:13::2
    interface: eth0
    mac: 0a:58:0a:0d:00:02
    node: n2
    reclaimPolicy: Delete
    subnet: depot-web
    target:
      kind: Pod
      name: web-0
      uid: 772e6fa2-8b7d-480b-b577-438f01474ccf
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:18Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:18Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:18Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:18Z"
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
    port: depot.web-0-trgimpbrtr
    uid: 772e6fa2-8b7d-480b-b577-438f01474ccf
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:13Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: disk-0-vllj54cvdk
    namespace: disks
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: disk-0
      uid: 24cd69f4-cf69-43f9-9780-5903b6ad46ca
    resourceVersion: "1303"
    uid: 16658dc0-f9b3-4d1b-a4d5-e55f0f6ef3b5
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
      uid: 24cd69f4-cf69-43f9-9780-5903b6ad46ca
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:17Z"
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
    port: disks.disk-0-vllj54cvdk
    uid: 24cd69f4-cf69-43f9-9780-5903b6ad46ca
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:18Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: stock-0-jthjwvx6sm
    namespace: harbour
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: stock-0
      uid: 41dd5ec5-a7d2-4c25-9d60-46b5cafa1314
    resourceVersion: "1340"
    uid: c638331b-4584-45ca-b085-b7b246b41720
  spec:
    addresses:
    - 10.17.0.2
    interface: eth0
    mac: 0a:58:0a:11:00:02
    node: n3
    reclaimPolicy: Delete
    subnet: harbour-yard
    target:
      kind: Pod
      name: stock-0
      uid: 41dd5ec5-a7d2-4c25-9d60-46b5cafa1314
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:20Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:20Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:20Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:20Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    gateway: harbour-edge
    ipv4: 10.17.0.2
    mac: 0a:58:0a:11:00:02
    mtu: 1442
    node: n3
    observedGeneration: 1
    port: harbour.stock-0-jthjwvx6sm
    uid: 41dd5ec5-a7d2-4c25-9d60-46b5cafa1314
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"IP","metadata":{"annotations":{},"name":"stock-outside","namespace":"harbour"},"spec":{"addresses":["198.19.2.50"],"floating":true,"subnet":"routed-outside","target":{"kind":"Pod","name":"stock-0"}}}
    creationTimestamp: "2026-12-29T04:19:16Z"
    generation: 1
    name: stock-outside
    namespace: harbour
    resourceVersion: "1601"
    uid: fca1f026-46b2-4fcd-b827-60d2362f8fc4
  spec:
    addresses:
    - 198.19.2.50
    floating: true
    interface: eth0
    reclaimPolicy: Retain
    subnet: routed-outside
    target:
      kind: Pod
      name: stock-0
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:40Z"
      message: Through Gateway harbour-edge.
      observedGeneration: 1
      reason: Reachable
      status: "True"
      type: Ready
    gateway: harbour-edge
    ipv4: 198.19.2.50
    observedGeneration: 1
    translatedTo:
    - 10.17.0.2
    vpc: harbour
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:15Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: news-0-i7uuedaenp
    namespace: kiosk
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: news-0
      uid: 640ea6ed-b176-486a-ba43-da5d57ec2219
    resourceVersion: "1487"
    uid: a5a2be72-2463-47f0-9aff-91735d4b9c84
  spec:
    addresses:
    - 10.244.0.19
    - fd00:10:244::13
    interface: eth0
    mac: 0a:58:0a:f4:00:13
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: news-0
      uid: 640ea6ed-b176-486a-ba43-da5d57ec2219
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:25Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:25Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:25Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:29Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.19
    ipv6: fd00:10:244::13
    mac: 0a:58:0a:f4:00:13
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: kiosk.news-0-i7uuedaenp
    uid: 640ea6ed-b176-486a-ba43-da5d57ec2219
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:23Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: coredns-7b79859784-7prgz-fguunzxwgw
    namespace: kube-system
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: coredns-7b79859784-7prgz
      uid: 1db85ebb-6149-43cf-856c-ab5d85d96e76
    resourceVersion: "1462"
    uid: ea5b3bd4-9b07-4b9d-af54-1df19b6a985d
  spec:
    addresses:
    - 10.244.0.23
    - fd00:10:244::17
    interface: eth0
    mac: 0a:58:0a:f4:00:17
    node: n3
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: coredns-7b79859784-7prgz
      uid: 1db85ebb-6149-43cf-856c-ab5d85d96e76
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:27Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:27Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:27Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:27Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.23
    ipv6: fd00:10:244::17
    mac: 0a:58:0a:f4:00:17
    mtu: 1442
    node: n3
    observedGeneration: 1
    port: kube-system.coredns-7b79859784-7prgz-fguunzxwgw
    uid: 1db85ebb-6149-43cf-856c-ab5d85d96e76
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:26Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: coredns-7b79859784-nn9vn-pnibgaln4x
    namespace: kube-system
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: coredns-7b79859784-nn9vn
      uid: 32e23d3d-aaa0-4a2b-9550-6e295d1c7a60
    resourceVersion: "1500"
    uid: 62872c87-d03a-4145-b285-c6e547ff036e
  spec:
    addresses:
    - 10.244.0.24
    - fd00:10:244::18
    interface: eth0
    mac: 0a:58:0a:f4:00:18
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: coredns-7b79859784-nn9vn
      uid: 32e23d3d-aaa0-4a2b-9550-6e295d1c7a60
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:30Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:30Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:30Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:30Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.24
    ipv6: fd00:10:244::18
    mac: 0a:58:0a:f4:00:18
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: kube-system.coredns-7b79859784-nn9vn-pnibgaln4x
    uid: 32e23d3d-aaa0-4a2b-9550-6e295d1c7a60
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:50Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: bench-0-rnbwngbuni
    namespace: lab
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: bench-0
      uid: f840c6b2-0e86-45fc-95f6-b5c4b2c96ccb
    resourceVersion: "790"
    uid: 9e756d10-d1c9-4cfc-95b8-198fb06957f5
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
      uid: f840c6b2-0e86-45fc-95f6-b5c4b2c96ccb
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:54Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:54Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:54Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:54Z"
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
    port: lab.bench-0-rnbwngbuni
    uid: f840c6b2-0e86-45fc-95f6-b5c4b2c96ccb
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:50Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: bench-1-ez4734qlfu
    namespace: lab
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: bench-1
      uid: fb18acd6-aab2-404f-9baf-2e7b852de692
    resourceVersion: "831"
    uid: f26337be-e1c9-4c96-b311-ec6ba25140da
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
      uid: fb18acd6-aab2-404f-9baf-2e7b852de692
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:56Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:56Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:56Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:56Z"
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
    port: lab.bench-1-ez4734qlfu
    uid: fb18acd6-aab2-404f-9baf-2e7b852de692
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:50Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: mail-0-dhwb63ncm3
    namespace: lab
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: mail-0
      uid: 06fef6c9-1780-4264-a64f-e3163081e9ff
    resourceVersion: "788"
    uid: c8c1e6a3-ce9f-486d-adec-d16504e15abb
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
      uid: 06fef6c9-1780-4264-a64f-e3163081e9ff
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:54Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:54Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:54Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:54Z"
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
    port: lab.mail-0-dhwb63ncm3
    uid: 06fef6c9-1780-4264-a64f-e3163081e9ff
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:51Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: orders-0-ertnb6w2iz
    namespace: lab
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: orders-0
      uid: 654988d0-0f20-4b5c-ae3c-73f779cd122e
    resourceVersion: "803"
    uid: e1b5d019-fdac-491c-9a5c-0a05003467f3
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
      uid: 654988d0-0f20-4b5c-ae3c-73f779cd122e
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:55Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:55Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:55Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:55Z"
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
    port: lab.orders-0-ertnb6w2iz
    uid: 654988d0-0f20-4b5c-ae3c-73f779cd122e
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"IP","metadata":{"annotations":{},"name":"ledger-0","namespace":"ledger"},"spec":{"addresses":["10.3.0.10","fd00:10:3::10"],"mac":"0a:00:00:00:03:10","subnet":"ledger-members","target":{"kind":"Pod","name":"ledger-0"}}}
    creationTimestamp: "2026-12-29T04:18:46Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: ledger-0
    namespace: ledger
    resourceVersion: "769"
    uid: e3240539-4b77-4e75-95c8-4898e8aab006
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
    - lastTransitionTime: "2026-12-29T04:18:46Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:46Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:46Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:52Z"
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
    uid: 50b449f6-8e22-4fe1-8905-f1fad4f38b7d
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"IP","metadata":{"annotations":{},"name":"ledger-1","namespace":"ledger"},"spec":{"addresses":["10.3.0.11"],"subnet":"ledger-members","target":{"kind":"Pod","name":"ledger-1"}}}
    creationTimestamp: "2026-12-29T04:18:46Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: ledger-1
    namespace: ledger
    resourceVersion: "789"
    uid: f02072e4-2b67-47e6-b09a-fa477fd6ec8c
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
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:54Z"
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
    uid: 49f6ef69-8933-449f-af06-58d8d553b076
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:47Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: reader-szu2pyrjxn
    namespace: ledger
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: reader
      uid: 235dcacf-bca9-408c-a9e2-f60803e30967
    resourceVersion: "787"
    uid: 3c7dbd85-052c-430c-ad26-09f59a57c136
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
      uid: 235dcacf-bca9-408c-a9e2-f60803e30967
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:54Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:54Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:54Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:54Z"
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
    port: ledger.reader-szu2pyrjxn
    uid: 235dcacf-bca9-408c-a9e2-f60803e30967
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"IP","metadata":{"annotations":{},"name":"spare","namespace":"ledger"},"spec":{"addresses":["10.3.0.20"],"subnet":"ledger-members"}}
    creationTimestamp: "2026-12-29T04:18:47Z"
    generation: 1
    name: spare
    namespace: ledger
    resourceVersion: "626"
    uid: 0fbc3da8-9053-43e8-8299-3c6658dc819b
  spec:
    addresses:
    - 10.3.0.20
    interface: eth0
    reclaimPolicy: Retain
    subnet: ledger-members
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:47Z"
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
    creationTimestamp: "2026-12-29T04:18:59Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: desk-0-f6iehqrqvk
    namespace: lobby
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: desk-0
      uid: 6c2a9102-efeb-4a8c-bfad-13edc784166c
    resourceVersion: "1052"
    uid: f59846da-0fb2-43e4-8c7e-3684f973ae8d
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
      uid: 6c2a9102-efeb-4a8c-bfad-13edc784166c
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:07Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:07Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:07Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:07Z"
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
    port: lobby.desk-0-f6iehqrqvk
    uid: 6c2a9102-efeb-4a8c-bfad-13edc784166c
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:58Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: scraper-0-or6asb6dpl
    namespace: metrics
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: scraper-0
      uid: 61244f03-25c6-43d2-83fa-ff06bbc43969
    resourceVersion: "1042"
    uid: a30f93db-2be0-4698-b72a-44ff085053c3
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
      uid: 61244f03-25c6-43d2-83fa-ff06bbc43969
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:06Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:06Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:06Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:06Z"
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
    port: metrics.scraper-0-or6asb6dpl
    uid: 61244f03-25c6-43d2-83fa-ff06bbc43969
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:11Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: miller-0-qmufremgw5
    namespace: mill
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: miller-0
      uid: 243b6a93-a231-44ab-8a99-11ab2f767a36
    resourceVersion: "1299"
    uid: a2428484-1db6-43bf-8dd8-146573dc90ff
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
      uid: 243b6a93-a231-44ab-8a99-11ab2f767a36
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:17Z"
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
    port: mill.miller-0-qmufremgw5
    uid: 243b6a93-a231-44ab-8a99-11ab2f767a36
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:11Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: orders-0-4f3q26warj
    namespace: mill
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: orders-0
      uid: e06320fd-761c-440b-ab19-4ebabaf21104
    resourceVersion: "1454"
    uid: 1920a32f-24a5-4096-bb01-c1ecd4c5a907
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
      uid: e06320fd-761c-440b-ab19-4ebabaf21104
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:21Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:21Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:21Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:26Z"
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
    port: mill.orders-0-4f3q26warj
    uid: e06320fd-761c-440b-ab19-4ebabaf21104
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:48Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: desk-0-4d62hgrsyx
    namespace: office
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: desk-0
      uid: fd9df58c-3c44-4a3f-abf4-a91305facd3e
    resourceVersion: "773"
    uid: ea5f9434-538b-4be2-ae50-a69857d87b6e
  spec:
    addresses:
    - 10.4.0.2
    - fd00:10:4::2
    interface: eth0
    mac: 0a:58:0a:04:00:02
    node: n1
    reclaimPolicy: Delete
    subnet: office-desks
    target:
      kind: Pod
      name: desk-0
      uid: fd9df58c-3c44-4a3f-abf4-a91305facd3e
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:53Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:53Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:53Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:53Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.4.0.2
    ipv6: fd00:10:4::2
    mac: 0a:58:0a:04:00:02
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: office.desk-0-4d62hgrsyx
    uid: fd9df58c-3c44-4a3f-abf4-a91305facd3e
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:48Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: desk-1-o55xwwkcyn
    namespace: office
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: desk-1
      uid: 55742150-6873-405a-a17b-92499a1381f7
    resourceVersion: "817"
    uid: 92737585-771a-4cb2-b289-d005230930a1
  spec:
    addresses:
    - 10.4.0.3
    - fd00:10:4::3
    interface: eth0
    mac: 0a:58:0a:04:00:03
    node: n2
    reclaimPolicy: Delete
    subnet: office-desks
    target:
      kind: Pod
      name: desk-1
      uid: 55742150-6873-405a-a17b-92499a1381f7
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:55Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:55Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:55Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:55Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.4.0.3
    ipv6: fd00:10:4::3
    mac: 0a:58:0a:04:00:03
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: office.desk-1-o55xwwkcyn
    uid: 55742150-6873-405a-a17b-92499a1381f7
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:48Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: safe-0-ynyk2iout2
    namespace: office
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: safe-0
      uid: 83420753-2040-4ada-a45d-214933eabda0
    resourceVersion: "774"
    uid: 8b7e6208-45dc-47a3-a56c-e2a46395e9bf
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
      uid: 83420753-2040-4ada-a45d-214933eabda0
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:53Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:53Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:53Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:53Z"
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
    port: office.safe-0-ynyk2iout2
    uid: 83420753-2040-4ada-a45d-214933eabda0
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:13Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: wages-0-uuhoz3rk43
    namespace: payroll
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: wages-0
      uid: b60c619c-8a05-45f4-a3e8-cced17459a9f
    resourceVersion: "1372"
    uid: fda06adb-a322-4338-88e2-d17d701aaabc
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
      uid: b60c619c-8a05-45f4-a3e8-cced17459a9f
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:22Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:22Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:22Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:22Z"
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
    port: payroll.wages-0-uuhoz3rk43
    uid: b60c619c-8a05-45f4-a3e8-cced17459a9f
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:58Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: belt-0-crsut32dpp
    namespace: plant
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: belt-0
      uid: 387b4bc8-c78d-4867-b3fa-04f39a11e35c
    resourceVersion: "1037"
    uid: 89a19bb0-febc-43d6-8179-e61246469c38
  spec:
    addresses:
    - 10.244.0.11
    - fd00:10:244::b
    interface: eth0
    mac: 0a:58:0a:f4:00:0b
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: belt-0
      uid: 387b4bc8-c78d-4867-b3fa-04f39a11e35c
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.11
    ipv6: fd00:10:244::b
    mac: 0a:58:0a:f4:00:0b
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: plant.belt-0-crsut32dpp
    uid: 387b4bc8-c78d-4867-b3fa-04f39a11e35c
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:58Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: press-0-yvtcmcoohn
    namespace: plant
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: press-0
      uid: 09e7da5c-c58f-4824-b567-6547a5d1646c
    resourceVersion: "981"
    uid: edf1bf4d-8426-4618-8934-072a3efd69e9
  spec:
    addresses:
    - 10.244.0.12
    - fd00:10:244::c
    interface: eth0
    mac: 0a:58:0a:f4:00:0c
    node: n2
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: press-0
      uid: 09e7da5c-c58f-4824-b567-6547a5d1646c
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:02Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:02Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:02Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:02Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.12
    ipv6: fd00:10:244::c
    mac: 0a:58:0a:f4:00:0c
    mtu: 1442
    node: n2
    observedGeneration: 1
    port: plant.press-0-yvtcmcoohn
    uid: 09e7da5c-c58f-4824-b567-6547a5d1646c
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:14Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: front-0-a43w5fcnwj
    namespace: portal
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: front-0
      uid: 1cf4c0d2-e1bd-406b-91dc-a89def5d8881
    resourceVersion: "1477"
    uid: e160670f-f7da-4c27-aef6-ecb571c00704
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
      uid: 1cf4c0d2-e1bd-406b-91dc-a89def5d8881
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:24Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:24Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:24Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:28Z"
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
    port: portal.front-0-a43w5fcnwj
    uid: 1cf4c0d2-e1bd-406b-91dc-a89def5d8881
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:14Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: news-0-ru3krl7dkk
    namespace: portal
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: news-0
      uid: a0b6ea82-4e68-403e-a6f4-e683fd376b9b
    resourceVersion: "1485"
    uid: 938d8023-dfd5-4e94-a62e-67788aaeddde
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
      uid: a0b6ea82-4e68-403e-a6f4-e683fd376b9b
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:24Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:24Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:24Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:29Z"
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
    port: portal.news-0-ru3krl7dkk
    uid: a0b6ea82-4e68-403e-a6f4-e683fd376b9b
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:14Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: desk-0-eqlyklbfky
    namespace: press
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: desk-0
      uid: 56582c06-303f-4814-a086-92ec38f429e1
    resourceVersion: "1482"
    uid: 17eca26a-5fb6-4e24-b8f1-3735162708ad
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
      uid: 56582c06-303f-4814-a086-92ec38f429e1
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:25Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:25Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:25Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:29Z"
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
    port: press.desk-0-eqlyklbfky
    uid: 56582c06-303f-4814-a086-92ec38f429e1
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:42Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-0-sx62tcaqto
    namespace: red
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-0
      uid: 21b2a702-ecad-4c50-b339-200a7f8a58a0
    resourceVersion: "562"
    uid: 4a1147b1-9a6f-4c12-a4d0-8d2eb0af186f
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
      uid: 21b2a702-ecad-4c50-b339-200a7f8a58a0
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:44Z"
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
    port: red.web-0-sx62tcaqto
    uid: 21b2a702-ecad-4c50-b339-200a7f8a58a0
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:42Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-1-foem7hs6fp
    namespace: red
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-1
      uid: a5cbe127-ca14-4f21-b4d3-a63cadfcbcad
    resourceVersion: "561"
    uid: 15f8f9ab-2ec7-4235-954b-7befff814406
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
      uid: a5cbe127-ca14-4f21-b4d3-a63cadfcbcad
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:44Z"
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
    port: red.web-1-foem7hs6fp
    uid: a5cbe127-ca14-4f21-b4d3-a63cadfcbcad
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:42Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-2-zjozzp2uzq
    namespace: red
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-2
      uid: 4f216154-b815-4f4b-afda-acc100ac0784
    resourceVersion: "593"
    uid: 8531eef4-5f9b-446d-b90c-1377c5bdd5a8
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
      uid: 4f216154-b815-4f4b-afda-acc100ac0784
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:46Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:46Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:46Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:46Z"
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
    port: red.web-2-zjozzp2uzq
    uid: 4f216154-b815-4f4b-afda-acc100ac0784
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:21Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: records-0-z7mit54i66
    namespace: registry-office
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: records-0
      uid: 6d0db2aa-88a6-4ca5-bf55-248b90766c05
    resourceVersion: "1496"
    uid: 6d79ed6f-0116-4979-ab23-91e86d7ec151
  spec:
    addresses:
    - 10.244.0.20
    - fd00:10:244::14
    interface: eth0
    mac: 0a:58:0a:f4:00:14
    node: n1
    reclaimPolicy: Delete
    subnet: default
    target:
      kind: Pod
      name: records-0
      uid: 6d0db2aa-88a6-4ca5-bf55-248b90766c05
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:30Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:30Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:30Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:30Z"
      message: ""
      observedGeneration: 1
      reason: PortUp
      status: "True"
      type: Ready
    ipv4: 10.244.0.20
    ipv6: fd00:10:244::14
    mac: 0a:58:0a:f4:00:14
    mtu: 1442
    node: n1
    observedGeneration: 1
    port: registry-office.records-0-z7mit54i66
    uid: 6d0db2aa-88a6-4ca5-bf55-248b90766c05
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:46Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: batch-0-iq6envoivz
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: batch-0
      uid: a6aff4e3-c3ef-41c4-b139-40bb21679bf8
    resourceVersion: "763"
    uid: 25c8204f-6fe7-49a9-94a4-5d98ba727b8f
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
      uid: a6aff4e3-c3ef-41c4-b139-40bb21679bf8
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:52Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:52Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:52Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:52Z"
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
    port: shop.batch-0-iq6envoivz
    uid: a6aff4e3-c3ef-41c4-b139-40bb21679bf8
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:45Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: db-0-ugk7ihnmqc
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: db-0
      uid: 14387eec-a9b0-438f-a80d-d8d3772e1e5c
    resourceVersion: "686"
    uid: 435a4c8e-a23f-45e3-8a95-6f024f1ff2d6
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
      uid: 14387eec-a9b0-438f-a80d-d8d3772e1e5c
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:49Z"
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
    port: shop.db-0-ugk7ihnmqc
    uid: 14387eec-a9b0-438f-a80d-d8d3772e1e5c
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:46Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: db-1-y2nlbocmjw
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: db-1
      uid: f2554788-4eb9-4567-917a-0229df3656d5
    resourceVersion: "761"
    uid: 6f7cd9c3-5d8b-40d7-a23b-4afd994e2774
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
      uid: f2554788-4eb9-4567-917a-0229df3656d5
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:52Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:52Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:52Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:52Z"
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
    port: shop.db-1-y2nlbocmjw
    uid: f2554788-4eb9-4567-917a-0229df3656d5
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:45Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-0-atc6b2r7gc
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-0
      uid: 9a651302-30b0-4aea-8458-07d60db0aae1
    resourceVersion: "614"
    uid: 65812373-4cda-4687-8297-15b579714ffd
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
      uid: 9a651302-30b0-4aea-8458-07d60db0aae1
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:47Z"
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
    port: shop.web-0-atc6b2r7gc
    uid: 9a651302-30b0-4aea-8458-07d60db0aae1
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:45Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: web-1-3xip24jgt2
    namespace: shop
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: web-1
      uid: 88b00762-b82c-4169-b27a-15035f045e9c
    resourceVersion: "684"
    uid: 6f4e847f-df05-432a-aa45-6fe13960ceb4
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
      uid: 88b00762-b82c-4169-b27a-15035f045e9c
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:49Z"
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
    port: shop.web-1-3xip24jgt2
    uid: 88b00762-b82c-4169-b27a-15035f045e9c
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:09Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: db-0-jepjfufbui
    namespace: store
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: db-0
      uid: 25efd25b-13fb-4f34-b784-2a2829db3075
    resourceVersion: "1429"
    uid: 75eaa9d7-231f-4d1d-b24b-3fb0ed16f15d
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
      uid: 25efd25b-13fb-4f34-b784-2a2829db3075
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:19Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:19Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:19Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:24Z"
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
    port: store.db-0-jepjfufbui
    uid: 25efd25b-13fb-4f34-b784-2a2829db3075
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"IP","metadata":{"annotations":{},"name":"db-outside","namespace":"store"},"spec":{"addresses":["198.18.0.50","2001:db8:18::50"],"floating":true,"subnet":"campus-200","target":{"kind":"Pod","name":"db-0"}}}
    creationTimestamp: "2026-12-29T04:19:05Z"
    generation: 1
    name: db-outside
    namespace: store
    resourceVersion: "1097"
    uid: 64dab002-b33a-4fb0-84ca-a124eaebab63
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
    - lastTransitionTime: "2026-12-29T04:19:06Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:06Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:06Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:06Z"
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
    creationTimestamp: "2026-12-29T04:19:08Z"
    generation: 2
    labels:
      subnetes.io/managed-by: controller
    name: service-till-6t2cs3zf5t
    namespace: store
    ownerReferences:
    - apiVersion: v1
      kind: Service
      name: till
      uid: 77618eb6-8839-4877-a416-43689adf7694
    resourceVersion: "1086"
    uid: 12261c51-df16-4a56-85e6-fbb14224ff05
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
      uid: 77618eb6-8839-4877-a416-43689adf7694
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:08Z"
      message: ""
      observedGeneration: 2
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:08Z"
      message: ""
      observedGeneration: 2
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:08Z"
      message: ""
      observedGeneration: 2
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:08Z"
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
    port: store.service-till-6t2cs3zf5t
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:09Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: till-0-bpcqntfhmt
    namespace: store
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: till-0
      uid: 78a09533-31f5-4ab8-b167-f7bbee2d83dd
    resourceVersion: "1236"
    uid: 07596877-81b4-498e-9f12-8943ea74e112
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
      uid: 78a09533-31f5-4ab8-b167-f7bbee2d83dd
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:14Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:14Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:14Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:14Z"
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
    port: store.till-0-bpcqntfhmt
    uid: 78a09533-31f5-4ab8-b167-f7bbee2d83dd
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"IP","metadata":{"annotations":{},"name":"archive-0","namespace":"studio"},"spec":{"addresses":["10.6.0.200"],"subnet":"studio-floor","target":{"kind":"Pod","name":"archive-0"}}}
    creationTimestamp: "2026-12-29T04:18:51Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: archive-0
    namespace: studio
    resourceVersion: "940"
    uid: dc5a5fe1-f06a-481a-a66d-89c5a539721c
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
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:00Z"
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
    uid: 7e5d84ea-bc47-458c-a6d5-cd90dd077433
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:55Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: edit-0-inucfa26kr
    namespace: studio
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: edit-0
      uid: 89d8e2e7-44b6-41dc-9fc0-3ad57031ece3
    resourceVersion: "991"
    uid: f712689c-817d-4d39-a021-d032176213ed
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
      uid: 89d8e2e7-44b6-41dc-9fc0-3ad57031ece3
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:03Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:03Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:03Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:03Z"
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
    port: studio.edit-0-inucfa26kr
    uid: 89d8e2e7-44b6-41dc-9fc0-3ad57031ece3
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:55Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: edit-1-lq36ndugrm
    namespace: studio
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: edit-1
      uid: 03420f2b-c2a2-42c5-9305-26069ef0b589
    resourceVersion: "938"
    uid: 6d0f72df-e9ce-4bdd-9f6c-a5f1c05c461b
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
      uid: 03420f2b-c2a2-42c5-9305-26069ef0b589
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:00Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:00Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:00Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:00Z"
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
    port: studio.edit-1-lq36ndugrm
    uid: 03420f2b-c2a2-42c5-9305-26069ef0b589
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:54Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: render-0-62ynpdhrip
    namespace: studio
    ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: render-0
      uid: a2ec117e-5c04-436e-bbf0-563f08d095f9
    resourceVersion: "995"
    uid: bdcbf401-ebac-4798-ba3d-49db8609a37c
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
      uid: a2ec117e-5c04-436e-bbf0-563f08d095f9
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:03Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:03Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:03Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:03Z"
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
    port: studio.render-0-62ynpdhrip
    uid: a2ec117e-5c04-436e-bbf0-563f08d095f9
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:19:16Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    labels:
      subnetes.io/managed-by: controller
    name: gateway-harbour-edge-pbag33bzxm
    namespace: subnetes-system
    ownerReferences:
    - apiVersion: subnetes.io/v1alpha1
      kind: Gateway
      name: harbour-edge
      uid: fef64274-ae8e-4e27-a3f8-21b8d03cf55d
    resourceVersion: "1294"
    uid: be154218-847f-4733-b81a-aa08fcfad285
  spec:
    addresses:
    - 198.19.2.10
    interface: eth0
    reclaimPolicy: Delete
    subnet: routed-outside
    target:
      kind: Gateway
      name: harbour-edge
      uid: fef64274-ae8e-4e27-a3f8-21b8d03cf55d
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: In use by gateways.subnetes.io harbour-edge.
      observedGeneration: 1
      reason: Reserved
      status: "True"
      type: Ready
    ipv4: 198.19.2.10
    mac: 0a:58:c6:13:02:0a
    mtu: 1442
    observedGeneration: 1
    port: gateway/harbour-edge/external
- apiVersion: subnetes.io/v1alpha1
  kind: IP
  metadata:
    creationTimestamp: "2026-12-29T04:18:49Z"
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
      uid: 46d398b4-da1e-4a50-a04f-04f838e7c6e0
    resourceVersion: "711"
    uid: 3b4f3a35-d2a1-4d11-8823-b41e333aed06
  spec:
    addresses:
    - 192.0.2.102
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-100
    target:
      kind: Gateway
      name: lab-edge
      uid: 46d398b4-da1e-4a50-a04f-04f838e7c6e0
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:50Z"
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
    creationTimestamp: "2026-12-29T04:18:49Z"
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
      uid: 46d398b4-da1e-4a50-a04f-04f838e7c6e0
    resourceVersion: "708"
    uid: be4f4b75-8424-4e1b-8a6b-57442cf0bb7d
  spec:
    addresses:
    - 2001:db8:2::100
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-100
    target:
      kind: Gateway
      name: lab-edge
      uid: 46d398b4-da1e-4a50-a04f-04f838e7c6e0
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:50Z"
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
    creationTimestamp: "2026-12-29T04:18:49Z"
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
      uid: 46d398b4-da1e-4a50-a04f-04f838e7c6e0
    resourceVersion: "712"
    uid: f029d875-f41a-40e3-99df-c30f5ad50022
  spec:
    addresses:
    - 192.0.2.101
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-100
    target:
      kind: Gateway
      name: lab-edge
      uid: 46d398b4-da1e-4a50-a04f-04f838e7c6e0
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:50Z"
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
    creationTimestamp: "2026-12-29T04:18:49Z"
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
      uid: 46d398b4-da1e-4a50-a04f-04f838e7c6e0
    resourceVersion: "704"
    uid: 0a47d45a-4d7d-4417-bbc9-d8e066964c79
  spec:
    addresses:
    - 192.0.2.100
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-100
    target:
      kind: Gateway
      name: lab-edge
      uid: 46d398b4-da1e-4a50-a04f-04f838e7c6e0
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:50Z"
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
    creationTimestamp: "2026-12-29T04:19:05Z"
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
      uid: 097957f6-0a24-48ce-a455-7c89c9dde26a
    resourceVersion: "1032"
    uid: 8e2009e1-38ac-4713-b1e4-089b8decb64a
  spec:
    addresses:
    - 198.18.0.10
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-200
    target:
      kind: Gateway
      name: store-edge
      uid: 097957f6-0a24-48ce-a455-7c89c9dde26a
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:05Z"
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
    creationTimestamp: "2026-12-29T04:19:05Z"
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
      uid: 097957f6-0a24-48ce-a455-7c89c9dde26a
    resourceVersion: "1039"
    uid: 37f37ca7-fc8b-413e-ac89-8632eb4d76b9
  spec:
    addresses:
    - 2001:db8:18::10
    interface: eth0
    reclaimPolicy: Delete
    subnet: campus-200
    target:
      kind: Gateway
      name: store-edge
      uid: 097957f6-0a24-48ce-a455-7c89c9dde26a
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:05Z"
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
        {"apiVersion":"subnetes.io/v1alpha1","kind":"LoadBalancerIPPool","metadata":{"annotations":{},"name":"kiosk"},"spec":{"cidrs":["198.19.1.0/24"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"kiosk"}}}}
    creationTimestamp: "2026-12-29T04:19:16Z"
    generation: 1
    name: kiosk
    resourceVersion: "1302"
    uid: 880a19df-a345-497c-a0c7-cfcc11e61ca9
  spec:
    cidrs:
    - 198.19.1.0/24
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: kiosk
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    ipv4:
      available: "255"
      total: "256"
      used: "1"
    observedGeneration: 1
    ranges:
    - 198.19.1.0/24
- apiVersion: subnetes.io/v1alpha1
  kind: LoadBalancerIPPool
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"LoadBalancerIPPool","metadata":{"annotations":{},"name":"store-services"},"spec":{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"store"}},"subnet":"campus-200"}}
    creationTimestamp: "2026-12-29T04:19:06Z"
    generation: 1
    name: store-services
    resourceVersion: "1121"
    uid: 7b478246-bad7-43a3-9dfa-639fef858cdc
  spec:
    namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: store
    subnet: campus-200
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:07Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:07Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:07Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:07Z"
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
    creationTimestamp: "2026-12-29T04:18:55Z"
    generation: 1
    name: look
    namespace: clinic
    resourceVersion: "2100"
    uid: 1f851b16-1e93-4a31-9b98-7c3df8da6ae0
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
    - lastTransitionTime: "2026-12-29T04:18:55Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:21:36Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:21:36Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:21:37Z"
      message: ""
      observedGeneration: 1
      reason: Mirroring
      status: "True"
      type: Ready
    expiresAt: "2026-12-29T04:28:55Z"
    mechanism: OpenVSwitch
    nodeCount: 1
    nodes:
    - n1
    observedGeneration: 1
    pods: 1
    sink: mirror0 on the nodes
    startedAt: "2026-12-29T04:18:55Z"
- apiVersion: subnetes.io/v1alpha1
  kind: NetworkAttachment
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"NetworkAttachment","metadata":{"annotations":{},"name":"storage","namespace":"depot"},"spec":{"interface":"net1","podSelector":{"matchLabels":{"app":"db"}},"subnet":"disks-storage"}}
    creationTimestamp: "2026-12-29T04:19:12Z"
    generation: 1
    name: storage
    namespace: depot
    resourceVersion: "1212"
    uid: 7087a72d-4c3f-4d23-8c59-b425a473871c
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
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:12Z"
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
    creationTimestamp: "2026-12-29T04:18:18Z"
    generation: 2
    name: default
    resourceVersion: "2096"
    uid: 2c05bc0e-ed0e-4b48-8459-73447f71b666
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
    - lastTransitionTime: "2026-12-29T04:18:20Z"
      message: ""
      observedGeneration: 2
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:20Z"
      message: ""
      observedGeneration: 2
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:20Z"
      message: ""
      observedGeneration: 2
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:20Z"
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
    creationTimestamp: "2026-12-29T04:19:37Z"
    generation: 4
    name: n1
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n1
      uid: 7ff27d16-e7f4-45cb-9166-13b08d1f2bae
    resourceVersion: "1909"
    uid: 9c7c0b43-f08a-4d39-9fcd-50014e00a0a4
  spec:
    expired: {}
    names:
      '*.agency.example':
      - 198.51.100.1
      - 2001:db8:51::1
  status:
    conditions: []
    observedGeneration: 4
    revision: 75
- apiVersion: subnetes.io/v1alpha1
  kind: NodeNames
  metadata:
    creationTimestamp: "2026-12-29T04:19:34Z"
    generation: 2
    name: n2
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n2
      uid: 0b828a98-07b6-4043-8f79-43c569cd60c6
    resourceVersion: "1529"
    uid: 13cd2085-8cb0-4291-abc0-69f0da0f4f86
  spec:
    expired: {}
    names:
      '*.agency.example': []
  status:
    conditions: []
    observedGeneration: 2
    revision: 66
- apiVersion: subnetes.io/v1alpha1
  kind: NodeNames
  metadata:
    creationTimestamp: "2026-12-29T04:19:28Z"
    generation: 2
    name: n3
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n3
      uid: 072569cc-d1bb-4906-8a16-b58a767fb0f7
    resourceVersion: "1476"
    uid: 25d2751d-e119-499f-b27e-1745949396b1
  spec:
    expired: {}
    names:
      '*.agency.example': []
  status:
    conditions: []
    observedGeneration: 2
    revision: 63
- apiVersion: subnetes.io/v1alpha1
  kind: NodeNetwork
  metadata:
    creationTimestamp: "2026-12-29T04:18:20Z"
    generation: 1
    name: n1
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n1
      uid: 7ff27d16-e7f4-45cb-9166-13b08d1f2bae
    resourceVersion: "2099"
    uid: aabdb66c-a546-4987-8db4-a4643b67b8b0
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
    bgp:
      localASN: 65001
      prefixes:
      - 198.19.1.80/32
      - 198.19.2.10/32
      - 198.19.2.50/32
      sessions:
      - announced: 3
        learnt: 0
        peer: fabric
        router: 172.30.0.254
        since: "2026-12-29T04:19:26Z"
        state: Established
    bridges:
    - br-campus
    - br-int
    - br-phy
    - br-routed
    chassis: n1
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:25Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:26Z"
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
    ports: 33
    providerNetworks:
    - bridge: br-campus
      interface: eth1
      name: campus
      state: Ready
    - bridge: br-routed
      interface: spa45814b0202
      name: routed
      state: Ready
    tunnel:
      address: 172.30.0.11
      encapsulation: Geneve
      mtu: 1442
    versions:
      agent: 0.2.0
      kernel: 7.3.0-fc-v793
      openvswitch: 3.5.0
      ovn: 25.03.0
- apiVersion: subnetes.io/v1alpha1
  kind: NodeNetwork
  metadata:
    creationTimestamp: "2026-12-29T04:18:20Z"
    generation: 1
    name: n2
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n2
      uid: 0b828a98-07b6-4043-8f79-43c569cd60c6
    resourceVersion: "2193"
    uid: 2eaa1ded-75ee-48c9-829f-579be1f53392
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
    bgp:
      localASN: 65001
      prefixes:
      - 198.19.1.80/32
      sessions:
      - announced: 1
        learnt: 0
        peer: fabric
        router: 172.30.0.254
        since: "2026-12-29T04:21:13Z"
        state: Established
    bridges:
    - br-campus
    - br-int
    - br-phy
    - br-routed
    chassis: n2
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:25Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:26Z"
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
    ports: 24
    providerNetworks:
    - bridge: br-campus
      interface: eth1
      name: campus
      state: Ready
    - bridge: br-routed
      interface: spa45814b0202
      name: routed
      state: Ready
    tunnel:
      address: 172.30.0.12
      encapsulation: Geneve
      mtu: 1442
    versions:
      agent: 0.2.0
      kernel: 7.3.0-fc-v793
      openvswitch: 3.5.0
      ovn: 25.03.0
- apiVersion: subnetes.io/v1alpha1
  kind: NodeNetwork
  metadata:
    creationTimestamp: "2026-12-29T04:18:21Z"
    generation: 1
    name: n3
    ownerReferences:
    - apiVersion: v1
      kind: Node
      name: n3
      uid: 072569cc-d1bb-4906-8a16-b58a767fb0f7
    resourceVersion: "1858"
    uid: 6bdb01ca-4483-4a4c-b025-6e26a2bebd13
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
    bgp:
      localASN: 65001
      prefixes:
      - 198.19.1.80/32
      sessions:
      - announced: 1
        learnt: 0
        peer: fabric
        router: 172.30.0.254
        since: "2026-12-29T04:19:19Z"
        state: Established
    bridges:
    - br-campus
    - br-int
    - br-phy
    - br-routed
    chassis: n3
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:25Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:26Z"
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
    ports: 2
    providerNetworks:
    - bridge: br-campus
      interface: eth1
      name: campus
      state: Ready
    - bridge: br-routed
      interface: spa45814b0202
      name: routed
      state: Ready
    tunnel:
      address: 172.30.0.13
      encapsulation: Geneve
      mtu: 1442
    versions:
      agent: 0.2.0
      kernel: 7.3.0-fc-v793
      openvswitch: 3.5.0
      ovn: 25.03.0
- apiVersion: subnetes.io/v1alpha1
  kind: ProviderNetwork
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"ProviderNetwork","metadata":{"annotations":{},"name":"campus"},"spec":{"uplinks":[{"interface":"eth1"}]}}
    creationTimestamp: "2026-12-29T04:18:48Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: campus
    resourceVersion: "1550"
    uid: 6dd2df59-d921-4d0a-a3b8-82d069807fe4
  spec:
    uplinks:
    - interface: eth1
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:37Z"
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
  kind: ProviderNetwork
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"ProviderNetwork","metadata":{"annotations":{},"name":"routed"},"spec":{"uplinks":[{"routed":true}]}}
    creationTimestamp: "2026-12-29T04:19:15Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: routed
    resourceVersion: "1587"
    uid: ce634b6b-8ec7-4723-bfaa-e215a426c21e
  spec:
    uplinks:
    - routed: true
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:17Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:39Z"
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
    creationTimestamp: "2026-12-29T04:18:50Z"
    generation: 1
    name: render
    namespace: studio
    resourceVersion: "2074"
    uid: 8f149e18-529d-48cb-8f53-4025e9519a51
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
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:51Z"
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
    creationTimestamp: "2026-12-29T04:19:13Z"
    generation: 1
    name: wages
    namespace: payroll
    resourceVersion: "2150"
    uid: d5de7a93-c7ad-4c34-a2d2-db8bbcce0f1f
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
    - lastTransitionTime: "2026-12-29T04:19:13Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:13Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:13Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:21:43Z"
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
    creationTimestamp: "2026-12-29T04:19:13Z"
    generation: 1
    name: front
    namespace: portal
    resourceVersion: "2149"
    uid: 1f2069d0-a0fd-429e-8e60-a48e9b4fd521
  spec:
    ingress:
    - name: everybody
    podSelector:
      matchLabels:
        role: front
  status:
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:13Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:13Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:13Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:21:43Z"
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
    creationTimestamp: "2026-12-29T04:19:10Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: bakery-floor
    resourceVersion: "1185"
    uid: 5ac9a06f-c973-4edb-9d48-ba43d01b4903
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
    cidrs:
    - 10.13.0.0/24
    - fd00:10:13::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:11Z"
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
    creationTimestamp: "2026-12-29T04:18:41Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: blue-web
    resourceVersion: "558"
    uid: b2b28ecf-8d3a-4028-8b7b-2fb25e1099ea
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
    cidrs:
    - 10.1.0.0/24
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:42Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:42Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:42Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:43Z"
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
    creationTimestamp: "2026-12-29T04:18:48Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: campus-100
    resourceVersion: "770"
    uid: b1935c1b-388d-4b34-84a2-d5792c47e856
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
    cidrs:
    - 192.0.2.0/24
    - 2001:db8:2::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:52Z"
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
    creationTimestamp: "2026-12-29T04:19:04Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: campus-200
    resourceVersion: "1118"
    uid: c4721641-fd55-4155-af99-870eff304498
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
    cidrs:
    - 198.18.0.0/24
    - 2001:db8:18::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:04Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:04Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:04Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:06Z"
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
    creationTimestamp: "2026-12-29T04:18:21Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: default
    resourceVersion: "2192"
    uid: becfa9cc-042b-47dc-b05e-d305bbf1b88e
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
    cidrs:
    - 10.244.0.0/16
    - fd00:10:244::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:21:43Z"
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
      available: "65510"
      lastAllocated: 10.244.0.29
      total: "65533"
      used: "23"
    ipv6:
      available: "18446744073709551463"
      lastAllocated: fd00:10:244::1d
      total: "18446744073709551486"
      used: "23"
    logicalSwitch: subnet/default
    mtu: 1442
    namespaces:
      serving: 16
      shadowed: []
    observedGeneration: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Subnet
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"depot-web"},"spec":{"cidrs":["10.13.0.0/24","fd00:10:13::/64"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"depot"}},"vpc":"depot"}}
    creationTimestamp: "2026-12-29T04:19:12Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: depot-web
    resourceVersion: "1275"
    uid: ca53e1bf-6f61-4ed7-9e3a-3502726037ab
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
    cidrs:
    - 10.13.0.0/24
    - fd00:10:13::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:13Z"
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
    creationTimestamp: "2026-12-29T04:19:12Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: disks-storage
    resourceVersion: "1276"
    uid: 8cfa366f-82b5-414c-91a1-bf1b3a95d295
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
    cidrs:
    - 10.13.0.0/24
    - fd00:10:13::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:13Z"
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
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"harbour-yard"},"spec":{"cidrs":["10.17.0.0/24"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"harbour"}},"vpc":"harbour"}}
    creationTimestamp: "2026-12-29T04:19:16Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: harbour-yard
    resourceVersion: "1360"
    uid: 5a83fc28-dda5-4652-9422-0dec1182c4fa
  spec:
    allowedNamespaces:
      from: Served
    cidrs:
    - 10.17.0.0/24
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
        kubernetes.io/metadata.name: harbour
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: Overlay
    vpc: harbour
  status:
    cidrs:
    - 10.17.0.0/24
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:16Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:16Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:16Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:16Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    egress:
      gateways: []
      mode: None
    gateways:
    - 10.17.0.1
    ipv4:
      available: "252"
      lastAllocated: 10.17.0.2
      total: "253"
      used: "1"
    logicalSwitch: subnet/harbour-yard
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
    creationTimestamp: "2026-12-29T04:18:49Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: lab-benches
    resourceVersion: "2044"
    uid: fbfdf4ac-475b-43e9-9831-4c562daf91e7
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
    cidrs:
    - 10.5.0.0/24
    - fd00:10:5::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:21:19Z"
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
    creationTimestamp: "2026-12-29T04:18:49Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: lab-mail
    resourceVersion: "2042"
    uid: 4a90e024-3c47-4e7c-831a-756eab35894c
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
    cidrs:
    - 10.5.1.0/24
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:50Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:21:19Z"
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
    creationTimestamp: "2026-12-29T04:18:46Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: ledger-members
    resourceVersion: "646"
    uid: 2b46678d-5a76-4789-96de-af349ebe3d77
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
    cidrs:
    - 10.3.0.0/24
    - fd00:10:3::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:47Z"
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
    creationTimestamp: "2026-12-29T04:19:09Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: mill-floor
    resourceVersion: "1181"
    uid: b4f87c1d-6f5c-4fc0-b0cc-a537843ceaab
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
    cidrs:
    - 10.12.0.0/24
    - fd00:10:12::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:10Z"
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
    creationTimestamp: "2026-12-29T04:19:10Z"
    generation: 1
    name: mill-machines
    resourceVersion: "1145"
    uid: 8ff4dfb0-ffb4-4e26-9e8b-40dd95a39568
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
    cidrs:
    - 10.12.1.0/24
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:11Z"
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
    creationTimestamp: "2026-12-29T04:18:47Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: office-desks
    resourceVersion: "676"
    uid: 7e143203-6886-4062-bb9f-0b6c1b052257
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
    cidrs:
    - 10.4.0.0/24
    - fd00:10:4::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:48Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:48Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:48Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:49Z"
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
    creationTimestamp: "2026-12-29T04:18:47Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: office-safe
    resourceVersion: "677"
    uid: 6835e650-06df-4434-8120-e469c4d29585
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
    cidrs:
    - 10.4.1.0/24
    - fd00:10:4:1::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:48Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:48Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:48Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:49Z"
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
    creationTimestamp: "2026-12-29T04:21:49Z"
    generation: 1
    name: red-more
    resourceVersion: "2180"
    uid: d77a5e1b-840c-485b-a677-bd6081ec4125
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
    - lastTransitionTime: "2026-12-29T04:21:49Z"
      message: 10.1.0.128/25 overlaps 10.1.0.0/24 of subnets.subnetes.io red-web,
        which was accepted first. Choose another range, or delete red-web.
      observedGeneration: 1
      reason: Overlap
      status: "False"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:21:49Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:21:49Z"
      message: Not written to the northbound database.
      observedGeneration: 1
      reason: Withheld
      status: "False"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:21:49Z"
      message: 10.1.0.128/25 overlaps 10.1.0.0/24 of subnets.subnetes.io red-web,
        which was accepted first. Choose another range, or delete red-web.
      observedGeneration: 1
      reason: Overlap
      status: "False"
      type: Ready
    - lastTransitionTime: "2026-12-29T04:21:49Z"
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
    creationTimestamp: "2026-12-29T04:18:41Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: red-web
    resourceVersion: "559"
    uid: f685ff4d-5ed6-4ec2-97f1-d9773d2c7966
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
    cidrs:
    - 10.1.0.0/24
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:42Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:42Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:42Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:43Z"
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
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"routed-outside"},"spec":{"allowedNamespaces":{"from":"Selector","selector":{"matchLabels":{"kubernetes.io/metadata.name":"harbour"}}},"cidrs":["198.19.2.0/24"],"gateways":["198.19.2.1"],"physical":{"providerNetwork":"routed"},"type":"External"}}
    creationTimestamp: "2026-12-29T04:19:15Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: routed-outside
    resourceVersion: "1418"
    uid: 62c1d8e3-64b8-44b7-805c-e38f550f37c6
  spec:
    allowedNamespaces:
      from: Selector
      selector:
        matchLabels:
          kubernetes.io/metadata.name: harbour
    cidrs:
    - 198.19.2.0/24
    dhcp:
      leaseSeconds: 3600
      mode: Disabled
    egress:
      mode: Auto
      snat: Enabled
    gateways:
    - 198.19.2.1
    isolation:
      mode: Open
    physical:
      providerNetwork: routed
    priority: 500
    qos:
      marking: Allowed
    retain: Never
    routerAdvertisements:
      mode: Disabled
    type: External
  status:
    cidrs:
    - 198.19.2.0/24
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:16Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:16Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:16Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:23Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways:
    - 198.19.2.1
    ipv4:
      available: "251"
      total: "253"
      used: "2"
    logicalSwitch: subnet/routed-outside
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
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Subnet","metadata":{"annotations":{},"name":"shop-batch"},"spec":{"cidrs":["10.2.2.0/24","fd00:10:2:2::/64"],"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"shop"}},"podSelector":{"matchLabels":{"app":"batch"}},"vpc":"shop"}}
    creationTimestamp: "2026-12-29T04:18:43Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: shop-batch
    resourceVersion: "606"
    uid: 24dee84b-131e-4045-8497-eccc913f4232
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
    cidrs:
    - 10.2.2.0/24
    - fd00:10:2:2::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:45Z"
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
    creationTimestamp: "2026-12-29T04:18:43Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: shop-db
    resourceVersion: "600"
    uid: 2f10ee09-f297-431b-9a80-ed33926469f4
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
    cidrs:
    - 10.2.1.0/24
    - fd00:10:2:1::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:45Z"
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
    creationTimestamp: "2026-12-29T04:18:43Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: shop-web
    resourceVersion: "602"
    uid: 1b628906-2c96-4db6-820f-06f8ff3cffcd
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
    cidrs:
    - 10.2.0.0/24
    - fd00:10:2::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:45Z"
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
    creationTimestamp: "2026-12-29T04:19:04Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: store-floor
    resourceVersion: "1353"
    uid: d9e9e815-aa93-4a10-8bca-f0f313600ab9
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
    cidrs:
    - 10.11.0.0/24
    - fd00:10:11::/64
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:05Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:21Z"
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
    creationTimestamp: "2026-12-29T04:18:51Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: studio-floor
    resourceVersion: "834"
    uid: afcaccee-437e-41f1-8f02-2c597a40f730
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
    cidrs:
    - 10.6.0.0/24
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:52Z"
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
    creationTimestamp: "2026-12-29T04:19:10Z"
    generation: 1
    name: mill-bakery
    resourceVersion: "1159"
    uid: a3c2b48b-6624-4c72-8472-787d456be285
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
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:11Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    link: 458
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
    creationTimestamp: "2026-12-29T04:19:10Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: bakery
    resourceVersion: "1151"
    uid: 3ad46b16-60eb-4673-b1c7-8e5ff8cd4c13
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:11Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    link: 2157
    observedGeneration: 1
    router: vpc/bakery
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"blue"},"spec":{"clusterServices":[{"name":"kube-dns","namespace":"kube-system"},{"name":"kubernetes","namespace":"default"}]}}
    creationTimestamp: "2026-12-29T04:18:41Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: blue
    resourceVersion: "1449"
    uid: 8958ff23-d3f9-4de2-bc7b-7bcae227ba58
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
    - lastTransitionTime: "2026-12-29T04:18:42Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:23Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:42Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:26Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    link: 1672
    observedGeneration: 1
    router: vpc/blue
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    creationTimestamp: "2026-12-29T04:18:21Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: default
    resourceVersion: "1451"
    uid: 24e492ca-a13d-41aa-afd1-87f0345ce1e2
  spec:
    nodeAttachment:
      interface: ovn0
  status:
    attachedNodes: 3
    clusterServices:
    - kube-system/kube-dns
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:21Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:26Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    joinCidrs:
    - 100.64.0.0/16
    - fd00:100:64::/112
    link: 3777
    observedGeneration: 1
    router: vpc/default
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"depot"},"spec":{}}
    creationTimestamp: "2026-12-29T04:19:12Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: depot
    resourceVersion: "1195"
    uid: b8eb3393-2c4b-4111-b621-d183f3d21c38
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:13Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    link: 1524
    observedGeneration: 1
    router: vpc/depot
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"disks"},"spec":{}}
    creationTimestamp: "2026-12-29T04:19:12Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: disks
    resourceVersion: "1206"
    uid: 05403af0-6bfb-447d-80ab-339830bd5cd0
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:12Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:13Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    link: 2712
    observedGeneration: 1
    router: vpc/disks
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"harbour"}}
    creationTimestamp: "2026-12-29T04:19:15Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: harbour
    resourceVersion: "1281"
    uid: f312ffc1-3246-4481-86fd-ee3a8241a8b8
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:15Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:15Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:15Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:16Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 1
    link: 1789
    observedGeneration: 1
    router: vpc/harbour
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"lab"}}
    creationTimestamp: "2026-12-29T04:18:48Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: lab
    resourceVersion: "738"
    uid: 698b4b0d-a15d-4f11-bce1-d0ce2e6e9bd6
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 1
    link: 1747
    observedGeneration: 1
    router: vpc/lab
    subnets: 2
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"ledger"}}
    creationTimestamp: "2026-12-29T04:18:46Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: ledger
    resourceVersion: "645"
    uid: 56948f32-c94b-4a01-8de6-5e1d5a4940da
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:46Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:46Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:46Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:47Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    link: 267
    observedGeneration: 1
    router: vpc/ledger
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"mill"}}
    creationTimestamp: "2026-12-29T04:19:09Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: mill
    resourceVersion: "1133"
    uid: 666963f0-1703-4db7-b0ae-6f5446899524
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-29T04:19:09Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:09Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:19:09Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:10Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    link: 3080
    observedGeneration: 1
    router: vpc/mill
    subnets: 2
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"office"},"spec":{"nodeAttachment":{"cidrs":["100.66.0.0/16","fd00:100:66::/112"],"interface":"ovn2"}}}
    creationTimestamp: "2026-12-29T04:18:47Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: office
    resourceVersion: "678"
    uid: 9077591c-b5ca-4d7f-9247-160c40608c7a
  spec:
    nodeAttachment:
      cidrs:
      - 100.66.0.0/16
      - fd00:100:66::/112
      interface: ovn2
  status:
    attachedNodes: 3
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:48Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:48Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:48Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:49Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    joinCidrs:
    - 100.66.0.0/16
    - fd00:100:66::/112
    link: 2088
    observedGeneration: 1
    router: vpc/office
    subnets: 2
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"red"},"spec":{"clusterServices":[{"name":"kube-dns","namespace":"kube-system"},{"name":"kubernetes","namespace":"default"}]}}
    creationTimestamp: "2026-12-29T04:18:41Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: red
    resourceVersion: "2181"
    uid: 74af4b16-2335-4bd3-9203-a725891ac5e5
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
    - lastTransitionTime: "2026-12-29T04:18:41Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:19:23Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:41Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:26Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    link: 2641
    observedGeneration: 1
    router: vpc/red
    subnets: 2
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"shop"},"spec":{"nodeAttachment":{"cidrs":["100.65.0.0/16","fd00:100:65::/112"],"interface":"ovn1"}}}
    creationTimestamp: "2026-12-29T04:18:43Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: shop
    resourceVersion: "576"
    uid: 765335c8-daec-42bc-925e-0d29a5d23eba
  spec:
    nodeAttachment:
      cidrs:
      - 100.65.0.0/16
      - fd00:100:65::/112
      interface: ovn1
  status:
    attachedNodes: 3
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:44Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:45Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    joinCidrs:
    - 100.65.0.0/16
    - fd00:100:65::/112
    link: 467
    observedGeneration: 1
    router: vpc/shop
    subnets: 3
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"store"}}
    creationTimestamp: "2026-12-29T04:18:59Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: store
    resourceVersion: "1049"
    uid: 87dc2b56-80e2-4302-9f3c-ab87ccff37e9
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:59Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:59Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:59Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:19:00Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 1
    link: 215
    observedGeneration: 1
    router: vpc/store
    subnets: 1
- apiVersion: subnetes.io/v1alpha1
  kind: Vpc
  metadata:
    annotations:
      kubectl.kubernetes.io/last-applied-configuration: |
        {"apiVersion":"subnetes.io/v1alpha1","kind":"Vpc","metadata":{"annotations":{},"name":"studio"}}
    creationTimestamp: "2026-12-29T04:18:51Z"
    finalizers:
    - subnetes.io/in-use
    generation: 1
    name: studio
    resourceVersion: "760"
    uid: 57d00b42-993d-4942-b3b8-e48cd44f1777
  spec: {}
  status:
    attachedNodes: 0
    conditions:
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-29T04:18:51Z"
      message: ""
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    - lastTransitionTime: "2026-12-29T04:18:52Z"
      message: ""
      observedGeneration: 1
      reason: Ready
      status: "True"
      type: Ready
    gateways: 0
    link: 2746
    observedGeneration: 1
    router: vpc/studio
    subnets: 1
kind: List
metadata:
  resourceVersion: ""
