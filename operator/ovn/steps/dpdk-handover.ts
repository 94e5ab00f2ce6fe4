/**
 * Which of two pods runs a node's ovs-vswitchd. The usual pod always has the database. The pod with DPDK claims the daemon's place only when it has
 * checked the node, so a missing image or missing huge pages cost the node nothing. The usual pod takes the place back when the other stays away.
 */

import { existsSync } from 'node:fs';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { dpdkKeys } from '../../../src/model/dpdk.ts';
import { dpdkConfigKeys } from './dpdk-setup.ts';
import { savedFlows } from './flows.ts';
import { awaitLastGuard } from './guard.ts';
import { nicBridge, returnNic } from './nic.ts';
import { appctl, bootFolder, controls, datapathType, kernelForwards, run, succeeds, vsctl } from './programs.ts';
import { returnProviderNics } from './provider-nics.ts';

/** Holds the last claim that the usual pod has seen, and for which it waits. */
const yielded = `${bootFolder}/yielded`;

/** Seconds for which the usual pod waits for a silent one with DPDK: that may be pulling its image, or the node may be booting. */
const patience = { whileWanted: 120, otherwise: 10 } as const;

/** `Open_vSwitch.external_ids`. */
export async function externalIds(): Promise<ReadonlyMap<string, string>> {
  const answer = await vsctl('--no-wait', '--format=json', '--columns=external_ids', 'list', 'Open_vSwitch');
  const { data } = JSON.parse(answer) as { readonly data: readonly [readonly ['map', readonly [string, string][]]][] };
  return new Map(data[0]?.[0][1]);
}

/** Arguments of ovs-vsctl that set entries of a column of the root table, and remove those without a value. */
export const entries = (column: string, values: Readonly<Record<string, string | undefined>>): readonly string[] =>
  Object.entries(values).flatMap(([key, value]) =>
    value === undefined
      ? ['--', 'remove', 'Open_vSwitch', '.', column, key]
      : ['--', 'set', 'Open_vSwitch', '.', `${column}:${key}=${JSON.stringify(value)}`],
  );

/** Writes entries of `external_ids`. */
export const note = (values: Readonly<Record<string, string | undefined>>): Promise<string> =>
  vsctl('--no-wait', ...entries('external_ids', values));

/** Resolves when no ovs-vswitchd listens any more, however busy it was. @param meanwhile runs if one does @returns whether one did */
export function switchHasEnded(meanwhile: () => unknown = () => {}): Promise<boolean> {
  return new Promise((resolve) => {
    let listened = false;
    connect(controls.switch, () => {
      listened = true;
      meanwhile();
    })
      .on('error', () => {})
      .on('close', () => resolve(listened))
      .resume();
  });
}

/** For the pod with DPDK: resolves when no other ovs-vswitchd runs, and none will start. */
export async function claimSwitch(claim: string): Promise<void> {
  for (; ; await delay(200)) {
    // Again and again: the usual pod may just have given up an earlier claim.
    await note({ [dpdkKeys.claim]: claim });
    // The node keeps its address, and with it the API server. The container that exits starts again and finds the claim.
    if (await switchHasEnded(() => succeeds(returnNic().then(() => appctl(controls.switch, 'exit'))))) return;
    if ((await readFile(yielded, 'utf8').catch(() => '')) === claim) return;
  }
}

/** For the usual pod: resolves when it is to run ovs-vswitchd, and the database has no DPDK any more. */
export async function awaitTurn(): Promise<void> {
  let ids = await externalIds();
  for (let seen = '', heard = 0; ids.has(dpdkKeys.claim); ids = await externalIds()) {
    const claim = ids.get(dpdkKeys.claim) ?? '';
    if (claim !== seen) {
      await writeFile(yielded, claim);
      console.log('the pod of openvswitch-dpdk runs ovs-vswitchd on this node');
    }
    const hasRun = await switchHasEnded();
    if (hasRun || claim !== seen) heard = performance.now();
    seen = claim;
    const seconds = ids.has(dpdkKeys.wanted) ? patience.whileWanted : patience.otherwise;
    if (performance.now() - heard < seconds * 1000) await delay(500);
    else await vsctl('--no-wait', 'remove', 'Open_vSwitch', '.', 'external_ids', `${dpdkKeys.claim}=${claim}`);
  }
  if (ids.has(dpdkKeys.running)) {
    await switchDatapath(datapathType(), {}, { [dpdkKeys.running]: undefined });
    console.log('this node forwards without DPDK again');
  }
  // The installation may have another datapath by now.
  else if (ids.has(dpdkKeys.datapath)) await note({ [dpdkKeys.datapath]: datapathType() });
}

/**
 * While no ovs-vswitchd runs: removes what the last one left, and configures the next in one transaction.
 * @param config the entries of `other_config` for DPDK; the others are removed
 */
export async function switchDatapath(
  type: 'netdev' | 'system',
  config: Readonly<Record<string, string>>,
  ids: Readonly<Record<string, string | undefined>>,
): Promise<void> {
  await awaitLastGuard();
  await returnNic();
  await returnProviderNics();
  const names = async (...query: readonly string[]) =>
    (await vsctl('--no-wait', '--bare', '--columns=name', ...query)).match(/\S+/g) ?? [];
  // Its internal ports go with it. The devices of its tunnels would stay.
  if (kernelForwards()) await run('ovs-dpctl', ['del-dp', 'ovs-system']);
  const tunnels = (await readdir('/sys/class/net')).filter((name) => /^(genev|vxlan)_sys_/.test(name));
  // The internal ports of the userspace datapath outlive the daemon, and hold the names that the kernel's needs.
  const taps = type === 'system' ? ['ovs-netdev', ...(await names('find', 'Interface', 'type=internal'))] : [];
  for (const device of [nicBridge, ...tunnels, ...taps])
    if (existsSync(`/sys/class/net/${device}/tun_flags`) || tunnels.includes(device))
      await run('ip', ['link', 'delete', 'dev', device]);
  await rm(savedFlows, { recursive: true, force: true });
  const bridges = (await names('list', 'Bridge')).filter((name) => name !== nicBridge);
  const removed = Object.fromEntries([...dpdkConfigKeys, 'flow-restore-wait'].map((key) => [key, undefined]));
  await vsctl(
    ...['--no-wait', '--if-exists', 'del-br', nicBridge],
    ...bridges.flatMap((name) => ['--', '--if-exists', 'set', 'Bridge', name, `datapath_type=${type}`]),
    ...entries('other_config', { ...removed, ...config }),
    ...entries('external_ids', { ...ids, [dpdkKeys.datapath]: type, 'ovn-bridge-datapath-type': type }),
  );
}
