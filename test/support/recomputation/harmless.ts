// Differences between an incremental computation and one from scratch that cannot change a packet of the walk.
import type { Difference } from './dumps.ts';

export const isNeighbourFlow = (flow: string): boolean => /^table=(66|67|79), priority=100,/.test(flow);

/** An ACL's flow without the number of its sample, which ovn-northd puts into reg3. */
const withoutSample = (flow: string): string =>
  flow.replace(/set_field:0x[\da-f]+\/0xffffffff->xxreg0,(?=set_field:0\/0xffffffff->xreg4)/, '');

/**
 * The flood flow of a Gateway's link without its conntrack zone. Only a full computation gives a chassisredirect port a zone.
 * This switch has no ACL and no load balancer, so no packet uses the zone.
 */
const withoutUnusedZone = (flow: string): string =>
  flow.replace(/^(table=46, \S+,reg15=0x8000,metadata=gateway-link\/\S+ actions=)set_field:\w+\/0xffff->reg13,/, '$1');

/** @param fresh all lines of the computation from scratch */
export function withoutHarmless(
  { missing, stale }: Difference,
  fresh: readonly string[],
): Difference & { readonly harmless: ReadonlySet<string> } {
  const datapathOf = (flow: string) => /metadata=([^, ]+)/.exec(flow)?.[1];
  const present = new Set(fresh.map(datapathOf));
  // With the routed shortcut, a switch without a local port has no flows in its early ingress tables.
  const whole = new Set(fresh.filter((flow) => flow.startsWith('table=10,')).map(datapathOf));
  // A router admits packets to its gateway port only on the node that has this port.
  const admits = (mac: string): boolean =>
    fresh.some((flow) => flow.startsWith('table=8, priority=50,') && flow.includes(`dl_dst=${mac}`));
  const kindOf = (line: string, isStale: boolean): string | undefined => {
    const [datapath, entered] = [datapathOf(line), /set_field:([^,]+)->metadata/.exec(line)?.[1]];
    if (/^priority=180,(conj_id=|\S+ actions=conjunction)/.test(line))
      return 'which router stands for a MAC address of another node';
    const routerMac = /^table=65, priority=150,.*dl_src=(\S+) /.exec(line)?.[1];
    if (isStale && routerMac && !admits(routerMac)) return 'the MAC address of a router whose port is not on the node';
    const unsampled = withoutSample(line);
    if (unsampled !== line && (isStale ? missing : stale).some((other) => withoutSample(other) === unsampled))
      return 'which of two ACLs with the same verdict a sample names';
    if (isStale ? missing.some((other) => withoutUnusedZone(other) === line) : stale.includes(withoutUnusedZone(line)))
      return 'the conntrack zone of a port that tracks no connection';
    if (isNeighbourFlow(line)) return 'a neighbour that was learned or forgotten meanwhile';
    if (isStale && line.startsWith('table=68,'))
      return 'hairpin detection for a load balancer that the node no longer needs';
    if (entered && !present.has(entered)) return 'the way into a datapath that the node no longer needs';
    if (isStale && datapath && !datapath.startsWith('gone-') && !present.has(datapath))
      return 'flows of a datapath that the node no longer needs';
    if (isStale && datapath?.startsWith('subnet/') && !whole.has(datapath))
      return 'flows of a switch whose last port has left the node';
    if (isStale && /^Multicast_Group .*name: _MC_flood(_l2)?; tunnel_key/.test(line)) return 'an empty flood group';
    return undefined;
  };
  const kinds = [...missing.map((line) => kindOf(line, false)), ...stale.map((line) => kindOf(line, true))];
  return {
    missing: missing.filter((line) => !kindOf(line, false)),
    stale: stale.filter((line) => !kindOf(line, true)),
    harmless: new Set(kinds.flatMap((kind) => kind ?? [])),
  };
}
