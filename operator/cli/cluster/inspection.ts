/** Asks the controller a question by an Inspection, and takes it away when it is answered. */
import { setTimeout as delay } from 'node:timers/promises';
import { type InspectionSpec, type InspectionStatus, kinds, systemNamespace } from '../../../src/api/index.ts';
import { apiVersionOf, KubeError, type KubeObject } from '../../../src/kube/index.ts';
import { UsageError } from '../errors.ts';
import { progress } from '../report.ts';
import type { Api } from './api.ts';

/** Milliseconds after which people want to know what takes so long, and after which there will be no answer. */
export const patience = { first: 1000, last: 60_000 } as const;

export const noAnswer = 'the controller does not answer: kubectl -n subnetes-system get pods,leases';

/** The question is about no single namespace, and the user is no admin. */
export class OnlyForAdmins extends UsageError {}

interface Asked extends KubeObject {
  readonly status?: InspectionStatus;
}

/**
 * The answer to a question about a namespace. Who may ask in the system's namespace sees the names of all objects.
 * @param namespace absent for what is in none: only the system's namespace will do
 * @throws UsageError with the reason when there is no answer
 */
export async function inspect(
  api: Api,
  namespace: string | undefined,
  spec: InspectionSpec,
): Promise<InspectionStatus> {
  const question = await pose(api, namespace, spec);
  const { name, namespace: place } = question.metadata;
  try {
    const status = await answer(api, { name, namespace: place });
    const ready = status.conditions?.find(({ type }) => type === 'Ready');
    if (ready?.status !== 'True') throw new UsageError(ready?.message ?? 'the controller gave no answer');
    return status;
  } finally {
    await api.client.delete(kinds.Inspection, { name, namespace: place }).catch(() => {});
  }
}

/** Creates the Inspection: in the system's namespace if the user may, else in the one that it is about. */
export function pose(api: Api, namespace: string | undefined, spec: InspectionSpec): Promise<Asked> {
  return ask(api, systemNamespace, spec).catch((error: unknown) => {
    if (!(error instanceof KubeError && error.status === 403)) throw error;
    if (namespace !== undefined) return ask(api, namespace, spec);
    throw new OnlyForAdmins(
      `this is for those who may create inspections in namespace ${systemNamespace}: ask an admin of the cluster`,
    );
  });
}

async function ask(api: Api, namespace: string, spec: InspectionSpec): Promise<Asked> {
  const name = `question-${crypto.randomUUID().slice(0, 13)}`;
  const type = kinds.Inspection;
  const object = { apiVersion: apiVersionOf(type), kind: type.kind, metadata: { name, namespace }, spec };
  try {
    return await api.client.create(type, object as unknown as Asked);
  } catch (error) {
    if (!(error instanceof KubeError)) throw error;
    if (error.notFound)
      throw new UsageError('the Subnetes in this cluster is too old to answer: upgrade it with "subnetes install"');
    if (error.status === 403 && namespace !== systemNamespace)
      throw new UsageError(
        `you may not create inspections in namespace ${namespace}: ask for the role "edit" there, which includes it`,
      );
    throw error;
  }
}

async function answer(
  api: Api,
  ref: { readonly name: string; readonly namespace: string | undefined },
): Promise<InspectionStatus> {
  const started = performance.now();
  let told = false;
  for (let pause = 20; ; pause = Math.min(pause * 1.5, 250)) {
    const { status } = await api.client.get<Asked>(kinds.Inspection, ref);
    if (status?.observedGeneration !== undefined) return status;
    const waited = performance.now() - started;
    if (waited > patience.last) throw new UsageError(noAnswer);
    if (waited > patience.first && !told) {
      told = true;
      progress('warning', 'waiting for the controller, which reads the OVN databases …');
    }
    await delay(pause);
  }
}
