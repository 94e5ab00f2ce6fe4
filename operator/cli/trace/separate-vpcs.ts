/** Whether two pods are in Vpcs that nothing connects. An address does not say that: another pod may have the same one in the sender's Vpc. */
import { type IP, kinds, type Subnet, type VpcPeering } from '../../../src/api/index.ts';
import { KubeError } from '../../../src/kube/index.ts';
import type { Api } from '../cluster/api.ts';

interface PodName {
  readonly namespace: string;
  readonly name: string;
}

/** The Vpcs of two pods, if they are separate; `undefined` also for those who may not read the Subnets. */
export async function separateVpcs(
  api: Api,
  one: PodName,
  other: PodName,
): Promise<readonly [string, string] | undefined> {
  try {
    const [from, to] = await Promise.all([one, other].map((pod) => vpcOf(api, pod)));
    if (from === undefined || to === undefined || from === to) return undefined;
    const peerings = await api.listAll<VpcPeering>(kinds.VpcPeering);
    const joined = peerings.some(
      ({ spec }) => spec.cluster === undefined && [from, to].every((vpc) => vpc === spec.vpc || vpc === spec.peer),
    );
    return joined ? undefined : [from, to];
  } catch (error) {
    if (error instanceof KubeError && error.status === 403) return undefined;
    throw error;
  }
}

async function vpcOf(api: Api, { namespace, name }: PodName): Promise<string | undefined> {
  const isMain = ({ spec }: IP): boolean => !spec.floating && (spec.interface ?? 'eth0') === 'eth0';
  const named = await api.listAll<IP>(kinds.IP, { namespace, fieldSelector: `spec.target.name=${name}` });
  const own =
    named.find((ip) => ip.spec.target?.kind === 'Pod' && isMain(ip)) ??
    // The IP of a virtual machine names its pod only in the status.
    (await api.listAll<IP>(kinds.IP, { namespace })).find((ip) => ip.status?.pod === name && isMain(ip));
  const subnet = own && ((await api.find(kinds.Subnet, own.spec.subnet)) as unknown as Subnet | undefined);
  return subnet?.spec.vpc;
}
