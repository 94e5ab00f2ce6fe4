// What the controller says about connections whose outcome packets have shown.
import type { Inspection, InspectionPacket } from '../../../src/api/index.ts';
import type { Cluster } from '../bed/cluster.ts';
import { eventually } from '../packets/traffic.ts';
import type { Tried } from './truth-table.ts';

type Status = NonNullable<Inspection['status']>;

/** The connections about which the answer to an Inspection is wrong, in words; names no policy, or a wrong one, counts as wrong. */
export async function wrongTraces(cluster: Cluster, tried: readonly Tried[]): Promise<readonly string[]> {
  const answers = await inspect(cluster, tried);
  return tried.flatMap(({ what, passed }, index) => {
    const status = answers[index]!;
    const said = status.answer ?? status.conditions?.[0]?.message;
    const right = status.verdict === (passed ? 'Delivered' : 'Dropped') && (passed || status.decidedBy!.length > 0);
    return right ? [] : [`${what} ${passed ? 'passes' : 'is blocked'}, but: ${said}`];
  });
}

/** The controller's answers about packets, in order. */
export async function inspect(
  cluster: Cluster,
  questions: readonly { readonly namespace: string; readonly packet: InspectionPacket }[],
): Promise<readonly Status[]> {
  const { api } = cluster.bed.kube;
  const path = (namespace: string) => `/apis/subnetes.io/v1alpha1/namespaces/${namespace}/inspections`;
  const asked = await Promise.all(
    questions.map(async ({ namespace, packet }, index) => {
      const metadata = { name: `tried-${index}`, namespace };
      const question = { apiVersion: 'subnetes.io/v1alpha1', kind: 'Inspection', metadata, spec: { packet } };
      await api.call('POST', path(namespace), question);
      return `${path(namespace)}/${metadata.name}`;
    }),
  );
  const answers = new Map<string, Status>();
  await eventually('the controller answers', 60, async () => {
    for (const each of asked.filter((one) => !answers.has(one))) {
      const { status } = (await api.call('GET', each)) as unknown as Inspection;
      if (status?.observedGeneration === undefined) return false;
      answers.set(each, status);
    }
    return true;
  });
  await Promise.all(asked.map((each) => api.call('DELETE', each)));
  return asked.map((each) => answers.get(each)!);
}
