// An installation on the prebuilt Kubernetes, whose API server is replaced by the pinned one under traffic.
import assert from 'node:assert/strict';
import { testedKubernetes } from '../../../src/kube/releases.ts';
import { pinnedBinary } from '../../../tools/kubernetes/build.ts';
import { Bed } from '../../support/bed/bed.ts';
import { systemNamespace } from '../../support/bed/bed-kubernetes.ts';
import {
  bundledImages,
  bundledManifests,
  deploySpread,
  installBundled,
  ovnSettings,
  podsOf,
} from '../../support/bed/bundled.ts';
import { defaultNetworkConfig } from '../../support/bed/cluster.ts';
import { isUnavailable } from '../../support/bed/real-cluster.ts';
import { runSubnetes } from '../../support/bed/subnetes.ts';
import { Attempts } from '../../support/packets/attempts.ts';
import { Conversation, serveEcho } from '../../support/packets/conversation.ts';
import { eventually, fetchHttp, inNamespace } from '../../support/packets/traffic.ts';

describe('an upgrade of the API server', function () {
  this.timeout(420_000);
  let bed: Bed;
  let newer: string;
  const traffic: (Attempts | Conversation)[] = [];

  before(async function () {
    this.timeout(1_800_000);
    newer = await pinnedBinary('kube-apiserver');
    process.env.KUBERNETES = 'prebuilt';
    try {
      bed = await Bed.up({ kubelets: true, openVSwitch: false, nodes: 2, preloaded: bundledImages });
    } catch (error) {
      if (!isUnavailable(error)) throw error;
      console.log(`      ${error.message}`);
      this.skip();
    }
    await installBundled(bed, await bundledManifests(bed, defaultNetworkConfig, ovnSettings(bed, 1)));
  });

  after(async () => {
    await Promise.all(traffic.map((each) => each.stop()));
    await bed?.down();
  });

  const minor = async () => Number.parseInt((await bed.kube.server.request('GET', '/version')).body.minor, 10);
  const inSystem = (...args: readonly string[]) => bed.kubectl('-n', systemNamespace, ...args);
  const restarts = () =>
    inSystem('get', 'pods', '-o', 'jsonpath={range .items[*]}{.metadata.name} {..restartCount}{"\\n"}{end}');

  async function expose(app: string): Promise<string> {
    await bed.kubectl('expose', `deployment/${app}`, '--port=80', '--target-port=8080');
    return bed.kubectl('get', `service/${app}`, '-o', 'jsonpath={.spec.clusterIP}');
  }

  it('disturbs no connection, and all programs go on following the cluster', async function () {
    if ((await minor()) >= testedKubernetes.newest) {
      console.log('      the prebuilt Kubernetes is not older than the pinned one');
      this.skip();
    }
    await deploySpread(bed, 'web', 2);
    const [a, b] = await podsOf(bed, 'web');
    assert.ok(a && b && a.node !== b.node);
    const web = await expose('web');
    const client = inNamespace(a.netns);
    await eventually('the Service answers', 30, () => fetchHttp(client, web, 80, '/hostname', 1));
    await serveEcho(bed.manifest, b.netns, 7000);
    const talk = await Conversation.start('pod to pod', a.netns, b.address, 7000);
    const attempts = Attempts.start('pod to ClusterIP', client, web, 80, 10);
    traffic.push(talk, attempts);
    const before = await restarts();

    await bed.kube.server.killServer();
    await bed.kube.server.startServer(newer);
    assert.equal(await minor(), testedKubernetes.newest);

    // New pods need the controller and both agents, and a node reaches a new Service only through its agent.
    await deploySpread(bed, 'later', 2);
    const later = await expose('later');
    assert.equal(new Set((await podsOf(bed, 'later')).map(({ node }) => node)).size, 2);
    for (const from of [client, ...bed.nodes.map(({ netns }) => inNamespace(netns))])
      await eventually('the new Service answers', 30, () => fetchHttp(from, later, 80, '/hostname', 1));
    // Only the watch of ovn-certificates can notice this.
    const secret = 'secret/ovn-trust';
    await inSystem('delete', secret, '--wait=false');
    await inSystem('wait', '--for=create', '--timeout=60s', secret);

    const status = await runSubnetes(bed.kube.server.kubeconfig, ['status', '--wait']);
    assert.equal(status.code, 0, status.stdout + status.stderr);
    const logs = await inSystem(
      'logs',
      '-l',
      'app.kubernetes.io/part-of=subnetes',
      '--tail=-1',
      '--max-log-requests=20',
    );
    assert.doesNotMatch(logs, /unreadable|has no WatchList/);
    assert.equal(await restarts(), before);
    await talk.goesOn();
    assert.ok(attempts.count.tries > 0);
    assert.equal(attempts.count.failures, 0, JSON.stringify([...attempts.count.reasons]));
    console.log(`      ${talk.count.echoes} echoes and ${attempts.count.tries} new connections, none lost`);
  });
});
