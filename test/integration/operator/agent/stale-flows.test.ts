/** Which flows of the kernel the agent ends: those of the node, and none of pods. */
import assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import { deleteFlows } from '../../../../operator/agent/services/delete-flows.ts';
import { makeNetns } from '../../../support/operator/agent/netns.ts';

const module = fileURLToPath(new URL('../../../../operator/agent/services/stale-flows.ts', import.meta.url));
const log = fileURLToPath(new URL('../../../../src/log.ts', import.meta.url));

describe('UDP flows to endpoints that are gone', function () {
  this.timeout(30_000);

  it('are ended in the zone of the node, and left alone in those of OVN', () => {
    const netns = makeNetns();
    try {
      netns.exec('ip', 'link', 'set', 'lo', 'up');
      const rules = 'type filter hook output priority -300; udp sport 4007 ct zone set 7;';
      netns.exec(
        'nft',
        `table inet t { chain zones { ${rules} }; chain track { type filter hook output priority 0; ct state new counter; }; }`,
      );
      const send = `
        const { createSocket } = require('node:dgram');
        for (const port of [4000, 4007]) {
          const socket = createSocket('udp4');
          socket.bind(port, '127.0.0.1', () => socket.send('x', 30053, '127.0.0.1', () => socket.close()));
        }`;
      netns.exec(process.execPath, '-e', send);
      const flows = () =>
        [...netns.exec('conntrack', '-L', '-p', 'udp').matchAll(/sport=(400\d) dport=30053/g)]
          .map(([, port]) => port)
          .sort();
      assert.deepEqual(flows(), ['4000', '4007']);
      const forward = {
        family: 'ipv4',
        protocol: 'UDP',
        port: 30053,
        inside: { to: [{ address: '10.1.0.5', port: 53 }] },
      };
      const services = { own: ['127.0.0.1'], forwards: [forward] };
      const end = `
        const { endStaleFlows } = await import(${JSON.stringify(module)});
        const { silentLog } = await import(${JSON.stringify(log)});
        await endStaleFlows(${JSON.stringify(services)}, silentLog);`;
      netns.exec(process.execPath, '--import', 'tsx', '--input-type=module', '-e', end);
      assert.deepEqual(flows(), ['4007']);
    } finally {
      netns.remove();
    }
  });

  it('are all ended although some end meanwhile', async () => {
    const netns = makeNetns();
    try {
      const flow = '-A -p udp -s 192.0.2.1 -d 192.0.2.2 -t 600 --sport $port --dport $((53 + port % 2))';
      netns.exec('bash', '-c', `for port in {1..2000}; do echo "${flow}"; done | conntrack -R -`);
      assert.equal(Number(netns.exec('conntrack', '-C')), 2000);
      // A full pipe stops conntrack in the middle of its list, while half of the flows end.
      const endHalf = 'until conntrack -D -p udp --dport 53 2>&1 | grep -q "flow entries"; do :; done';
      const disturbed = ['bash', '-o', 'pipefail', '-c', `"$@" | { set +o pipefail; read; ${endHalf}; cat; }`, '-'];
      await deleteFlows(['-p', 'udp'], ['nsenter', `--net=${netns.path}`, ...disturbed]);
      assert.equal(netns.exec('conntrack', '-L'), '');
    } finally {
      netns.remove();
    }
  });
});
