/**
 * The cluster's DNS server. While policies use domain names, pods ask it through their own nodes: the agents there read
 * the answers. A node whose agent does not take part leads its pods to the server directly.
 */
import { defaultName } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import { ownNodes } from '../../model/own-nodes.ts';
import type { Derivation, World } from '../../store/store.ts';
import { configOf, isAttachedToNodes } from '../join-network/join-network.ts';
import { domainNames } from '../names/learned-addresses.ts';
import { attachedVpcOf, endpointsOfService } from './services.ts';

/** The DNS server's Service as `namespace/name`. */
export function dnsService(world: World<Inputs>): string {
  // Absent where the CustomResourceDefinition is older.
  const { namespace, name } = configOf(world)?.spec.dns?.service ?? { namespace: 'kube-system', name: 'kube-dns' };
  return `${namespace}/${name}`;
}

/** Whether policies with domain names are in force, for which OVN needs tiers of ACLs. */
export const usesDomainNames: Derivation<Inputs, boolean> = {
  name: 'usesDomainNames',
  compute: (world) =>
    world.derive(domainNames, '').length > 0 &&
    world.get('Database', 'northbound')?.features?.includes('acl-tiers') === true,
};

/**
 * Whether a Vpc with a nodeAttachment has the DNS server without its node link, as long as nodes don't read the answers. The
 * controller and the agents must agree, so this follows from addresses alone.
 */
export const isAroundDns: Derivation<Inputs, boolean, [vpc: string]> = {
  name: 'isAroundDns',
  compute(world, vpc) {
    if (!world.derive(isAttachedToNodes, vpc)) return false;
    const endpoints = world.derive(endpointsOfService, dnsService(world));
    // While the server has no endpoint, most pods keep their link.
    if (endpoints.length === 0) return vpc === defaultName;
    return endpoints.some(({ address }) => {
      const home = attachedVpcOf(world, address);
      return home === vpc || home === undefined;
    });
  },
};

/** The nodes whose agents don't read DNS answers now, sorted. */
export const nodesWithoutNames: Derivation<Inputs, readonly string[]> = {
  name: 'nodesWithoutNames',
  compute: (world) => world.derive(ownNodes, '').filter((node) => world.derive(namesOfNode, node) === undefined),
};

/** The nodes whose agents begin to read DNS answers: pods there may not ask them yet. Sorted. */
export const nodesBeforeNames: Derivation<Inputs, readonly string[]> = {
  name: 'nodesBeforeNames',
  compute: (world) => world.derive(ownNodes, '').filter((node) => world.derive(namesOfNode, node) === 'none'),
};

/** Whether an agent has written names. Its first write has none: with it the pods of its node begin to ask it. */
const namesOfNode: Derivation<Inputs, 'none' | 'some' | undefined> = {
  name: 'namesOfNode',
  compute(world, node) {
    const names = world.get('NodeNames', node)?.spec.names;
    return names && (Object.keys(names).length === 0 ? 'none' : 'some');
  },
};

/**
 * The DSCP value by which OVN tells a node that a DNS query bypasses the agent. A node link applies SNAT, and no mark of the kernel
 * leaves its namespace. The value is one for local use (RFC 2474, section 6).
 */
export const bypassDscp = 0b000111;
