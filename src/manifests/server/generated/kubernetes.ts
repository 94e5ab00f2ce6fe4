// Generated from the API of Kubernetes v1.37.3 by tools/kubernetes/shapes.ts: do not edit.
import type { Shape } from '../../../generate/shape.ts';

/** The release of Kubernetes whose fields these are. */
export const kubernetesRelease = '1.37';

const Time: Shape = { type: 'string' };
const FieldsV1: Shape = {};
const ManagedFieldsEntry: Shape = {
  title: 'ManagedFieldsEntry',
  type: 'object',
  properties: {
    apiVersion: { type: 'string', zero: 'omitted' },
    fieldsType: { type: 'string', zero: 'omitted' },
    fieldsV1: FieldsV1,
    manager: { type: 'string', zero: 'omitted' },
    operation: { type: 'string', zero: 'omitted' },
    subresource: { type: 'string', zero: 'omitted' },
    time: Time,
  },
};
const OwnerReference: Shape = {
  title: 'OwnerReference',
  type: 'object',
  atomic: true,
  properties: {
    apiVersion: { type: 'string', zero: 'filled' },
    blockOwnerDeletion: { type: 'boolean' },
    controller: { type: 'boolean' },
    kind: { type: 'string', zero: 'filled' },
    name: { type: 'string', zero: 'filled' },
    uid: { type: 'string', zero: 'filled' },
  },
};
const ObjectMeta: Shape = {
  title: 'ObjectMeta',
  type: 'object',
  properties: {
    annotations: { type: 'object', additionalProperties: { type: 'string' }, zero: 'omitted' },
    creationTimestamp: { ...Time, zero: 'omitted' },
    deletionGracePeriodSeconds: { type: 'integer', format: 'int64' },
    deletionTimestamp: Time,
    finalizers: { type: 'array', items: { type: 'string' }, keys: [], mergeKey: '', zero: 'omitted' },
    generateName: { type: 'string', zero: 'omitted' },
    generation: { type: 'integer', format: 'int64', zero: 'omitted' },
    labels: { type: 'object', additionalProperties: { type: 'string' }, zero: 'omitted' },
    managedFields: { type: 'array', items: ManagedFieldsEntry, zero: 'omitted' },
    name: { type: 'string', zero: 'omitted' },
    namespace: { type: 'string', zero: 'omitted' },
    ownerReferences: { type: 'array', items: OwnerReference, keys: ['uid'], mergeKey: 'uid', zero: 'omitted' },
    resourceVersion: { type: 'string', zero: 'omitted' },
    selfLink: { type: 'string', zero: 'omitted' },
    uid: { type: 'string', zero: 'omitted' },
  },
};
const NamespaceSpec: Shape = {
  title: 'NamespaceSpec',
  type: 'object',
  properties: {
    finalizers: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
  },
};
const Namespace: Shape = {
  title: 'Namespace',
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...NamespaceSpec, zero: 'filled' },
    status: { type: 'object' },
  },
};
const ConfigMapNodeConfigSource: Shape = {
  title: 'ConfigMapNodeConfigSource',
  type: 'object',
  properties: {
    kubeletConfigKey: { type: 'string', zero: 'filled' },
    name: { type: 'string', zero: 'filled' },
    namespace: { type: 'string', zero: 'filled' },
    resourceVersion: { type: 'string', zero: 'omitted' },
    uid: { type: 'string', zero: 'omitted' },
  },
};
const NodeConfigSource: Shape = {
  title: 'NodeConfigSource',
  type: 'object',
  properties: {
    configMap: ConfigMapNodeConfigSource,
  },
};
const NodePodPreemptionPolicy: Shape = {
  title: 'NodePodPreemptionPolicy',
  type: 'object',
  properties: {
    disableResizePreemption: { type: 'array', items: { type: 'string' }, keys: [], zero: 'omitted' },
  },
};
const Taint: Shape = {
  title: 'Taint',
  type: 'object',
  properties: {
    effect: { type: 'string', zero: 'filled' },
    key: { type: 'string', zero: 'filled' },
    timeAdded: Time,
    value: { type: 'string', zero: 'omitted' },
  },
};
const NodeSpec: Shape = {
  title: 'NodeSpec',
  type: 'object',
  properties: {
    configSource: NodeConfigSource,
    externalID: { type: 'string', zero: 'omitted' },
    podCIDR: { type: 'string', zero: 'omitted' },
    podCIDRs: { type: 'array', items: { type: 'string' }, keys: [], mergeKey: '', zero: 'omitted' },
    podPreemptionPolicy: NodePodPreemptionPolicy,
    providerID: { type: 'string', zero: 'omitted' },
    taints: { type: 'array', items: Taint, zero: 'omitted' },
    unschedulable: { type: 'boolean', zero: 'omitted' },
  },
};
const Node: Shape = {
  title: 'Node',
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...NodeSpec, zero: 'filled' },
    status: { type: 'object' },
  },
};
const NodeSelectorRequirement: Shape = {
  title: 'NodeSelectorRequirement',
  type: 'object',
  properties: {
    key: { type: 'string', zero: 'filled' },
    operator: { type: 'string', zero: 'filled' },
    values: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
  },
};
const NodeSelectorTerm: Shape = {
  title: 'NodeSelectorTerm',
  type: 'object',
  atomic: true,
  properties: {
    matchExpressions: { type: 'array', items: NodeSelectorRequirement, zero: 'omitted' },
    matchFields: { type: 'array', items: NodeSelectorRequirement, zero: 'omitted' },
  },
};
const PreferredSchedulingTerm: Shape = {
  title: 'PreferredSchedulingTerm',
  type: 'object',
  properties: {
    preference: { ...NodeSelectorTerm, zero: 'filled' },
    weight: { type: 'integer', format: 'int32', zero: 'filled' },
  },
};
const NodeSelector: Shape = {
  title: 'NodeSelector',
  type: 'object',
  atomic: true,
  properties: {
    nodeSelectorTerms: { type: 'array', items: NodeSelectorTerm, zero: 'omitted' },
  },
};
const NodeAffinity: Shape = {
  title: 'NodeAffinity',
  type: 'object',
  properties: {
    preferredDuringSchedulingIgnoredDuringExecution: { type: 'array', items: PreferredSchedulingTerm, zero: 'omitted' },
    requiredDuringSchedulingIgnoredDuringExecution: NodeSelector,
  },
};
const LabelSelectorRequirement: Shape = {
  title: 'LabelSelectorRequirement',
  type: 'object',
  properties: {
    key: { type: 'string', zero: 'filled' },
    operator: { type: 'string', zero: 'filled' },
    values: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
  },
};
const LabelSelector: Shape = {
  title: 'LabelSelector',
  type: 'object',
  atomic: true,
  properties: {
    matchExpressions: { type: 'array', items: LabelSelectorRequirement, zero: 'omitted' },
    matchLabels: { type: 'object', additionalProperties: { type: 'string' }, zero: 'omitted' },
  },
};
const PodAffinityTerm: Shape = {
  title: 'PodAffinityTerm',
  type: 'object',
  properties: {
    labelSelector: LabelSelector,
    matchLabelKeys: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    mismatchLabelKeys: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    namespaceSelector: LabelSelector,
    namespaces: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    topologyKey: { type: 'string', zero: 'filled' },
  },
};
const WeightedPodAffinityTerm: Shape = {
  title: 'WeightedPodAffinityTerm',
  type: 'object',
  properties: {
    podAffinityTerm: { ...PodAffinityTerm, zero: 'filled' },
    weight: { type: 'integer', format: 'int32', zero: 'filled' },
  },
};
const PodAffinity: Shape = {
  title: 'PodAffinity',
  type: 'object',
  properties: {
    preferredDuringSchedulingIgnoredDuringExecution: { type: 'array', items: WeightedPodAffinityTerm, zero: 'omitted' },
    requiredDuringSchedulingIgnoredDuringExecution: { type: 'array', items: PodAffinityTerm, zero: 'omitted' },
  },
};
const PodAntiAffinity: Shape = {
  title: 'PodAntiAffinity',
  type: 'object',
  properties: {
    preferredDuringSchedulingIgnoredDuringExecution: { type: 'array', items: WeightedPodAffinityTerm, zero: 'omitted' },
    requiredDuringSchedulingIgnoredDuringExecution: { type: 'array', items: PodAffinityTerm, zero: 'omitted' },
  },
};
const Affinity: Shape = {
  title: 'Affinity',
  type: 'object',
  properties: {
    nodeAffinity: NodeAffinity,
    podAffinity: PodAffinity,
    podAntiAffinity: PodAntiAffinity,
  },
};
const ConfigMapKeySelector: Shape = {
  title: 'ConfigMapKeySelector',
  type: 'object',
  atomic: true,
  properties: {
    key: { type: 'string', zero: 'filled' },
    name: { type: 'string', zero: 'omitted' },
    optional: { type: 'boolean' },
  },
};
const ObjectFieldSelector: Shape = {
  title: 'ObjectFieldSelector',
  type: 'object',
  atomic: true,
  properties: {
    apiVersion: { type: 'string', zero: 'omitted' },
    fieldPath: { type: 'string', zero: 'filled' },
  },
};
const FileKeySelector: Shape = {
  title: 'FileKeySelector',
  type: 'object',
  atomic: true,
  properties: {
    key: { type: 'string', zero: 'filled' },
    optional: { type: 'boolean' },
    path: { type: 'string', zero: 'filled' },
    volumeName: { type: 'string', zero: 'filled' },
  },
};
const Quantity: Shape = { type: ['string', 'number'], format: 'quantity' };
const ResourceFieldSelector: Shape = {
  title: 'ResourceFieldSelector',
  type: 'object',
  atomic: true,
  properties: {
    containerName: { type: 'string', zero: 'omitted' },
    divisor: { ...Quantity, zero: 'filled' },
    resource: { type: 'string', zero: 'filled' },
  },
};
const SecretKeySelector: Shape = {
  title: 'SecretKeySelector',
  type: 'object',
  atomic: true,
  properties: {
    key: { type: 'string', zero: 'filled' },
    name: { type: 'string', zero: 'omitted' },
    optional: { type: 'boolean' },
  },
};
const EnvVarSource: Shape = {
  title: 'EnvVarSource',
  type: 'object',
  properties: {
    configMapKeyRef: ConfigMapKeySelector,
    fieldRef: ObjectFieldSelector,
    fileKeyRef: FileKeySelector,
    resourceFieldRef: ResourceFieldSelector,
    secretKeyRef: SecretKeySelector,
  },
};
const EnvVar: Shape = {
  title: 'EnvVar',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'filled' },
    value: { type: 'string', zero: 'omitted' },
    valueFrom: EnvVarSource,
  },
};
const ConfigMapEnvSource: Shape = {
  title: 'ConfigMapEnvSource',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'omitted' },
    optional: { type: 'boolean' },
  },
};
const SecretEnvSource: Shape = {
  title: 'SecretEnvSource',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'omitted' },
    optional: { type: 'boolean' },
  },
};
const EnvFromSource: Shape = {
  title: 'EnvFromSource',
  type: 'object',
  properties: {
    configMapRef: ConfigMapEnvSource,
    prefix: { type: 'string', zero: 'omitted' },
    secretRef: SecretEnvSource,
  },
};
const ExecAction: Shape = {
  title: 'ExecAction',
  type: 'object',
  properties: {
    command: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
  },
};
const HTTPHeader: Shape = {
  title: 'HTTPHeader',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'filled' },
    value: { type: 'string', zero: 'filled' },
  },
};
const IntOrString: Shape = { type: ['integer', 'string'], format: 'int32' };
const HTTPGetAction: Shape = {
  title: 'HTTPGetAction',
  type: 'object',
  properties: {
    host: { type: 'string', zero: 'omitted' },
    httpHeaders: { type: 'array', items: HTTPHeader, zero: 'omitted' },
    path: { type: 'string', zero: 'omitted' },
    port: { ...IntOrString, zero: 'filled' },
    protocol: { type: 'string' },
    scheme: { type: 'string', zero: 'omitted' },
  },
};
const SleepAction: Shape = {
  title: 'SleepAction',
  type: 'object',
  properties: {
    seconds: { type: 'integer', format: 'int64', zero: 'filled' },
  },
};
const TCPSocketAction: Shape = {
  title: 'TCPSocketAction',
  type: 'object',
  properties: {
    host: { type: 'string', zero: 'omitted' },
    port: { ...IntOrString, zero: 'filled' },
  },
};
const LifecycleHandler: Shape = {
  title: 'LifecycleHandler',
  type: 'object',
  properties: {
    exec: ExecAction,
    httpGet: HTTPGetAction,
    sleep: SleepAction,
    tcpSocket: TCPSocketAction,
  },
};
const Lifecycle: Shape = {
  title: 'Lifecycle',
  type: 'object',
  properties: {
    postStart: LifecycleHandler,
    preStop: LifecycleHandler,
    stopSignal: { type: 'string' },
  },
};
const GRPCAction: Shape = {
  title: 'GRPCAction',
  type: 'object',
  properties: {
    mode: { type: 'string' },
    port: { type: 'integer', format: 'int32', zero: 'filled' },
    service: { type: 'string' },
  },
};
const Probe: Shape = {
  title: 'Probe',
  type: 'object',
  properties: {
    exec: ExecAction,
    failureThreshold: { type: 'integer', format: 'int32', zero: 'omitted' },
    grpc: GRPCAction,
    httpGet: HTTPGetAction,
    initialDelaySeconds: { type: 'integer', format: 'int32', zero: 'omitted' },
    periodSeconds: { type: 'integer', format: 'int32', zero: 'omitted' },
    successThreshold: { type: 'integer', format: 'int32', zero: 'omitted' },
    tcpSocket: TCPSocketAction,
    terminationGracePeriodSeconds: { type: 'integer', format: 'int64' },
    timeoutSeconds: { type: 'integer', format: 'int32', zero: 'omitted' },
  },
};
const ContainerPort: Shape = {
  title: 'ContainerPort',
  type: 'object',
  properties: {
    containerPort: { type: 'integer', format: 'int32', zero: 'filled' },
    hostIP: { type: 'string', zero: 'omitted' },
    hostPort: { type: 'integer', format: 'int32', zero: 'omitted' },
    name: { type: 'string', zero: 'omitted' },
    protocol: { type: 'string', zero: 'omitted' },
  },
};
const ContainerResizePolicy: Shape = {
  title: 'ContainerResizePolicy',
  type: 'object',
  properties: {
    resourceName: { type: 'string', zero: 'filled' },
    restartPolicy: { type: 'string', zero: 'filled' },
  },
};
const ResourceClaim: Shape = {
  title: 'ResourceClaim',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'filled' },
    request: { type: 'string', zero: 'omitted' },
  },
};
const ResourceRequirements: Shape = {
  title: 'ResourceRequirements',
  type: 'object',
  properties: {
    claims: { type: 'array', items: ResourceClaim, keys: ['name'], zero: 'omitted' },
    limits: { type: 'object', additionalProperties: Quantity, zero: 'omitted' },
    requests: { type: 'object', additionalProperties: Quantity, zero: 'omitted' },
  },
};
const ContainerRestartRuleOnExitCodes: Shape = {
  title: 'ContainerRestartRuleOnExitCodes',
  type: 'object',
  properties: {
    operator: { type: 'string', zero: 'omitted' },
    values: { type: 'array', items: { type: 'integer', format: 'int32' }, keys: [], zero: 'omitted' },
  },
};
const ContainerRestartRule: Shape = {
  title: 'ContainerRestartRule',
  type: 'object',
  properties: {
    action: { type: 'string', zero: 'omitted' },
    exitCodes: ContainerRestartRuleOnExitCodes,
  },
};
const AppArmorProfile: Shape = {
  title: 'AppArmorProfile',
  type: 'object',
  properties: {
    localhostProfile: { type: 'string' },
    type: { type: 'string', zero: 'filled' },
  },
};
const Capabilities: Shape = {
  title: 'Capabilities',
  type: 'object',
  properties: {
    add: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    drop: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
  },
};
const SELinuxOptions: Shape = {
  title: 'SELinuxOptions',
  type: 'object',
  properties: {
    level: { type: 'string', zero: 'omitted' },
    role: { type: 'string', zero: 'omitted' },
    type: { type: 'string', zero: 'omitted' },
    user: { type: 'string', zero: 'omitted' },
  },
};
const SeccompProfile: Shape = {
  title: 'SeccompProfile',
  type: 'object',
  properties: {
    localhostProfile: { type: 'string' },
    type: { type: 'string', zero: 'filled' },
  },
};
const WindowsSecurityContextOptions: Shape = {
  title: 'WindowsSecurityContextOptions',
  type: 'object',
  properties: {
    gmsaCredentialSpec: { type: 'string' },
    gmsaCredentialSpecName: { type: 'string' },
    hostProcess: { type: 'boolean' },
    runAsUserName: { type: 'string' },
  },
};
const SecurityContext: Shape = {
  title: 'SecurityContext',
  type: 'object',
  properties: {
    allowPrivilegeEscalation: { type: 'boolean' },
    appArmorProfile: AppArmorProfile,
    capabilities: Capabilities,
    privileged: { type: 'boolean' },
    procMount: { type: 'string' },
    readOnlyRootFilesystem: { type: 'boolean' },
    runAsGroup: { type: 'integer', format: 'int64' },
    runAsNonRoot: { type: 'boolean' },
    runAsUser: { type: 'integer', format: 'int64' },
    seLinuxOptions: SELinuxOptions,
    seccompProfile: SeccompProfile,
    windowsOptions: WindowsSecurityContextOptions,
  },
};
const VolumeDevice: Shape = {
  title: 'VolumeDevice',
  type: 'object',
  properties: {
    devicePath: { type: 'string', zero: 'filled' },
    name: { type: 'string', zero: 'filled' },
  },
};
const VolumeMount: Shape = {
  title: 'VolumeMount',
  type: 'object',
  properties: {
    bindMountOptions: { type: 'array', items: { type: 'string' }, keys: [], zero: 'omitted' },
    mountPath: { type: 'string', zero: 'filled' },
    mountPropagation: { type: 'string' },
    name: { type: 'string', zero: 'filled' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    recursiveReadOnly: { type: 'string' },
    subPath: { type: 'string', zero: 'omitted' },
    subPathExpr: { type: 'string', zero: 'omitted' },
  },
};
const Container: Shape = {
  title: 'Container',
  type: 'object',
  properties: {
    args: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    command: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    env: { type: 'array', items: EnvVar, keys: ['name'], mergeKey: 'name', zero: 'omitted' },
    envFrom: { type: 'array', items: EnvFromSource, zero: 'omitted' },
    image: { type: 'string', zero: 'omitted' },
    imagePullPolicy: { type: 'string', zero: 'omitted' },
    lifecycle: Lifecycle,
    livenessProbe: Probe,
    name: { type: 'string', zero: 'filled' },
    ports: { type: 'array', items: ContainerPort, keys: ['containerPort','protocol'], mergeKey: 'containerPort', zero: 'omitted' },
    readinessProbe: Probe,
    resizePolicy: { type: 'array', items: ContainerResizePolicy, zero: 'omitted' },
    resources: { ...ResourceRequirements, zero: 'filled' },
    restartPolicy: { type: 'string' },
    restartPolicyRules: { type: 'array', items: ContainerRestartRule, zero: 'omitted' },
    securityContext: SecurityContext,
    startupProbe: Probe,
    stdin: { type: 'boolean', zero: 'omitted' },
    stdinOnce: { type: 'boolean', zero: 'omitted' },
    terminationMessagePath: { type: 'string', zero: 'omitted' },
    terminationMessagePolicy: { type: 'string', zero: 'omitted' },
    tty: { type: 'boolean', zero: 'omitted' },
    volumeDevices: { type: 'array', items: VolumeDevice, keys: ['devicePath'], mergeKey: 'devicePath', zero: 'omitted' },
    volumeMounts: { type: 'array', items: VolumeMount, keys: ['mountPath'], mergeKey: 'mountPath', zero: 'omitted' },
    workingDir: { type: 'string', zero: 'omitted' },
  },
};
const PodDNSConfigOption: Shape = {
  title: 'PodDNSConfigOption',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'omitted' },
    value: { type: 'string' },
  },
};
const PodDNSConfig: Shape = {
  title: 'PodDNSConfig',
  type: 'object',
  properties: {
    nameservers: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    options: { type: 'array', items: PodDNSConfigOption, zero: 'omitted' },
    searches: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
  },
};
const EphemeralContainer: Shape = {
  title: 'EphemeralContainer',
  type: 'object',
  properties: {
    args: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    command: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    env: { type: 'array', items: EnvVar, keys: ['name'], mergeKey: 'name', zero: 'omitted' },
    envFrom: { type: 'array', items: EnvFromSource, zero: 'omitted' },
    image: { type: 'string', zero: 'omitted' },
    imagePullPolicy: { type: 'string', zero: 'omitted' },
    lifecycle: Lifecycle,
    livenessProbe: Probe,
    name: { type: 'string', zero: 'filled' },
    ports: { type: 'array', items: ContainerPort, keys: ['containerPort','protocol'], mergeKey: 'containerPort', zero: 'omitted' },
    readinessProbe: Probe,
    resizePolicy: { type: 'array', items: ContainerResizePolicy, zero: 'omitted' },
    resources: { ...ResourceRequirements, zero: 'filled' },
    restartPolicy: { type: 'string' },
    restartPolicyRules: { type: 'array', items: ContainerRestartRule, zero: 'omitted' },
    securityContext: SecurityContext,
    startupProbe: Probe,
    stdin: { type: 'boolean', zero: 'omitted' },
    stdinOnce: { type: 'boolean', zero: 'omitted' },
    targetContainerName: { type: 'string', zero: 'omitted' },
    terminationMessagePath: { type: 'string', zero: 'omitted' },
    terminationMessagePolicy: { type: 'string', zero: 'omitted' },
    tty: { type: 'boolean', zero: 'omitted' },
    volumeDevices: { type: 'array', items: VolumeDevice, keys: ['devicePath'], mergeKey: 'devicePath', zero: 'omitted' },
    volumeMounts: { type: 'array', items: VolumeMount, keys: ['mountPath'], mergeKey: 'mountPath', zero: 'omitted' },
    workingDir: { type: 'string', zero: 'omitted' },
  },
};
const EvictionResponder: Shape = {
  title: 'EvictionResponder',
  type: 'object',
  atomic: true,
  properties: {
    name: { type: 'string', zero: 'filled' },
    priority: { type: 'integer', format: 'int32' },
  },
};
const HostAlias: Shape = {
  title: 'HostAlias',
  type: 'object',
  properties: {
    hostnames: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    ip: { type: 'string', zero: 'filled' },
  },
};
const LocalObjectReference: Shape = {
  title: 'LocalObjectReference',
  type: 'object',
  atomic: true,
  properties: {
    name: { type: 'string', zero: 'omitted' },
  },
};
const PodOS: Shape = {
  title: 'PodOS',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'filled' },
  },
};
const PodReadinessGate: Shape = {
  title: 'PodReadinessGate',
  type: 'object',
  properties: {
    conditionType: { type: 'string', zero: 'filled' },
  },
};
const PodResourceClaim: Shape = {
  title: 'PodResourceClaim',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'filled' },
    resourceClaimName: { type: 'string' },
    resourceClaimTemplateName: { type: 'string' },
  },
};
const PodSchedulingGate: Shape = {
  title: 'PodSchedulingGate',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'filled' },
  },
};
const PodSchedulingGroup: Shape = {
  title: 'PodSchedulingGroup',
  type: 'object',
  properties: {
    podGroupName: { type: 'string' },
  },
};
const Sysctl: Shape = {
  title: 'Sysctl',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'filled' },
    value: { type: 'string', zero: 'filled' },
  },
};
const PodSecurityContext: Shape = {
  title: 'PodSecurityContext',
  type: 'object',
  properties: {
    appArmorProfile: AppArmorProfile,
    fsGroup: { type: 'integer', format: 'int64' },
    fsGroupChangePolicy: { type: 'string' },
    runAsGroup: { type: 'integer', format: 'int64' },
    runAsNonRoot: { type: 'boolean' },
    runAsUser: { type: 'integer', format: 'int64' },
    seLinuxChangePolicy: { type: 'string' },
    seLinuxOptions: SELinuxOptions,
    seccompProfile: SeccompProfile,
    supplementalGroups: { type: 'array', items: { type: 'integer', format: 'int64' }, zero: 'omitted' },
    supplementalGroupsPolicy: { type: 'string' },
    sysctls: { type: 'array', items: Sysctl, zero: 'omitted' },
    windowsOptions: WindowsSecurityContextOptions,
  },
};
const Toleration: Shape = {
  title: 'Toleration',
  type: 'object',
  properties: {
    effect: { type: 'string', zero: 'omitted' },
    key: { type: 'string', zero: 'omitted' },
    operator: { type: 'string', zero: 'omitted' },
    tolerationSeconds: { type: 'integer', format: 'int64' },
    value: { type: 'string', zero: 'omitted' },
  },
};
const TopologySpreadConstraint: Shape = {
  title: 'TopologySpreadConstraint',
  type: 'object',
  properties: {
    labelSelector: LabelSelector,
    matchLabelKeys: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    maxSkew: { type: 'integer', format: 'int32', zero: 'filled' },
    minDomains: { type: 'integer', format: 'int32' },
    nodeAffinityPolicy: { type: 'string' },
    nodeTaintsPolicy: { type: 'string' },
    topologyKey: { type: 'string', zero: 'filled' },
    whenUnsatisfiable: { type: 'string', zero: 'filled' },
  },
};
const AWSElasticBlockStoreVolumeSource: Shape = {
  title: 'AWSElasticBlockStoreVolumeSource',
  type: 'object',
  properties: {
    fsType: { type: 'string', zero: 'omitted' },
    partition: { type: 'integer', format: 'int32', zero: 'omitted' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    volumeID: { type: 'string', zero: 'filled' },
  },
};
const AzureDiskVolumeSource: Shape = {
  title: 'AzureDiskVolumeSource',
  type: 'object',
  properties: {
    cachingMode: { type: 'string' },
    diskName: { type: 'string', zero: 'filled' },
    diskURI: { type: 'string', zero: 'filled' },
    fsType: { type: 'string' },
    kind: { type: 'string' },
    readOnly: { type: 'boolean' },
  },
};
const AzureFileVolumeSource: Shape = {
  title: 'AzureFileVolumeSource',
  type: 'object',
  properties: {
    readOnly: { type: 'boolean', zero: 'omitted' },
    secretName: { type: 'string', zero: 'filled' },
    shareName: { type: 'string', zero: 'filled' },
  },
};
const CephFSVolumeSource: Shape = {
  title: 'CephFSVolumeSource',
  type: 'object',
  properties: {
    monitors: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    path: { type: 'string', zero: 'omitted' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    secretFile: { type: 'string', zero: 'omitted' },
    secretRef: LocalObjectReference,
    user: { type: 'string', zero: 'omitted' },
  },
};
const CinderVolumeSource: Shape = {
  title: 'CinderVolumeSource',
  type: 'object',
  properties: {
    fsType: { type: 'string', zero: 'omitted' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    secretRef: LocalObjectReference,
    volumeID: { type: 'string', zero: 'filled' },
  },
};
const KeyToPath: Shape = {
  title: 'KeyToPath',
  type: 'object',
  properties: {
    key: { type: 'string', zero: 'filled' },
    mode: { type: 'integer', format: 'int32' },
    path: { type: 'string', zero: 'filled' },
    user: { type: 'integer', format: 'int64' },
  },
};
const ConfigMapVolumeSource: Shape = {
  title: 'ConfigMapVolumeSource',
  type: 'object',
  properties: {
    defaultMode: { type: 'integer', format: 'int32' },
    defaultUser: { type: 'integer', format: 'int64' },
    items: { type: 'array', items: KeyToPath, zero: 'omitted' },
    name: { type: 'string', zero: 'omitted' },
    optional: { type: 'boolean' },
  },
};
const CSIVolumeSource: Shape = {
  title: 'CSIVolumeSource',
  type: 'object',
  properties: {
    driver: { type: 'string', zero: 'filled' },
    fsType: { type: 'string' },
    nodePublishSecretRef: LocalObjectReference,
    readOnly: { type: 'boolean' },
    volumeAttributes: { type: 'object', additionalProperties: { type: 'string' }, zero: 'omitted' },
  },
};
const DownwardAPIVolumeFile: Shape = {
  title: 'DownwardAPIVolumeFile',
  type: 'object',
  properties: {
    fieldRef: ObjectFieldSelector,
    mode: { type: 'integer', format: 'int32' },
    path: { type: 'string', zero: 'filled' },
    resourceFieldRef: ResourceFieldSelector,
    user: { type: 'integer', format: 'int64' },
  },
};
const DownwardAPIVolumeSource: Shape = {
  title: 'DownwardAPIVolumeSource',
  type: 'object',
  properties: {
    defaultMode: { type: 'integer', format: 'int32' },
    defaultUser: { type: 'integer', format: 'int64' },
    items: { type: 'array', items: DownwardAPIVolumeFile, zero: 'omitted' },
  },
};
const EmptyDirVolumeSource: Shape = {
  title: 'EmptyDirVolumeSource',
  type: 'object',
  properties: {
    medium: { type: 'string', zero: 'omitted' },
    mode: { type: 'integer', format: 'int32' },
    sizeLimit: Quantity,
  },
};
const TypedLocalObjectReference: Shape = {
  title: 'TypedLocalObjectReference',
  type: 'object',
  atomic: true,
  properties: {
    apiGroup: { type: 'string' },
    kind: { type: 'string', zero: 'filled' },
    name: { type: 'string', zero: 'filled' },
  },
};
const TypedObjectReference: Shape = {
  title: 'TypedObjectReference',
  type: 'object',
  properties: {
    apiGroup: { type: 'string' },
    kind: { type: 'string', zero: 'filled' },
    name: { type: 'string', zero: 'filled' },
    namespace: { type: 'string' },
  },
};
const VolumeResourceRequirements: Shape = {
  title: 'VolumeResourceRequirements',
  type: 'object',
  properties: {
    limits: { type: 'object', additionalProperties: Quantity, zero: 'omitted' },
    requests: { type: 'object', additionalProperties: Quantity, zero: 'omitted' },
  },
};
const PersistentVolumeClaimSpec: Shape = {
  title: 'PersistentVolumeClaimSpec',
  type: 'object',
  properties: {
    accessModes: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    dataSource: TypedLocalObjectReference,
    dataSourceRef: TypedObjectReference,
    resources: { ...VolumeResourceRequirements, zero: 'filled' },
    selector: LabelSelector,
    storageClassName: { type: 'string' },
    volumeAttributesClassName: { type: 'string' },
    volumeMode: { type: 'string' },
    volumeName: { type: 'string', zero: 'omitted' },
  },
};
const PersistentVolumeClaimTemplate: Shape = {
  title: 'PersistentVolumeClaimTemplate',
  type: 'object',
  properties: {
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...PersistentVolumeClaimSpec, zero: 'filled' },
  },
};
const EphemeralVolumeSource: Shape = {
  title: 'EphemeralVolumeSource',
  type: 'object',
  properties: {
    volumeClaimTemplate: PersistentVolumeClaimTemplate,
  },
};
const FCVolumeSource: Shape = {
  title: 'FCVolumeSource',
  type: 'object',
  properties: {
    fsType: { type: 'string', zero: 'omitted' },
    lun: { type: 'integer', format: 'int32' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    targetWWNs: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    wwids: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
  },
};
const FlexVolumeSource: Shape = {
  title: 'FlexVolumeSource',
  type: 'object',
  properties: {
    driver: { type: 'string', zero: 'filled' },
    fsType: { type: 'string', zero: 'omitted' },
    options: { type: 'object', additionalProperties: { type: 'string' }, zero: 'omitted' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    secretRef: LocalObjectReference,
  },
};
const FlockerVolumeSource: Shape = {
  title: 'FlockerVolumeSource',
  type: 'object',
  properties: {
    datasetName: { type: 'string', zero: 'omitted' },
    datasetUUID: { type: 'string', zero: 'omitted' },
  },
};
const GCEPersistentDiskVolumeSource: Shape = {
  title: 'GCEPersistentDiskVolumeSource',
  type: 'object',
  properties: {
    fsType: { type: 'string', zero: 'omitted' },
    partition: { type: 'integer', format: 'int32', zero: 'omitted' },
    pdName: { type: 'string', zero: 'filled' },
    readOnly: { type: 'boolean', zero: 'omitted' },
  },
};
const GitRepoVolumeSource: Shape = {
  title: 'GitRepoVolumeSource',
  type: 'object',
  properties: {
    directory: { type: 'string', zero: 'omitted' },
    repository: { type: 'string', zero: 'filled' },
    revision: { type: 'string', zero: 'omitted' },
  },
};
const GlusterfsVolumeSource: Shape = {
  title: 'GlusterfsVolumeSource',
  type: 'object',
  properties: {
    endpoints: { type: 'string', zero: 'filled' },
    path: { type: 'string', zero: 'filled' },
    readOnly: { type: 'boolean', zero: 'omitted' },
  },
};
const HostPathVolumeSource: Shape = {
  title: 'HostPathVolumeSource',
  type: 'object',
  properties: {
    path: { type: 'string', zero: 'filled' },
    type: { type: 'string' },
  },
};
const ImageVolumeSource: Shape = {
  title: 'ImageVolumeSource',
  type: 'object',
  properties: {
    pullPolicy: { type: 'string', zero: 'omitted' },
    reference: { type: 'string', zero: 'omitted' },
  },
};
const ISCSIVolumeSource: Shape = {
  title: 'ISCSIVolumeSource',
  type: 'object',
  properties: {
    chapAuthDiscovery: { type: 'boolean', zero: 'omitted' },
    chapAuthSession: { type: 'boolean', zero: 'omitted' },
    fsType: { type: 'string', zero: 'omitted' },
    initiatorName: { type: 'string' },
    iqn: { type: 'string', zero: 'filled' },
    iscsiInterface: { type: 'string', zero: 'omitted' },
    lun: { type: 'integer', format: 'int32', zero: 'filled' },
    portals: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    secretRef: LocalObjectReference,
    targetPortal: { type: 'string', zero: 'filled' },
  },
};
const NFSVolumeSource: Shape = {
  title: 'NFSVolumeSource',
  type: 'object',
  properties: {
    path: { type: 'string', zero: 'filled' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    server: { type: 'string', zero: 'filled' },
  },
};
const PersistentVolumeClaimVolumeSource: Shape = {
  title: 'PersistentVolumeClaimVolumeSource',
  type: 'object',
  properties: {
    claimName: { type: 'string', zero: 'filled' },
    readOnly: { type: 'boolean', zero: 'omitted' },
  },
};
const PhotonPersistentDiskVolumeSource: Shape = {
  title: 'PhotonPersistentDiskVolumeSource',
  type: 'object',
  properties: {
    fsType: { type: 'string', zero: 'omitted' },
    pdID: { type: 'string', zero: 'filled' },
  },
};
const PortworxVolumeSource: Shape = {
  title: 'PortworxVolumeSource',
  type: 'object',
  properties: {
    fsType: { type: 'string', zero: 'omitted' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    volumeID: { type: 'string', zero: 'filled' },
  },
};
const ClusterTrustBundleProjection: Shape = {
  title: 'ClusterTrustBundleProjection',
  type: 'object',
  properties: {
    labelSelector: LabelSelector,
    name: { type: 'string' },
    optional: { type: 'boolean' },
    path: { type: 'string', zero: 'filled' },
    signerName: { type: 'string' },
    user: { type: 'integer', format: 'int64' },
  },
};
const ConfigMapProjection: Shape = {
  title: 'ConfigMapProjection',
  type: 'object',
  properties: {
    items: { type: 'array', items: KeyToPath, zero: 'omitted' },
    name: { type: 'string', zero: 'omitted' },
    optional: { type: 'boolean' },
  },
};
const DownwardAPIProjection: Shape = {
  title: 'DownwardAPIProjection',
  type: 'object',
  properties: {
    items: { type: 'array', items: DownwardAPIVolumeFile, zero: 'omitted' },
  },
};
const PodCertificateProjection: Shape = {
  title: 'PodCertificateProjection',
  type: 'object',
  properties: {
    certificateChainPath: { type: 'string', zero: 'omitted' },
    credentialBundlePath: { type: 'string', zero: 'omitted' },
    keyPath: { type: 'string', zero: 'omitted' },
    keyType: { type: 'string', zero: 'omitted' },
    maxExpirationSeconds: { type: 'integer', format: 'int32' },
    signerName: { type: 'string', zero: 'omitted' },
    user: { type: 'integer', format: 'int64' },
    userAnnotations: { type: 'object', additionalProperties: { type: 'string' }, zero: 'omitted' },
  },
};
const SecretProjection: Shape = {
  title: 'SecretProjection',
  type: 'object',
  properties: {
    items: { type: 'array', items: KeyToPath, zero: 'omitted' },
    name: { type: 'string', zero: 'omitted' },
    optional: { type: 'boolean' },
  },
};
const ServiceAccountTokenProjection: Shape = {
  title: 'ServiceAccountTokenProjection',
  type: 'object',
  properties: {
    audience: { type: 'string', zero: 'omitted' },
    expirationSeconds: { type: 'integer', format: 'int64' },
    path: { type: 'string', zero: 'filled' },
    user: { type: 'integer', format: 'int64' },
  },
};
const VolumeProjection: Shape = {
  title: 'VolumeProjection',
  type: 'object',
  properties: {
    clusterTrustBundle: ClusterTrustBundleProjection,
    configMap: ConfigMapProjection,
    downwardAPI: DownwardAPIProjection,
    podCertificate: PodCertificateProjection,
    secret: SecretProjection,
    serviceAccountToken: ServiceAccountTokenProjection,
  },
};
const ProjectedVolumeSource: Shape = {
  title: 'ProjectedVolumeSource',
  type: 'object',
  properties: {
    defaultMode: { type: 'integer', format: 'int32' },
    defaultUser: { type: 'integer', format: 'int64' },
    sources: { type: 'array', items: VolumeProjection, zero: 'omitted' },
  },
};
const QuobyteVolumeSource: Shape = {
  title: 'QuobyteVolumeSource',
  type: 'object',
  properties: {
    group: { type: 'string', zero: 'omitted' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    registry: { type: 'string', zero: 'filled' },
    tenant: { type: 'string', zero: 'omitted' },
    user: { type: 'string', zero: 'omitted' },
    volume: { type: 'string', zero: 'filled' },
  },
};
const RBDVolumeSource: Shape = {
  title: 'RBDVolumeSource',
  type: 'object',
  properties: {
    fsType: { type: 'string', zero: 'omitted' },
    image: { type: 'string', zero: 'filled' },
    keyring: { type: 'string', zero: 'omitted' },
    monitors: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    pool: { type: 'string', zero: 'omitted' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    secretRef: LocalObjectReference,
    user: { type: 'string', zero: 'omitted' },
  },
};
const ScaleIOVolumeSource: Shape = {
  title: 'ScaleIOVolumeSource',
  type: 'object',
  properties: {
    fsType: { type: 'string', zero: 'omitted' },
    gateway: { type: 'string', zero: 'filled' },
    protectionDomain: { type: 'string', zero: 'omitted' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    secretRef: LocalObjectReference,
    sslEnabled: { type: 'boolean', zero: 'omitted' },
    storageMode: { type: 'string', zero: 'omitted' },
    storagePool: { type: 'string', zero: 'omitted' },
    system: { type: 'string', zero: 'filled' },
    volumeName: { type: 'string', zero: 'omitted' },
  },
};
const SecretVolumeSource: Shape = {
  title: 'SecretVolumeSource',
  type: 'object',
  properties: {
    defaultMode: { type: 'integer', format: 'int32' },
    defaultUser: { type: 'integer', format: 'int64' },
    items: { type: 'array', items: KeyToPath, zero: 'omitted' },
    optional: { type: 'boolean' },
    secretName: { type: 'string', zero: 'omitted' },
  },
};
const StorageOSVolumeSource: Shape = {
  title: 'StorageOSVolumeSource',
  type: 'object',
  properties: {
    fsType: { type: 'string', zero: 'omitted' },
    readOnly: { type: 'boolean', zero: 'omitted' },
    secretRef: LocalObjectReference,
    volumeName: { type: 'string', zero: 'omitted' },
    volumeNamespace: { type: 'string', zero: 'omitted' },
  },
};
const VsphereVirtualDiskVolumeSource: Shape = {
  title: 'VsphereVirtualDiskVolumeSource',
  type: 'object',
  properties: {
    fsType: { type: 'string', zero: 'omitted' },
    storagePolicyID: { type: 'string', zero: 'omitted' },
    storagePolicyName: { type: 'string', zero: 'omitted' },
    volumePath: { type: 'string', zero: 'filled' },
  },
};
const Volume: Shape = {
  title: 'Volume',
  type: 'object',
  properties: {
    awsElasticBlockStore: AWSElasticBlockStoreVolumeSource,
    azureDisk: AzureDiskVolumeSource,
    azureFile: AzureFileVolumeSource,
    cephfs: CephFSVolumeSource,
    cinder: CinderVolumeSource,
    configMap: ConfigMapVolumeSource,
    csi: CSIVolumeSource,
    downwardAPI: DownwardAPIVolumeSource,
    emptyDir: EmptyDirVolumeSource,
    ephemeral: EphemeralVolumeSource,
    fc: FCVolumeSource,
    flexVolume: FlexVolumeSource,
    flocker: FlockerVolumeSource,
    gcePersistentDisk: GCEPersistentDiskVolumeSource,
    gitRepo: GitRepoVolumeSource,
    glusterfs: GlusterfsVolumeSource,
    hostPath: HostPathVolumeSource,
    image: ImageVolumeSource,
    iscsi: ISCSIVolumeSource,
    name: { type: 'string', zero: 'filled' },
    nfs: NFSVolumeSource,
    persistentVolumeClaim: PersistentVolumeClaimVolumeSource,
    photonPersistentDisk: PhotonPersistentDiskVolumeSource,
    portworxVolume: PortworxVolumeSource,
    projected: ProjectedVolumeSource,
    quobyte: QuobyteVolumeSource,
    rbd: RBDVolumeSource,
    scaleIO: ScaleIOVolumeSource,
    secret: SecretVolumeSource,
    storageos: StorageOSVolumeSource,
    vsphereVolume: VsphereVirtualDiskVolumeSource,
  },
};
const PodSpec: Shape = {
  title: 'PodSpec',
  type: 'object',
  properties: {
    activeDeadlineSeconds: { type: 'integer', format: 'int64' },
    affinity: Affinity,
    automountServiceAccountToken: { type: 'boolean' },
    containers: { type: 'array', items: Container, keys: ['name'], mergeKey: 'name', zero: 'omitted' },
    dnsConfig: PodDNSConfig,
    dnsPolicy: { type: 'string', zero: 'omitted' },
    enableServiceLinks: { type: 'boolean' },
    ephemeralContainers: { type: 'array', items: EphemeralContainer, keys: ['name'], mergeKey: 'name', zero: 'omitted' },
    evictionResponders: { type: 'array', items: EvictionResponder, keys: ['name'], mergeKey: 'name', zero: 'omitted' },
    hostAliases: { type: 'array', items: HostAlias, keys: ['ip'], mergeKey: 'ip', zero: 'omitted' },
    hostIPC: { type: 'boolean', zero: 'omitted' },
    hostNetwork: { type: 'boolean', zero: 'omitted' },
    hostPID: { type: 'boolean', zero: 'omitted' },
    hostUsers: { type: 'boolean' },
    hostname: { type: 'string', zero: 'omitted' },
    hostnameOverride: { type: 'string' },
    imagePullSecrets: { type: 'array', items: LocalObjectReference, keys: ['name'], mergeKey: 'name', zero: 'omitted' },
    initContainers: { type: 'array', items: Container, keys: ['name'], mergeKey: 'name', zero: 'omitted' },
    nodeName: { type: 'string', zero: 'omitted' },
    nodeSelector: { type: 'object', additionalProperties: { type: 'string' }, atomic: true, zero: 'omitted' },
    os: PodOS,
    overhead: { type: 'object', additionalProperties: Quantity, zero: 'omitted' },
    preemptionPolicy: { type: 'string' },
    priority: { type: 'integer', format: 'int32' },
    priorityClassName: { type: 'string', zero: 'omitted' },
    readinessGates: { type: 'array', items: PodReadinessGate, zero: 'omitted' },
    resourceClaims: { type: 'array', items: { ...PodResourceClaim, retainKeys: true }, keys: ['name'], mergeKey: 'name', zero: 'omitted' },
    resources: ResourceRequirements,
    restartPolicy: { type: 'string', zero: 'omitted' },
    runtimeClassName: { type: 'string' },
    schedulerName: { type: 'string', zero: 'omitted' },
    schedulingGates: { type: 'array', items: PodSchedulingGate, keys: ['name'], mergeKey: 'name', zero: 'omitted' },
    schedulingGroup: PodSchedulingGroup,
    securityContext: PodSecurityContext,
    serviceAccount: { type: 'string', zero: 'omitted' },
    serviceAccountName: { type: 'string', zero: 'omitted' },
    setHostnameAsFQDN: { type: 'boolean' },
    shareProcessNamespace: { type: 'boolean' },
    subdomain: { type: 'string', zero: 'omitted' },
    terminationGracePeriodSeconds: { type: 'integer', format: 'int64' },
    tolerations: { type: 'array', items: Toleration, zero: 'omitted' },
    topologySpreadConstraints: { type: 'array', items: TopologySpreadConstraint, keys: ['topologyKey','whenUnsatisfiable'], mergeKey: 'topologyKey', zero: 'omitted' },
    volumes: { type: 'array', items: { ...Volume, retainKeys: true }, keys: ['name'], mergeKey: 'name', zero: 'omitted' },
  },
};
const Pod: Shape = {
  title: 'Pod',
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...PodSpec, zero: 'filled' },
    status: { type: 'object' },
  },
};
const ServicePort: Shape = {
  title: 'ServicePort',
  type: 'object',
  properties: {
    appProtocol: { type: 'string' },
    name: { type: 'string', zero: 'omitted' },
    nodePort: { type: 'integer', format: 'int32', zero: 'omitted' },
    port: { type: 'integer', format: 'int32', zero: 'filled' },
    protocol: { type: 'string', zero: 'omitted' },
    targetPort: { ...IntOrString, zero: 'filled' },
  },
};
const ClientIPConfig: Shape = {
  title: 'ClientIPConfig',
  type: 'object',
  properties: {
    timeoutSeconds: { type: 'integer', format: 'int32' },
  },
};
const SessionAffinityConfig: Shape = {
  title: 'SessionAffinityConfig',
  type: 'object',
  properties: {
    clientIP: ClientIPConfig,
  },
};
const ServiceSpec: Shape = {
  title: 'ServiceSpec',
  type: 'object',
  properties: {
    allocateLoadBalancerNodePorts: { type: 'boolean' },
    clusterIP: { type: 'string', zero: 'omitted' },
    clusterIPs: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    externalIPs: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    externalName: { type: 'string', zero: 'omitted' },
    externalTrafficPolicy: { type: 'string', zero: 'omitted' },
    healthCheckNodePort: { type: 'integer', format: 'int32', zero: 'omitted' },
    internalTrafficPolicy: { type: 'string' },
    ipFamilies: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    ipFamilyPolicy: { type: 'string' },
    loadBalancerClass: { type: 'string' },
    loadBalancerIP: { type: 'string', zero: 'omitted' },
    loadBalancerSourceRanges: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
    ports: { type: 'array', items: ServicePort, keys: ['port','protocol'], mergeKey: 'port', zero: 'omitted' },
    publishNotReadyAddresses: { type: 'boolean', zero: 'omitted' },
    selector: { type: 'object', additionalProperties: { type: 'string' }, atomic: true, zero: 'omitted' },
    sessionAffinity: { type: 'string', zero: 'omitted' },
    sessionAffinityConfig: SessionAffinityConfig,
    trafficDistribution: { type: 'string' },
    type: { type: 'string', zero: 'omitted' },
  },
};
const Service: Shape = {
  title: 'Service',
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...ServiceSpec, zero: 'filled' },
    status: { type: 'object' },
  },
};
const PodTemplateSpec: Shape = {
  title: 'PodTemplateSpec',
  type: 'object',
  properties: {
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...PodSpec, zero: 'filled' },
  },
};
const RollingUpdateDaemonSet: Shape = {
  title: 'RollingUpdateDaemonSet',
  type: 'object',
  properties: {
    maxSurge: IntOrString,
    maxUnavailable: IntOrString,
  },
};
const DaemonSetUpdateStrategy: Shape = {
  title: 'DaemonSetUpdateStrategy',
  type: 'object',
  properties: {
    rollingUpdate: RollingUpdateDaemonSet,
    type: { type: 'string', zero: 'omitted' },
  },
};
const DaemonSetSpec: Shape = {
  title: 'DaemonSetSpec',
  type: 'object',
  properties: {
    minReadySeconds: { type: 'integer', format: 'int32', zero: 'omitted' },
    revisionHistoryLimit: { type: 'integer', format: 'int32' },
    selector: LabelSelector,
    template: { ...PodTemplateSpec, zero: 'filled' },
    updateStrategy: { ...DaemonSetUpdateStrategy, zero: 'filled' },
  },
};
const DaemonSet: Shape = {
  title: 'DaemonSet',
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...DaemonSetSpec, zero: 'filled' },
    status: { type: 'object' },
  },
};
const RollingUpdateDeployment: Shape = {
  title: 'RollingUpdateDeployment',
  type: 'object',
  properties: {
    maxSurge: IntOrString,
    maxUnavailable: IntOrString,
  },
};
const DeploymentStrategy: Shape = {
  title: 'DeploymentStrategy',
  type: 'object',
  properties: {
    rollingUpdate: RollingUpdateDeployment,
    type: { type: 'string', zero: 'omitted' },
  },
};
const DeploymentSpec: Shape = {
  title: 'DeploymentSpec',
  type: 'object',
  properties: {
    minReadySeconds: { type: 'integer', format: 'int32', zero: 'omitted' },
    paused: { type: 'boolean', zero: 'omitted' },
    progressDeadlineSeconds: { type: 'integer', format: 'int32' },
    replicas: { type: 'integer', format: 'int32' },
    revisionHistoryLimit: { type: 'integer', format: 'int32' },
    selector: LabelSelector,
    strategy: { ...DeploymentStrategy, retainKeys: true, zero: 'filled' },
    template: { ...PodTemplateSpec, zero: 'filled' },
  },
};
const Deployment: Shape = {
  title: 'Deployment',
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...DeploymentSpec, zero: 'filled' },
    status: { type: 'object' },
  },
};
const ReplicaSetSpec: Shape = {
  title: 'ReplicaSetSpec',
  type: 'object',
  properties: {
    minReadySeconds: { type: 'integer', format: 'int32', zero: 'omitted' },
    replicas: { type: 'integer', format: 'int32' },
    selector: LabelSelector,
    template: { ...PodTemplateSpec, zero: 'filled' },
  },
};
const ReplicaSet: Shape = {
  title: 'ReplicaSet',
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...ReplicaSetSpec, zero: 'filled' },
    status: { type: 'object' },
  },
};
const StatefulSetOrdinals: Shape = {
  title: 'StatefulSetOrdinals',
  type: 'object',
  properties: {
    start: { type: 'integer', format: 'int32', zero: 'filled' },
  },
};
const StatefulSetPersistentVolumeClaimRetentionPolicy: Shape = {
  title: 'StatefulSetPersistentVolumeClaimRetentionPolicy',
  type: 'object',
  properties: {
    whenDeleted: { type: 'string', zero: 'omitted' },
    whenScaled: { type: 'string', zero: 'omitted' },
  },
};
const RollingUpdateStatefulSetStrategy: Shape = {
  title: 'RollingUpdateStatefulSetStrategy',
  type: 'object',
  properties: {
    maxUnavailable: IntOrString,
    partition: { type: 'integer', format: 'int32' },
  },
};
const StatefulSetUpdateStrategy: Shape = {
  title: 'StatefulSetUpdateStrategy',
  type: 'object',
  properties: {
    rollingUpdate: RollingUpdateStatefulSetStrategy,
    type: { type: 'string', zero: 'omitted' },
  },
};
const PersistentVolumeClaim: Shape = {
  title: 'PersistentVolumeClaim',
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...PersistentVolumeClaimSpec, zero: 'filled' },
    status: { type: 'object' },
  },
};
const StatefulSetSpec: Shape = {
  title: 'StatefulSetSpec',
  type: 'object',
  properties: {
    minReadySeconds: { type: 'integer', format: 'int32', zero: 'omitted' },
    ordinals: StatefulSetOrdinals,
    persistentVolumeClaimRetentionPolicy: StatefulSetPersistentVolumeClaimRetentionPolicy,
    podManagementPolicy: { type: 'string', zero: 'omitted' },
    replicas: { type: 'integer', format: 'int32' },
    revisionHistoryLimit: { type: 'integer', format: 'int32' },
    selector: LabelSelector,
    serviceName: { type: 'string', zero: 'filled' },
    template: { ...PodTemplateSpec, zero: 'filled' },
    updateStrategy: { ...StatefulSetUpdateStrategy, zero: 'filled' },
    volumeClaimTemplates: { type: 'array', items: PersistentVolumeClaim, zero: 'omitted' },
  },
};
const StatefulSet: Shape = {
  title: 'StatefulSet',
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...StatefulSetSpec, zero: 'filled' },
    status: { type: 'object' },
  },
};
const PodFailurePolicyOnExitCodesRequirement: Shape = {
  title: 'PodFailurePolicyOnExitCodesRequirement',
  type: 'object',
  properties: {
    containerName: { type: 'string' },
    operator: { type: 'string', zero: 'filled' },
    values: { type: 'array', items: { type: 'integer', format: 'int32' }, keys: [], zero: 'omitted' },
  },
};
const PodFailurePolicyOnPodConditionsPattern: Shape = {
  title: 'PodFailurePolicyOnPodConditionsPattern',
  type: 'object',
  properties: {
    status: { type: 'string', zero: 'filled' },
    type: { type: 'string', zero: 'filled' },
  },
};
const PodFailurePolicyRule: Shape = {
  title: 'PodFailurePolicyRule',
  type: 'object',
  properties: {
    action: { type: 'string', zero: 'filled' },
    onExitCodes: PodFailurePolicyOnExitCodesRequirement,
    onPodConditions: { type: 'array', items: PodFailurePolicyOnPodConditionsPattern, zero: 'omitted' },
  },
};
const PodFailurePolicy: Shape = {
  title: 'PodFailurePolicy',
  type: 'object',
  properties: {
    rules: { type: 'array', items: PodFailurePolicyRule, zero: 'omitted' },
  },
};
const WorkloadPodGroupAllDisruptionMode: Shape = {
  title: 'WorkloadPodGroupAllDisruptionMode',
  type: 'object',
  properties: {
  },
};
const WorkloadPodGroupSingleDisruptionMode: Shape = {
  title: 'WorkloadPodGroupSingleDisruptionMode',
  type: 'object',
  properties: {
  },
};
const WorkloadPodGroupDisruptionMode: Shape = {
  title: 'WorkloadPodGroupDisruptionMode',
  type: 'object',
  properties: {
    all: WorkloadPodGroupAllDisruptionMode,
    single: WorkloadPodGroupSingleDisruptionMode,
  },
};
const WorkloadPodGroupResourceClaim: Shape = {
  title: 'WorkloadPodGroupResourceClaim',
  type: 'object',
  properties: {
    name: { type: 'string' },
    resourceClaimName: { type: 'string' },
    resourceClaimTemplateName: { type: 'string' },
  },
};
const TopologyConstraint: Shape = {
  title: 'TopologyConstraint',
  type: 'object',
  properties: {
    key: { type: 'string' },
  },
};
const WorkloadPodGroupSchedulingConstraints: Shape = {
  title: 'WorkloadPodGroupSchedulingConstraints',
  type: 'object',
  properties: {
    topology: { type: 'array', items: TopologyConstraint },
  },
};
const WorkloadPodGroupBasicSchedulingPolicy: Shape = {
  title: 'WorkloadPodGroupBasicSchedulingPolicy',
  type: 'object',
  properties: {
  },
};
const WorkloadPodGroupGangSchedulingPolicy: Shape = {
  title: 'WorkloadPodGroupGangSchedulingPolicy',
  type: 'object',
  properties: {
    minCount: { type: 'integer', format: 'int32' },
  },
};
const WorkloadPodGroupSchedulingPolicy: Shape = {
  title: 'WorkloadPodGroupSchedulingPolicy',
  type: 'object',
  properties: {
    basic: WorkloadPodGroupBasicSchedulingPolicy,
    gang: WorkloadPodGroupGangSchedulingPolicy,
  },
};
const JobSchedulingConfiguration: Shape = {
  title: 'JobSchedulingConfiguration',
  type: 'object',
  properties: {
    disruptionMode: WorkloadPodGroupDisruptionMode,
    resourceClaims: { type: 'array', items: WorkloadPodGroupResourceClaim, keys: ['name'], mergeKey: 'name', zero: 'omitted' },
    schedulingConstraints: WorkloadPodGroupSchedulingConstraints,
    schedulingPolicy: WorkloadPodGroupSchedulingPolicy,
  },
};
const SuccessPolicyRule: Shape = {
  title: 'SuccessPolicyRule',
  type: 'object',
  properties: {
    succeededCount: { type: 'integer', format: 'int32' },
    succeededIndexes: { type: 'string' },
  },
};
const SuccessPolicy: Shape = {
  title: 'SuccessPolicy',
  type: 'object',
  properties: {
    rules: { type: 'array', items: SuccessPolicyRule, zero: 'omitted' },
  },
};
const JobSpec: Shape = {
  title: 'JobSpec',
  type: 'object',
  properties: {
    activeDeadlineSeconds: { type: 'integer', format: 'int64' },
    backoffLimit: { type: 'integer', format: 'int32' },
    backoffLimitPerIndex: { type: 'integer', format: 'int32' },
    completionMode: { type: 'string' },
    completions: { type: 'integer', format: 'int32' },
    managedBy: { type: 'string' },
    manualSelector: { type: 'boolean' },
    maxFailedIndexes: { type: 'integer', format: 'int32' },
    parallelism: { type: 'integer', format: 'int32' },
    podFailurePolicy: PodFailurePolicy,
    podReplacementPolicy: { type: 'string' },
    scheduling: JobSchedulingConfiguration,
    selector: LabelSelector,
    successPolicy: SuccessPolicy,
    suspend: { type: 'boolean' },
    template: { ...PodTemplateSpec, zero: 'filled' },
    ttlSecondsAfterFinished: { type: 'integer', format: 'int32' },
  },
};
const Job: Shape = {
  title: 'Job',
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...JobSpec, zero: 'filled' },
    status: { type: 'object' },
  },
};
const EndpointConditions: Shape = {
  title: 'EndpointConditions',
  type: 'object',
  properties: {
    ready: { type: 'boolean' },
    serving: { type: 'boolean' },
    terminating: { type: 'boolean' },
  },
};
const ForNode: Shape = {
  title: 'ForNode',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'filled' },
  },
};
const ForZone: Shape = {
  title: 'ForZone',
  type: 'object',
  properties: {
    name: { type: 'string', zero: 'filled' },
  },
};
const EndpointHints: Shape = {
  title: 'EndpointHints',
  type: 'object',
  properties: {
    forNodes: { type: 'array', items: ForNode, zero: 'omitted' },
    forZones: { type: 'array', items: ForZone, zero: 'omitted' },
  },
};
const ObjectReference: Shape = {
  title: 'ObjectReference',
  type: 'object',
  atomic: true,
  properties: {
    apiVersion: { type: 'string', zero: 'omitted' },
    fieldPath: { type: 'string', zero: 'omitted' },
    kind: { type: 'string', zero: 'omitted' },
    name: { type: 'string', zero: 'omitted' },
    namespace: { type: 'string', zero: 'omitted' },
    resourceVersion: { type: 'string', zero: 'omitted' },
    uid: { type: 'string', zero: 'omitted' },
  },
};
const Endpoint: Shape = {
  title: 'Endpoint',
  type: 'object',
  properties: {
    addresses: { type: 'array', items: { type: 'string' }, keys: [], zero: 'omitted' },
    conditions: { ...EndpointConditions, zero: 'filled' },
    deprecatedTopology: { type: 'object', additionalProperties: { type: 'string' }, zero: 'omitted' },
    hints: EndpointHints,
    hostname: { type: 'string' },
    nodeName: { type: 'string' },
    targetRef: ObjectReference,
    zone: { type: 'string' },
  },
};
const EndpointPort: Shape = {
  title: 'EndpointPort',
  type: 'object',
  atomic: true,
  properties: {
    appProtocol: { type: 'string' },
    name: { type: 'string' },
    port: { type: 'integer', format: 'int32' },
    protocol: { type: 'string' },
  },
};
const EndpointSlice: Shape = {
  title: 'EndpointSlice',
  type: 'object',
  properties: {
    addressType: { type: 'string', zero: 'filled' },
    apiVersion: { type: 'string' },
    endpoints: { type: 'array', items: Endpoint, zero: 'omitted' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    ports: { type: 'array', items: EndpointPort, zero: 'omitted' },
  },
};
const NetworkPolicyPort: Shape = {
  title: 'NetworkPolicyPort',
  type: 'object',
  properties: {
    endPort: { type: 'integer', format: 'int32' },
    port: IntOrString,
    protocol: { type: 'string' },
  },
};
const IPBlock: Shape = {
  title: 'IPBlock',
  type: 'object',
  properties: {
    cidr: { type: 'string', zero: 'filled' },
    except: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
  },
};
const NetworkPolicyPeer: Shape = {
  title: 'NetworkPolicyPeer',
  type: 'object',
  properties: {
    ipBlock: IPBlock,
    namespaceSelector: LabelSelector,
    podSelector: LabelSelector,
  },
};
const NetworkPolicyEgressRule: Shape = {
  title: 'NetworkPolicyEgressRule',
  type: 'object',
  properties: {
    ports: { type: 'array', items: NetworkPolicyPort, zero: 'omitted' },
    to: { type: 'array', items: NetworkPolicyPeer, zero: 'omitted' },
  },
};
const NetworkPolicyIngressRule: Shape = {
  title: 'NetworkPolicyIngressRule',
  type: 'object',
  properties: {
    from: { type: 'array', items: NetworkPolicyPeer, zero: 'omitted' },
    ports: { type: 'array', items: NetworkPolicyPort, zero: 'omitted' },
  },
};
const NetworkPolicySpec: Shape = {
  title: 'NetworkPolicySpec',
  type: 'object',
  properties: {
    egress: { type: 'array', items: NetworkPolicyEgressRule, zero: 'omitted' },
    ingress: { type: 'array', items: NetworkPolicyIngressRule, zero: 'omitted' },
    podSelector: { ...LabelSelector, zero: 'filled' },
    policyTypes: { type: 'array', items: { type: 'string' }, zero: 'omitted' },
  },
};
const NetworkPolicy: Shape = {
  title: 'NetworkPolicy',
  type: 'object',
  properties: {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { ...ObjectMeta, zero: 'filled' },
    spec: { ...NetworkPolicySpec, zero: 'filled' },
  },
};

export const kubernetesShapes = { Namespace, Node, Pod, Service, DaemonSet, Deployment, ReplicaSet, StatefulSet, Job, EndpointSlice, NetworkPolicy, DaemonSetUpdateStrategy, LabelSelector, ObjectMeta, ResourceRequirements, Toleration };
