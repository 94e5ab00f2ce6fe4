// Subnetes beside the real flanneld and kube-proxy, with the bundled OVN on the kernel's datapath.
import { flannelCluster } from '../../../support/bed/flannel.ts';
import { hostFolder } from '../../../support/guest/on-host.ts';
import { probeRarely } from '../../../support/guest/rare-probes.ts';
import { addDefaultRoutes, describeInstallationBeside } from '../installation.ts';

describeInstallationBeside({
  plugin: 'Flannel',
  isBundled: true,
  create: () => flannelCluster(2),
  async prepare(cluster) {
    await addDefaultRoutes(cluster);
    if (hostFolder !== undefined) await probeRarely(cluster.bed);
    return ['--database-nodes=n1'];
  },
});
