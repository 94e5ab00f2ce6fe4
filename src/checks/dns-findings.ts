/** Warns of a Subnet whose range hides the cluster's DNS Service from the pods of its Vpc. */
import { nameOf, ownKind } from '../manifests/complete.ts';
import { isWithin } from '../net/cidr.ts';
import type { AppFinding, AppModel } from './app-model.ts';

/** An App seldom knows the ClusterIP of the DNS Service, so these defaults stand in for it. */
const usualAddresses: Readonly<Record<string, string>> = {
  '10.96.0.10': 'kubeadm and kind',
  '10.43.0.10': 'k3s and RKE2',
};

export function dnsFindings({ objects }: AppModel): readonly AppFinding[] {
  return objects.flatMap(({ object, construct }) => {
    if (!construct || ownKind(object) !== 'Subnet') return [];
    const cidrs = (object.spec?.cidrs ?? []) as readonly string[];
    return Object.entries(usualAddresses)
      .filter(([address]) => cidrs.some((cidr) => isWithin(`${address}/32`, cidr)))
      .map(([address, distributions]): AppFinding => {
        const message = `${nameOf(object)} contains ${address}, the default address of cluster DNS in ${distributions}. In such a cluster the Vpc's pods cannot resolve names. Choose a range outside the cluster's Service range.`;
        return { construct, severity: 'warning', code: 'CoversClusterDns', message };
      });
  });
}
