// Two real nodes with Flannel, kube-proxy and CoreDNS, on which `subnetes install --secondary` has run with the test bed's OVN.
import assert from 'node:assert/strict';
import { mkdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { demoImages } from '../../../tools/demo/images.ts';
import { flannelImage } from '../../../tools/flannel/build.ts';
import type { BuiltImage } from '../../../tools/image-cache.ts';
import { kubectlProgram } from '../../../tools/kubectl.ts';
import { productImage } from '../../../tools/product-image.ts';
import { Cluster } from './cluster.ts';
import { clusterDns } from './cluster-dns.ts';
import { underlayDevice } from './datapath.ts';
import { distribution } from './distribution.ts';
import { installFlannel } from './flannel.ts';
import { runSubnetes } from './subnetes.ts';

export const bareNodes = async (nodes = 2, ...images: readonly (() => Promise<BuiltImage>)[]): Promise<Cluster> =>
  Cluster.bare({
    nodes,
    kubelets: true,
    tls: true,
    external: true,
    ownImages: await demoImages(console.error),
    preloaded: [flannelImage, productImage, ...images],
  });

/** The flags of `subnetes install` for the test bed's OVN. */
export const bedOvnFlags = ({ bed: { northbound, southbound, tls } }: Cluster): readonly string[] => [
  ...[`--northbound=${northbound.underlay}`, `--southbound=${southbound.underlay}`],
  ...[`--tls-ca=${tls!.ca}`, `--tls-cert=${tls!.cert}`, `--tls-key=${tls!.key}`],
];

export async function installBesideFlannel(cluster: Cluster): Promise<void> {
  const { kube, images } = cluster.bed;
  await installFlannel(cluster, underlayDevice);
  await cluster.apply(...clusterDns(images.agnhost));
  const { code, stderr } = await runSubnetes(kube.kubeconfig, ['install', '--secondary', ...bedOvnFlags(cluster)]);
  assert.equal(code, 0, stderr);
}

/** Creates a folder with the commands kubectl and subnetes. */
export async function commandFolder({ bed }: Cluster): Promise<string> {
  const folder = join(bed.directory, 'commands');
  await mkdir(folder);
  await symlink(distribution('cli/subnetes.js'), join(folder, 'subnetes'));
  await symlink(await kubectlProgram(), join(folder, 'kubectl'));
  return folder;
}
