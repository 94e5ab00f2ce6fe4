// Builds what only some test files need, before any test runs: beside a compiler, the clusters of other tests miss their deadlines.

import { ciliumImage } from '../../../tools/cilium/build.ts';
import { compiledCoredns } from '../../../tools/coredns/build.ts';
import { flannelImage } from '../../../tools/flannel/build.ts';
import { helmBinary } from '../../../tools/helm/build.ts';
import { containerImages } from '../../../tools/images.ts';
import { kubeRouterImage } from '../../../tools/kube-router/build.ts';
import { pinnedBinary } from '../../../tools/kubernetes/build.ts';
import { neighbours } from '../../../tools/neighbours/index.ts';
import { ovnImage } from '../../../tools/ovn-image.ts';
import { productImage } from '../../../tools/product-image.ts';
import { speakerRoot } from '../bed/bgp.ts';
import { newOvnImage } from '../bed/bundled.ts';
import type { TestFile } from './schedule.ts';
import { isInGate, needsRealNodes, tierOf } from './tiers.ts';

const needs = [
  { named: /\bhelmBinary\(/, build: helmBinary },
  { named: /\b(?:productImage|bundledImages|flannelCluster|asPods|demo\.ts)\b/, build: productImage },
  { named: /\bpinnedBinary\(/, build: (log: (line: string) => void) => pinnedBinary('kube-apiserver', log) },
  { named: /\bovnImage\b/, build: ovnImage },
  { named: /\b(?:newOvnImage|bundledImages|flannelCluster)\b/, build: newOvnImage },
  { named: /\b(?:startSpeaker|BGPScene)\b/, build: speakerRoot },
  { named: /\bstartClusterSetDns\(/, build: compiledCoredns },
  { named: /\b(?:flannelImage|flannelCluster)\b/, build: flannelImage },
  { named: /\bkubeRouterImage\b/, build: kubeRouterImage },
  { named: /\bciliumImage\b/, build: ciliumImage },
  ...Object.entries(neighbours).map(([name, build]) => ({
    named: new RegExp(`\\bneighbourPrograms\\('${name}'`),
    build,
  })),
] as const;

/** The real nodes of "make test" have the demo's images. Those of other tests may run Kubernetes' own agnhost. */
const mayRunAgnhost = ({ path, text }: TestFile): boolean =>
  !isInGate(path) &&
  (needsRealNodes(path) || tierOf(path) === 'servers' || /\bkubelets: true|\brealCluster\(/.test(text));

/** Finds or builds what these files call for. After a failure their tests try again, and fail or skip themselves. */
export async function prepare(files: readonly TestFile[], log: (line: string) => void): Promise<void> {
  const builds = [
    ...needs.filter(({ named }) => files.some(({ text }) => named.test(text))).map(({ build }) => build),
    ...(files.some(mayRunAgnhost) ? [containerImages] : []),
  ];
  for (const build of builds) await build(log).catch((error: unknown) => log(String(error)));
}
