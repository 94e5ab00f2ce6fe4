// The two clusters on which upstream's suites run.
import { corednsBinary } from '../../tools/coredns/build.ts';
import type { ImageAdditions } from '../../tools/images.ts';
import { kubernetesBinary } from '../../tools/kubernetes/build.ts';
import type { Bed } from '../support/bed/bed.ts';
import { bundledImages } from '../support/bed/bundled.ts';
import { Cluster, podCidrs } from '../support/bed/cluster.ts';
import { clusterDns, corednsPath } from '../support/bed/cluster-dns.ts';
import { kernelDatapath } from '../support/bed/datapath.ts';
import { underlayHostAddress } from '../support/bed/external.ts';
import { runSubnetes } from '../support/bed/subnetes.ts';
import { probeRarely } from '../support/guest/rare-probes.ts';
import type { Server } from '../support/guest/server.ts';
import { clusterOfServers } from '../support/guest/servers.ts';
import { provideLoadBalancers } from './load-balancers.ts';
import { routeToPods } from './pod-routes.ts';

/** A cluster with Subnetes and CoreDNS on it. */
export interface Place {
  readonly bed: Bed;
  readonly nodes: number;
  /** Path of a kubeconfig for the underlay's namespace. */
  readonly kubeconfig: string;
  /** Nodes and datapath, in words. */
  readonly description: string;
}

type Log = (line: string) => void;

/** Works with a cluster of real nodes on this machine's kernel, and removes it. */
export async function onNodes(nodes: number, log: Log, work: (place: Place) => Promise<void>): Promise<void> {
  const images: ImageAdditions = {
    programs: {
      [corednsPath]: await corednsBinary(log),
      'regression-issue-74839': await kubernetesBinary('regression-issue-74839', log),
    },
    images: {
      // Specs want pods that run, not nginx.
      Nginx: ['/agnhost', 'test-webserver'],
      RegressionIssue74839: ['/regression-issue-74839'],
    },
  };
  const cluster = await Cluster.up({ kubelets: true, external: true, nodes, images, log });
  try {
    const { bed } = cluster;
    await routeToPods(bed, podCidrs);
    await Promise.all(
      bed.nodes.map(({ name }, index) =>
        cluster.kubectl('label', 'node', name, `topology.kubernetes.io/zone=zone-${index % 3}`),
      ),
    );
    await Promise.all([provideLoadBalancers(cluster), startDns(bed)]);
    const datapath = kernelDatapath ? "the kernel's datapath" : 'the userspace datapath';
    const description = `${nodes} nodes that share one machine's kernel, ${datapath}, and OVN ${bed.ovn.version}`;
    await work({ bed, nodes, kubeconfig: await kubeconfigOf(bed), description });
  } finally {
    await cluster.down();
  }
}

/**
 * Works with two guests on which `subnetes install` has run, and removes them.
 * @param agnhostNames further names that the image of test servers gets there
 * @param prepare runs before the installation: the controller notices later CustomResourceDefinitions only after up to 45 s
 */
export async function onServers(
  agnhostNames: readonly string[],
  prepare: (bed: Bed) => Promise<void>,
  log: Log,
  work: (place: Place) => Promise<void>,
): Promise<void> {
  const { bed, servers } = await clusterOfServers(2, addIPv6, log);
  try {
    const archives = await Promise.all(bundledImages.map(async (image) => (await image()).archive));
    await Promise.all(
      servers.map(async (server) => {
        for (const archive of archives) await server.importImage(archive);
        for (const name of agnhostNames) await server.shell(`ctr -n k8s.io images tag ${bed.images.agnhost} ${name}`);
      }),
    );
    await probeRarely(bed);
    await prepare(bed);
    log('servers: subnetes install …');
    const { code, stderr } = await runSubnetes(bed.kube.kubeconfig, ['install']);
    if (code !== 0) throw new Error(`subnetes install failed:\n${stderr}`);
    await startDns(bed);
    const linux = await servers[0]?.shell('uname -r');
    const description = `2 virtual machines (User-Mode Linux ${linux}), Open vSwitch's kernel datapath, and the OVN that \`subnetes install\` deploys`;
    await work({ bed, nodes: servers.length, kubeconfig: await kubeconfigOf(bed), description });
  } finally {
    await bed.down();
  }
}

/** Specs of the second family need nodes that have it. */
async function addIPv6(server: Server): Promise<void> {
  const address = `fd30::${server.address.split('.').at(-1)}`;
  await server.shell(`
    printf '[Network]\\nAddress=${address}/64\\nGateway=${underlayHostAddress.ipv6}\\n' >>/etc/systemd/network/10-nic.network
    networkctl reload
    /usr/lib/systemd/systemd-networkd-wait-online --ipv4 --ipv6 --interface=vec0
    echo KUBELET_EXTRA_ARGS=--node-ip=${server.address},${address} >/etc/default/kubelet`);
}

async function startDns(bed: Bed): Promise<void> {
  const list = { apiVersion: 'v1', kind: 'List', items: clusterDns(bed.images.agnhost) };
  await bed.kube.kubectl(['apply', '-f', '-'], JSON.stringify(list));
  await bed.kubectl('wait', '--for=condition=Available', '--timeout=120s', '-n', 'kube-system', 'deployment/coredns');
}

function kubeconfigOf({ kube: { server, underlayUrl } }: Bed): Promise<string> {
  return server.writeKubeconfig('conformance', { certificate: server.admin }, underlayUrl);
}
