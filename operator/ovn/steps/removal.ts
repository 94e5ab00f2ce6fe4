/**
 * Takes the bundled OVN and Open vSwitch off a node. It starts while they run, because a node with the userspace datapath has no network
 * without them; the rest follows when their pods have ended.
 */
import { readdir, rm, writeFile } from 'node:fs/promises';
import { nicBridge, returnNic } from './nic.ts';
import { answers, bootFolder, controls, hasForeignSwitch, kernelForwards, run, succeeds, until } from './programs.ts';

export async function removeAll(): Promise<void> {
  if (await hasForeignSwitch()) console.log("the node's own Open vSwitch stays");
  else await removeSwitch();
  await removeIn('/var/lib/subnetes', /^(ovn|openvswitch|chassis)$/);
  await removeIn(bootFolder, /^(booted|flows|flows\.new|forwards|held|yielded)$/);
  await writeFile('/tmp/done', '');
  console.log('the node is clean');
}

async function removeSwitch(): Promise<void> {
  if (await answers(controls.switch)) {
    // The pod of Open vSwitch may end meanwhile, and then returns the NIC itself.
    await returnNic();
    const bridges = await run('ovs-vsctl', ['--timeout=10', 'list-br']).catch(() => '');
    for (const bridge of bridges.match(/\S+/g) ?? [])
      await succeeds(run('ovs-vsctl', ['--timeout=10', '--if-exists', 'del-br', bridge]));
  }
  const central = (await namesIn('/run/ovn', /^ovn.*\.ctl$/)).map((name) => `/run/ovn/${name}`);
  for (const control of [...Object.values(controls), ...central]) await until(async () => !(await answers(control)));
  // What is left of the datapaths.
  if (kernelForwards()) await run('ovs-dpctl', ['del-dp', 'ovs-system']);
  // The devices of tunnels outlive the datapath, and would keep their UDP ports from the next network plugin.
  const tunnels = await namesIn('/sys/class/net', /^(genev|vxlan)_sys_/);
  for (const device of ['br-int', nicBridge, 'ovs-netdev', ...tunnels])
    await succeeds(run('ip', ['link', 'delete', device]));
  await removeIn('/run/openvswitch', /^(db\.sock|ovsdb-server\.ctl|ovs-vswitchd\.ctl|br-.*\.(mgmt|snoop))$/);
  await removeIn('/run/ovn', /^ovn/);
}

const namesIn = async (folder: string, pattern: RegExp): Promise<readonly string[]> =>
  (await readdir(folder).catch(() => [])).filter((name) => pattern.test(name));

async function removeIn(folder: string, pattern: RegExp): Promise<void> {
  for (const name of await namesIn(folder, pattern)) await rm(`${folder}/${name}`, { recursive: true, force: true });
}
