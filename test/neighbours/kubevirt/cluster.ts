// Two real nodes with Subnetes, CoreDNS, Multus and KubeVirt, which its own operator installs.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from '../../../tools/command.ts';
import { demoImages } from '../../../tools/demo/images.ts';
import { kubectlProgram } from '../../../tools/kubectl.ts';
import { routeToPods } from '../../conformance/pod-routes.ts';
import type { BedOptions } from '../../support/bed/bed.ts';
import { bundledImages } from '../../support/bed/bundled.ts';
import { Cluster, podCidrs } from '../../support/bed/cluster.ts';
import { clusterDns } from '../../support/bed/cluster-dns.ts';
import { distribution } from '../../support/bed/distribution.ts';
import { removePlugins } from '../../support/bed/installed.ts';

export const guestImage = 'localhost/guest:v1.9.0';

/** A privileged container gets all devices of its node. These nodes get a /dev with only the plain ones, and without /dev/kvm. */
const plainDevices = `mkdir /run/dev; mount -t tmpfs -o mode=755 dev /run/dev; cd /dev
  cp -a --parents null zero full random urandom tty ptmx kmsg fd stdin stdout stderr net/tun /run/dev; chmod 666 /run/dev/net/tun
  for each in pts shm; do mkdir /run/dev/$each; mount --bind $each /run/dev/$each; done; mount --rbind /run/dev /dev`;

/** OVN's databases and KubeVirt's operator run on such a node. */
const labelControlPlane = 'kubectl label --overwrite node n1 node-role.kubernetes.io/control-plane=';

/** Runs shell lines in this folder as the cluster's admin, with the command `subnetes`. */
export async function shell({ bed }: Cluster, lines: string): Promise<string> {
  const env = {
    KUBECONFIG: bed.kube.kubeconfig,
    KUBECTL: await kubectlProgram(),
    NODE: process.execPath,
    CLI: distribution('cli/subnetes.js'),
  };
  const functions = 'subnetes() { "$NODE" "$CLI" "$@"; }; kubectl() { command "$KUBECTL" "$@"; }';
  const cwd = fileURLToPath(new URL('.', import.meta.url));
  return (await run('bash', ['-ec', `${functions}\n${lines}`], { cwd, env, timeout: 1_200_000 })).stdout;
}

/** @param built the folder of tools/neighbours/kubevirt */
export async function startNodes(
  built: string,
  { preloaded = [], ...options }: BedOptions = { openVSwitch: false, preloaded: bundledImages },
): Promise<Cluster> {
  const images = async () => ({ name: guestImage, archive: join(built, 'images.tar') });
  return Cluster.bare({
    kubelets: true,
    ...options,
    external: true,
    memoryLimit: '1500MiB',
    preloaded: [...preloaded, images],
    ownImages: await demoImages(console.error),
  });
}

export async function installAll(cluster: Cluster, built: string): Promise<void> {
  const { bed } = cluster;
  await removePlugins(bed);
  // The API server calls KubeVirt's webhooks at their pods' addresses.
  await routeToPods(bed, podCidrs);
  await cluster.apply(...clusterDns(bed.images.agnhost));
  // This is kubeadm's request. Without one, emulated guests leave CoreDNS too little processor time to answer.
  await cluster.kubectl('set', 'resources', '-n', 'kube-system', 'deployment/coredns', '--requests=cpu=100m');
  await shell(cluster, `${labelControlPlane}\nsubnetes install --datapath userspace --timeout 10m`);
  await installKubeVirt(cluster, built);
}

/** Installs Multus and KubeVirt in a cluster that has a network plugin. */
export async function installKubeVirt(cluster: Cluster, built: string): Promise<void> {
  const digest = (await readFile(join(built, 'guest-digest'), 'utf8')).trim();
  for (const { machine, kubelet } of cluster.bed.nodes) {
    await machine?.exec('sh', ['-ec', plainDevices]);
    // The target of a migration names the guest's image by its digest.
    await kubelet.ctr('images', 'tag', guestImage, `localhost/guest@sha256:${digest}`);
  }
  await shell(
    cluster,
    `${labelControlPlane}
    kubectl apply -f multus.yaml
    kubectl create namespace kubevirt
    "${built}/bin/operator-manifest" | kubectl apply --server-side -f -
    # On a busy machine the operator needs longer to start than its liveness probe allows.
    kubectl -n kubevirt patch deployment virt-operator --type json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
    kubectl wait --for=condition=Established crd/kubevirts.kubevirt.io
    kubectl apply -f kubevirt.yaml
    kubectl -n kubevirt wait --for=condition=Available kubevirt/kubevirt --timeout 15m
    # On a busy machine virt-api fails its probe now and then. The operator would revert the patch.
    kubectl -n kubevirt scale deployment virt-operator virt-exportproxy --replicas 0
    kubectl -n kubevirt patch service virt-api -p '{"spec":{"publishNotReadyAddresses":true}}'`,
  );
}
