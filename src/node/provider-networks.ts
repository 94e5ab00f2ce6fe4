/** The health of a node's ProviderNetworks: those with a NIC (uplinks/), and the routed ones (routed/). */
import type { NodeNetworkForeignAddress, NodeNetworkProviderNetwork } from '../api/index.ts';
import type { World } from '../store/store.ts';
import { uplinksOfNode } from '../topology/uplinks/provider-networks.ts';
import type { AgentInputs, UplinkFacts } from './facts.ts';
import type { NodeFeature } from './feature.ts';
import { routedState } from './routed/sessions.ts';

/** `message` of an entry of `status.providerNetworks`, in characters. */
const LONGEST_MESSAGE = 1024;

/** Entries of `status.foreignAddresses`. */
const MOST_FOREIGN_ADDRESSES = 64;

/** The state of each uplink. Only one that was rolled back makes the whole node not Ready. */
export const providerNetworksHealth: NodeFeature = {
  isChecked: (world, node) =>
    (world.derive(uplinksOfNode, node) ?? []).every((each) => world.get('Uplink', each.network) !== undefined),
  status(world, node) {
    const all = providerNetworks(world, node);
    return { providerNetworks: all.length === 0 ? undefined : all, foreignAddresses: foreignAddresses(world) };
  },
  findings: (world, node) =>
    providerNetworks(world, node)
      .filter(({ state }) => state === 'RolledBack')
      .map((each) => ({
        reason: 'RolledBack',
        message: `ProviderNetwork ${each.name}: ${each.message ?? each.interface}`,
      })),
};

/** The node's bridges of ProviderNetworks, by name of those. */
function providerNetworks(world: World<AgentInputs>, node: string): readonly NodeNetworkProviderNetwork[] {
  return world.all('Uplink').flatMap((name) => {
    const facts = world.get('Uplink', name);
    if (!facts) return [];
    const own = (facts.state === 'Ready' ? routedState(world, node, name) : undefined) ?? facts;
    const { state, message } = hasStarted(facts) ? own : (saidBefore(world, node, name, facts) ?? facts);
    return [
      {
        name,
        interface: facts.interface,
        ...(facts.memory ? { bridge: facts.bridge } : {}),
        ...(state === undefined ? {} : { state }),
        ...(message === undefined ? {} : { message: message.slice(0, LONGEST_MESSAGE) }),
      },
    ];
  });
}

/** Whether the agent has looked at a NIC that is in its bridge: right after its start it has not, and while ovs-vswitchd is away it can't. */
const hasStarted = ({ memory, state, message }: UplinkFacts): boolean =>
  memory?.step !== 'moved' || state !== undefined || message !== undefined;

/** What the status says already. It stands: Gateways would leave the node for every restart of its agent. */
function saidBefore(world: World<AgentInputs>, node: string, network: string, { interface: nic }: UplinkFacts) {
  return world
    .get('NodeNetwork', node)
    ?.providerNetworks.find((each) => each.name === network && each.interface === nic);
}

/** Addresses that hosts on physical networks have. */
function foreignAddresses(world: World<AgentInputs>): readonly NodeNetworkForeignAddress[] | undefined {
  const all = world.all('ForeignAddress').slice(0, MOST_FOREIGN_ADDRESSES);
  return all.length === 0 ? undefined : all.flatMap((key) => world.get('ForeignAddress', key) ?? []);
}
