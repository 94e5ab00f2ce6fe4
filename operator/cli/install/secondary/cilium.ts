/**
 * Cilium's configuration, and whether it leaves our tunnel ports open. No rule of ours can close them: what a BPF program redirects passes no
 * hook of nftables, and after Cilium's SNAT the receiver can't tell a pod's packet from its node's.
 */
import { configMaps, daemonSets } from '../../../../src/kube/built-in.ts';
import { ciliumPolicyName } from '../../../../src/model/cilium-policy.ts';
import { linkPorts } from '../../../../src/net/cluster-link.ts';
import { evpnPort } from '../../../../src/net/evpn.ts';
import { relayUdpPort, tunnelPorts } from '../../../../src/net/tunnel.ts';
import { ciliumBypassKeys, ciliumBypassWarning } from '../../../install/other-plugins.ts';
import type { Api } from '../../cluster/api.ts';
import type { DaemonSetObject } from '../../cluster/cluster-facts.ts';

type Reader = Pick<Api, 'find' | 'listAll'>;
type CiliumConfig = Readonly<Record<string, string | undefined>>;

interface DenyRule {
  readonly toEntities?: readonly string[];
  readonly toPorts?: readonly { readonly ports?: readonly { readonly port?: string; readonly protocol?: string }[] }[];
}

interface Policy {
  readonly spec?: { readonly endpointSelector?: object; readonly egressDeny?: readonly DenyRule[] };
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] };
}

const policies = {
  group: 'cilium.io',
  version: 'v2',
  plural: 'ciliumclusterwidenetworkpolicies',
  kind: 'CiliumClusterwideNetworkPolicy',
  namespaced: false,
};

/** Every port at which a node can unpack packets into Vpcs, so that the policy also covers features that are switched on later. */
const ports = [...Object.values(tunnelPorts), relayUdpPort, linkPorts.clear, evpnPort];

/** For Cilium, a separate tunnel address and another cluster's node belong to the world. */
const entities = ['host', 'remote-node', 'world'];

export async function ciliumConfig(api: Reader, set: DaemonSetObject): Promise<CiliumConfig> {
  return ((await api.find(configMaps, 'cilium-config', set.metadata.namespace))?.data ?? {}) as CiliumConfig;
}

/** The chart writes `false`, and wrote `disabled` in older versions. */
const isOn = (value: string | undefined): boolean => ![undefined, 'false', 'disabled'].includes(value);

function deniesTunnelPorts({ toEntities = [], toPorts = [] }: DenyRule): boolean {
  const denied = toPorts.flatMap((each) => each.ports ?? []).filter(({ protocol }) => protocol === 'UDP');
  return (
    entities.every((entity) => toEntities.includes(entity)) &&
    ports.every((wanted) => denied.some(({ port }) => Number(port) === wanted))
  );
}

function coversAllPods({ spec = {}, status }: Policy): boolean {
  if (status?.conditions?.some((each) => each.type === 'Valid' && each.status === 'False')) return false;
  const { endpointSelector, egressDeny = [] } = spec;
  return (
    endpointSelector !== undefined && Object.keys(endpointSelector).length === 0 && egressDeny.some(deniesTunnelPorts)
  );
}

/** A warning if Cilium forwards past nftables, and does not enforce the manual's policy. */
export async function openTunnelWarning(api: Reader, config: CiliumConfig): Promise<string | undefined> {
  const isKnown = Object.keys(config).length > 0;
  if (isKnown && !ciliumBypassKeys.some((key) => isOn(config[key]))) return undefined;
  if (config['enable-policy'] === 'never' || isOn(config['policy-audit-mode']))
    return `${ciliumBypassWarning}, and change policyEnforcementMode or policyAuditMode so that Cilium enforces it`;
  const policy = (await api.find(policies, ciliumPolicyName)) as Policy | undefined;
  return policy && coversAllPods(policy) ? undefined : ciliumBypassWarning;
}

/** The same for a cluster that may have no Cilium. */
export async function findOpenTunnels(api: Reader): Promise<string | undefined> {
  const [set] = await api.listAll<DaemonSetObject>(daemonSets, { fieldSelector: 'metadata.name=cilium' });
  return set && openTunnelWarning(api, await ciliumConfig(api, set));
}
