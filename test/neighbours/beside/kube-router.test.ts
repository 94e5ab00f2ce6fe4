// Subnetes beside the real kube-router and kube-proxy. OVN and Open vSwitch are those of the test bed, so either datapath will do.
import { flannelImage } from '../../../tools/flannel/build.ts';
import { kubeRouterImage, kubeRouterManifest } from '../../../tools/kube-router/build.ts';
import { productImage } from '../../../tools/product-image.ts';
import { Cluster } from '../../support/bed/cluster.ts';
import { prepareForPlugin } from '../../support/bed/flannel.ts';
import { addDefaultRoutes, describeInstallationBeside } from './installation.ts';

describeInstallationBeside({
  plugin: 'kube-router',
  isBundled: false,
  // Flannel's image has kube-proxy.
  create: () =>
    Cluster.bare({ nodes: 2, kubelets: true, tls: true, preloaded: [flannelImage, kubeRouterImage, productImage] }),
  async prepare(cluster) {
    const { kube, northbound, southbound, tls } = cluster.bed;
    await addDefaultRoutes(cluster);
    await prepareForPlugin(cluster);
    await cluster.kubectl('rollout', 'status', '-n', 'kube-system', 'daemonset/kube-proxy', '--timeout=120s');
    await kube.server.kubectl(['apply', '-f', '-'], await kubeRouterManifest());
    await cluster.kubectl('rollout', 'status', '-n', 'kube-system', 'daemonset/kube-router', '--timeout=120s');
    await cluster.kubectl('wait', '--for=condition=Ready', '--timeout=120s', 'node', '--all');
    const databases = [`--northbound=${northbound.underlay}`, `--southbound=${southbound.underlay}`];
    return [...databases, `--tls-ca=${tls!.ca}`, `--tls-cert=${tls!.cert}`, `--tls-key=${tls!.key}`];
  },
});
