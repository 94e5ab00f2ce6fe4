// The first version (its last commit), installed as its README says.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type CommandOutput, run } from '../../tools/command.ts';
import type { Bed } from '../support/bed/bed.ts';
import { systemNamespace } from '../support/bed/bed-kubernetes.ts';

/** The image as the tests name it. */
const image = 'subnetes:first-version';
const archive = 'dist/subnetes-image.tar';

/** Installs the first version on a bed of real nodes with TLS, and waits until the nodes take pods. */
export async function installFirstVersion(
  bed: Bed,
  folder: string,
  { podCidrs, serviceCidrs }: { readonly podCidrs: readonly string[]; readonly serviceCidrs: readonly string[] },
): Promise<void> {
  const { tls, northbound, southbound } = bed;
  if (tls === undefined) throw new Error('start the bed with { tls: true }');
  await Promise.all(
    bed.nodes.map(async (node) => {
      await rm(join(node.binDirectory, 'subnetes'), { force: true });
      await node.kubelet.ctr('images', 'import', join(folder, archive));
      await node.kubelet.ctr('images', 'tag', 'docker.io/library/subnetes:0.1.0', `docker.io/library/${image}`);
    }),
  );
  const files = Object.entries({ 'ca.crt': tls.ca, 'tls.crt': tls.cert, 'tls.key': tls.key });
  const secret = files.map(([name, file]) => `--from-file=${name}=${file}`);
  await bed.kubectl('-n', systemNamespace, 'create', 'secret', 'generic', 'ovn', ...secret);
  const { stdout: manifests }: CommandOutput = await run(
    process.execPath,
    [
      ...['--import', 'tsx', 'operator/install/main.ts', '--image', image],
      ...['--api-server', new URL(bed.kube.underlayUrl).host, '--tls-secret', 'ovn'],
      ...['--northbound', northbound.underlay, '--southbound', southbound.underlay],
      ...['--pod-cidrs', podCidrs.join(), '--service-cidrs', serviceCidrs.join()],
    ],
    { cwd: folder },
  );
  const apply = () => bed.kube.kubectl(['apply', '--server-side', '-f', '-'], manifests);
  // The NetworkConfig is refused until its kind is served.
  await apply().catch(() => {});
  await bed.kubectl('wait', '--for=condition=Established', '--timeout=60s', 'crd', '--all');
  await apply();
  for (const program of ['deployment/controller', 'daemonset/agent'])
    await bed.kubectl('-n', systemNamespace, 'rollout', 'status', program, '--timeout=120s');
  await bed.kubectl('wait', '--for=condition=Ready', '--timeout=60s', 'node', '--all');
  await bed.kubectl('wait', '--for=create', '--timeout=30s', 'serviceaccount/default', '-n', 'default');
}
