// In User-Mode Linux a probe that runs a command costs about a second. Those of a database node would leave no time for its control plane.
import { wantsPrebuilt } from '../../../tools/kubernetes/prebuilt.ts';
import type { Bed } from '../bed/bed.ts';

const header = { apiVersion: 'admissionregistration.k8s.io/v1beta1', metadata: { name: 'rare-probes' } } as const;

/** What the API server of Kubernetes 1.34 needs for {@link rareProbes}, in kubeadm's form. */
export const rareProbesFlags = [
  { name: 'feature-gates', value: 'MutatingAdmissionPolicy=true' },
  { name: 'runtime-config', value: `${header.apiVersion}=true` },
] as const;

function withPeriod(probe: 'readinessProbe' | 'livenessProbe', seconds: number): object {
  const expression = `Object{spec: Object.spec{containers: object.spec.containers
    .filter(c, has(c.${probe}) && has(c.${probe}.exec))
    .map(c, Object.spec.containers{name: c.name, ${probe}: Object.spec.containers.${probe}{periodSeconds: ${seconds}}})}}`;
  return { patchType: 'ApplyConfiguration', applyConfiguration: { expression } };
}

/** An admission policy that gives such probes of new pods longer periods. */
export const rareProbes: readonly object[] = [
  {
    ...header,
    kind: 'MutatingAdmissionPolicy',
    spec: {
      matchConstraints: {
        resourceRules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
      },
      reinvocationPolicy: 'Never',
      mutations: [withPeriod('readinessProbe', 25), withPeriod('livenessProbe', 150)],
    },
  },
  { ...header, kind: 'MutatingAdmissionPolicyBinding', spec: { policyName: header.metadata.name } },
];

/** Applies that policy to the API server of a bed. The pinned version serves it as v1. */
export async function probeRarely({ kube }: Bed): Promise<void> {
  const apiVersion = wantsPrebuilt() ? header.apiVersion : 'admissionregistration.k8s.io/v1';
  const items = rareProbes.map((each) => ({ ...each, apiVersion }));
  await kube.kubectl(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
}
