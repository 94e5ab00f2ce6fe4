// The flags of kube-apiserver that depend on where it runs: alone on loopback, or in a cluster of real nodes.

import { join } from 'node:path';
import { wantsPrebuilt } from '../../../tools/kubernetes/prebuilt.ts';
import { hostFolder } from '../guest/on-host.ts';
import { rareProbesFlags } from '../guest/rare-probes.ts';

/** Where the server of a cluster of real nodes runs. */
export interface ServerPlace {
  /** Name of the network namespace. */
  readonly netns: string;
  /** The namespace's address at which nodes and pods reach it, the endpoint of the Service "kubernetes". */
  readonly address: string;
  readonly port: number;
  /** etcd 3.5 or later. */
  readonly etcd: string;
  /** The server runs on the host of this guest, and a relay listens in the namespace. */
  readonly onHost?: boolean;
}

/** Ranges of Service addresses that the server gives, the main family first. */
export const serviceCidrs = ['10.96.0.0/16', 'fd00:10:96::/112'] as const;

/** Flags of a server without controllers and kubelets. */
export function aloneFlags(port: number): readonly string[] {
  return [
    ...['--bind-address=127.0.0.1', `--secure-port=${port}`, `--service-cluster-ip-range=${serviceCidrs.join(',')}`],
    // A loopback address may not be the endpoint of the Service "kubernetes".
    ...['--advertise-address=127.0.0.1', '--endpoint-reconciler-type=none'],
    // Without a controller manager no namespace has the ServiceAccount that this plugin asks of every pod.
    '--disable-admission-plugins=ServiceAccount',
  ];
}

/** Flags of the server of a cluster of real nodes, whose certificates are in the folder `pki`. */
export function clusterFlags(cluster: ServerPlace, pki: string): readonly string[] {
  const file = (name: string): string => join(pki, name);
  return [
    ...['--bind-address=::', `--advertise-address=${cluster.address}`, `--secure-port=${cluster.port}`],
    `--service-cluster-ip-range=${serviceCidrs.join(',')}`,
    // With names it would need a DNS server to find the kubelets for logs and exec.
    '--kubelet-preferred-address-types=InternalIP,Hostname',
    ...[
      `--kubelet-client-certificate=${file('kubelet-client.crt')}`,
      `--kubelet-client-key=${file('kubelet-client.key')}`,
    ],
    // For API servers behind this one, which upstream's tests install.
    ...[`--requestheader-client-ca-file=${file('ca.crt')}`, '--requestheader-allowed-names=front-proxy'],
    ...['--requestheader-username-headers=X-Remote-User', '--requestheader-group-headers=X-Remote-Group'],
    ...['--requestheader-extra-headers-prefix=X-Remote-Extra-', '--enable-aggregator-routing=true'],
    ...[`--proxy-client-cert-file=${file('front-proxy.crt')}`, `--proxy-client-key-file=${file('front-proxy.key')}`],
    '--shutdown-delay-duration=0s',
    ...(hostFolder && wantsPrebuilt() ? rareProbesFlags.map(({ name, value }) => `--${name}=${value}`) : []),
  ];
}

/** With API_FEATURES=all, a server has every alpha and beta feature and serves every API. */
export const featureFlags = (): readonly string[] =>
  process.env.API_FEATURES === 'all'
    ? ['--feature-gates=AllAlpha=true,AllBeta=true', '--runtime-config=api/all=true']
    : [];
