import assert from 'node:assert/strict';
import { ipBatch, nodeAddress, SwitchPod } from '../../../support/bed/switch-pod.ts';
import { assertReaches, eventually, inNamespace } from '../../../support/packets/traffic.ts';

describe('the next hops of tunnels on the userspace datapath', function () {
  this.timeout(180_000);
  const right = '02:00:00:00:00:01';
  const wrong = '02:00:00:00:00:bb';
  let pod: SwitchPod;
  const appctl = (...args: string[]) => pod.node.exec('ovs-appctl', '-t', '/run/openvswitch/ovs-vswitchd.ctl', ...args);
  const check = () => pod.node.exec('/usr/lib/subnetes/tunnel-neighbours.sh');

  before(async () => {
    pod = await SwitchPod.create('userspace');
    await ipBatch(pod.neighbour, `link set eth0 address ${right}`, 'address add 2001:db8:1::1/64 dev eth0 nodad');
    await ipBatch(pod.node.netns, 'address add 2001:db8:1::5/64 dev eth0 nodad');
    await pod.start();
    await pod.ready();
  });
  after(() => pod?.remove());

  it('are corrected without a packet from the far end', async () => {
    await ipBatch(
      pod.neighbour,
      `link add far up type vxlan id 7 remote ${nodeAddress} dstport 4789`,
      'address add 10.7.0.1/24 dev far',
    );
    const bridge = 'add-br near -- set Bridge near datapath_type=netdev -- add-port near tunnel';
    const tunnel = 'set Interface tunnel type=vxlan options:key=7 options:remote_ip=192.0.2.1';
    await pod.node.exec('ovs-vsctl', ...`${bridge} -- ${tunnel}`.split(' '));
    await ipBatch(pod.node.netns, 'link set near up', 'address add 10.7.0.5/24 dev near');
    await assertReaches(inNamespace(pod.node.netns), '10.7.0.1');
    // Any packet from the far end would correct the address.
    await ipBatch(pod.neighbour, 'link set far down');
    await appctl('revalidator/purge');
    await appctl('tnl/neigh/set', 'br-phy', '192.0.2.1', wrong);
    await eventually('the wrong address is gone', 30, async () => !(await appctl('tnl/neigh/show')).includes(wrong));
    await ipBatch(pod.neighbour, 'link set far up');
    await assertReaches(inNamespace(pod.node.netns), '10.7.0.1');
  });

  it('are corrected if the kernel has never talked to them, in both families', async () => {
    await ipBatch(pod.neighbour, 'address add 192.0.2.2/24 dev eth0');
    for (const address of ['192.0.2.2', '2001:db8:1::1']) await appctl('tnl/neigh/set', 'br-phy', address, wrong);
    await check();
    await eventually('the wrong addresses are gone', 30, async () => !(await appctl('tnl/neigh/show')).includes(wrong));
    assert.match(await appctl('tnl/neigh/show'), new RegExp(`2001:db8:1::1 +${right}`));
  });

  it("follow the admin's permanent neighbours, and nobody asks for a host behind a router", async () => {
    await ipBatch(pod.node.netns, `neighbour add 192.0.2.3 lladdr ${right} dev br-phy`);
    for (const address of ['192.0.2.3', '203.0.113.9']) await appctl('tnl/neigh/set', 'br-phy', address, wrong);
    await check();
    assert.match(await appctl('tnl/neigh/show'), new RegExp(`192.0.2.3 +${right}`));
    const known = await pod.node.exec('/usr/bin/ip', 'neighbour', 'show', 'nud', 'all');
    assert.match(known, /192.0.2.3 .* PERMANENT/);
    assert.doesNotMatch(known, /203.0.113.9/);
  });
});
