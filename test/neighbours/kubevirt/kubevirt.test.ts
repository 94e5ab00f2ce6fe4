// The real KubeVirt and Multus with emulated guests. Each machine is in a private Vpc, and has a Service, a floating address, a probe, a policy
// and a second interface. docs/contribute/kubevirt.md describes the build.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { run } from '../../../tools/command.ts';
import { neighbourPrograms } from '../../../tools/neighbours/index.ts';
import type { Cluster, RunningPod } from '../../support/bed/cluster.ts';
import { distribution } from '../../support/bed/distribution.ts';
import type { ExternalHost } from '../../support/bed/external.ts';
import { Daemon } from '../../support/bed/processes.ts';
import { ip } from '../../support/expect/objects.ts';
import { serveIdle, wakeClients } from '../../support/packets/idle-connections.ts';
import { BURST, countBursts, limitAndMirror } from '../../support/packets/limited-burst.ts';
import { eventually } from '../../support/packets/traffic.ts';
import { installAll, shell, startNodes } from './cluster.ts';
import { guestPorts, guideBlocks, guideObjects, type Machine, machines, manifestOf } from './machines.ts';

const namespace = 'office';

describe('KubeVirt and Multus', function () {
  this.timeout(900_000);
  let built: string;
  let cluster: Cluster;
  let client: RunningPod;
  let outside: ExternalHost;

  const kubectl = (...args: readonly string[]) => cluster.kubectl('-n', namespace, ...args);
  const shown = (object: string, path: string) => kubectl('get', object, '-o', `jsonpath={${path}}`);
  const wait = (object: string, condition: string) => cluster.wait(object, condition, 120, '-n', namespace);
  const serviceOf = (app: string, port: number, name = app) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace },
    spec: { selector: { app }, ports: [{ port }] },
  });

  before(async function () {
    this.timeout(3_600_000);
    built = await neighbourPrograms('kubevirt');
    cluster = await startNodes(built);
    await installAll(cluster, built);
    outside = await cluster.bed.external.host({ name: 'campus', vlan: 200, addresses: ['198.18.0.1/24'] });
    await cluster.apply(...guideObjects.filter(({ kind }) => kind !== 'Pod'));
    await shell(cluster, 'kubectl apply -f outside.yaml');
    await cluster.apply(...limitAndMirror(namespace));
    await wait('vatt/client-storage', 'condition=Ready');
    await cluster.apply(...guideObjects.filter(({ kind }) => kind === 'Pod'));
    client = await cluster.pod('client', namespace);
  });
  after(() => cluster?.down());

  /** The status of a machine's IPs for eth0 and net1. */
  async function interfacesOf({ name }: Machine) {
    const found: Record<string, { ipv4: string; mac: string; pod: string; node: string; migration?: { pod: string } }> =
      {};
    for (const { spec, status } of JSON.parse(await kubectl('get', 'ips.subnetes.io', '-o', 'json')).items)
      if (spec.target?.name === name && !spec.floating) found[spec.interface] = status;
    return { main: found.eth0!, second: found.net1! };
  }

  async function pathsTo(machine: Machine) {
    const { main, second } = await interfacesOf(machine);
    return [
      { path: 'address', netns: client.netns, address: main.ipv4 },
      { path: 'Service', netns: client.netns, address: await shown(`service/${machine.name}`, '.spec.clusterIP') },
      { path: 'floating', netns: outside.netns, address: machine.floating },
      { path: 'second interface', netns: client.netns, address: second.ipv4 },
    ];
  }

  const send = async (netns: string, address: string, port: number, line: string) =>
    (await run('socat', ['-t', '30', '-', `TCP:${address}:${port},connect-timeout=3`], { netns, input: `${line}\n` }))
      .stdout;
  const inGuest = async (machine: Machine, line: string) =>
    send(client.netns, (await interfacesOf(machine)).main.ipv4, guestPorts.shell, line);

  async function assertReachable(machine: Machine): Promise<void> {
    await wait(`vm/${machine.name}`, 'condition=Ready');
    for (const { path, netns, address } of await pathsTo(machine))
      await eventually(
        `${machine.name} answers by ${path}`,
        30,
        async () => (await send(netns, address, guestPorts.echo, 'x').catch(String)) === 'x\n',
      );
  }

  async function startMigration({ name: vmiName }: Machine): Promise<string> {
    const metadata = { name: `${vmiName}-${Date.now()}`, namespace };
    await cluster.apply({
      apiVersion: 'kubevirt.io/v1',
      kind: 'VirtualMachineInstanceMigration',
      metadata,
      spec: { vmiName },
    });
    return `vmim/${metadata.name}`;
  }

  /** Prints the pauses of each path. Asserts that an open connection on each path survives, and that no new one is refused. */
  async function underTraffic(machine: Machine, action: () => Promise<unknown>): Promise<void> {
    // An emulated guest is slow for a while after the move. Its own clock does not count the downtime.
    await inGuest(machine, 'mkfifo /tmp/stop; (cat /tmp/stop | probe open 127.0.0.1:22) </dev/null >/tmp/pause 2>&1 &');
    const probes = (await pathsTo(machine)).flatMap(({ path, netns, address }) =>
      ['new', 'open'].map((mode) => {
        const command = ['netns', 'exec', netns, join(built, 'bin/probe'), mode, `${address}:${guestPorts.echo}`];
        const running = promisify(execFile)('ip', command, { timeout: 600_000 });
        const result = running.then(
          ({ stdout }) => ({ path, mode, ...JSON.parse(stdout) }),
          ({ stderr }) => ({ path, mode, broken: stderr || 'no answer' }),
        );
        return { child: running.child, result };
      }),
    );
    await action().finally(() => {
      for (const { child } of probes) child.stdin?.end();
    });
    const results = await Promise.all(probes.map(({ result }) => result));
    const own = await inGuest(machine, ': >/tmp/stop; until grep . /tmp/pause; do sleep 1; done');
    const column = (wanted: string, figure: string) =>
      results.flatMap((each) => (each.mode === wanted ? `${each.path} ${each[figure]}` : [])).join(', ');
    console.log(`        seconds with unanswered SYNs: ${column('new', 'lost')}`);
    console.log(`        longest pause of new connections: ${column('new', 'pause')}`);
    console.log(
      `        longest pause of open connections: ${column('open', 'pause')}, inside the guest ${JSON.parse(own).pause}`,
    );
    // Debian's passt exits while the guest is paused, and the old pod refuses connections until libvirt has started it again.
    const mayRefuse = machine.name === 'passt';
    assert.deepEqual(
      results.filter(({ broken, refused }) => broken || (refused > 0 && !mayRefuse)),
      [],
    );
  }

  /** Waits until the machine's new pod is ready, and prints for how long libvirt has paused the guest. */
  async function untilLeft(machine: Machine, old: string): Promise<void> {
    const { main, second } = await interfacesOf(machine);
    assert.notEqual(main.pod, old);
    assert.equal(second.pod, main.pod);
    await wait(`pod/${main.pod}`, 'condition=Ready');
    await eventually('only Kubernetes lists the machine', 30, async () => {
      const slices = await kubectl(
        'get',
        'endpointslices',
        '-l',
        `kubernetes.io/service-name=${machine.name}`,
        '-o',
        'json',
      );
      return JSON.parse(slices).items.length === 1;
    });
    const job = await kubectl(
      'exec',
      main.pod,
      '-c',
      'compute',
      '--',
      'virsh',
      'domjobinfo',
      '--completed',
      `${namespace}_${machine.name}`,
    ).catch(String);
    console.log(`        ${/Total downtime:.*/.exec(job)?.[0] ?? 'libvirt reports no downtime'}`);
  }

  for (const [index, machine] of machines.entries())
    describe(`the machine ${machine.name}`, () => {
      const { name } = machine;
      const runStrategy = (value: string) =>
        kubectl('patch', `vm/${name}`, '--type=merge', '-p', JSON.stringify({ spec: { runStrategy: value } }));
      const identity = async () => Object.values(await interfacesOf(machine)).map(({ ipv4, mac }) => `${ipv4} ${mac}`);

      before(async () => {
        const floating = { floating: true, addresses: [machine.floating], target: { kind: 'VirtualMachine', name } };
        await cluster.apply(
          manifestOf(machine),
          serviceOf(name, guestPorts.echo),
          ip(`${name}-outside`, namespace, 'campus', floating),
        );
        await assertReachable(machine);
      });
      after(() => kubectl('delete', `vm/${name}`, '--wait=false'));

      it('gets its macAddress, cluster DNS, its host name and one default route', async () => {
        assert.equal((await interfacesOf(machine)).second.mac, machine.mac);
        const said = await inGuest(machine, 'cat /tmp/lease.eth0; ip route');
        // passt answers inside the pod. It sends a host name only with --hostname, which KubeVirt 1.9 does not pass.
        const hostname = name === 'passt' ? [] : [`hostname=${name}`];
        for (const expected of ['dns=10.96.0.10', 'search=office.svc.cluster.local', ...hostname])
          assert.ok(said.includes(expected), said);
        assert.deepEqual(said.match(/(?<=^default .* dev )\w+/gm), ['eth0'], said);
      });

      it('keeps its connections in a migration, also an idle one to a Service', async () => {
        const port = 7010 + index;
        const server = await serveIdle(cluster.bed.manifest, client.netns, port);
        await cluster.apply(serviceOf('client', port, `idle-${name}`));
        const address = await shown(`service/idle-${name}`, '.spec.clusterIP');
        await inGuest(machine, `(until nc ${address} ${port} -e cat; do sleep 1; done) </dev/null >/dev/null 2>&1 &`);
        await eventually('the guest has connected', 30, async () => (await wakeClients(client.netns, port)) === 1);
        const connection = async () =>
          (await client.from('ss', ['-Htn', `sport = ${port} and not dst 127.0.0.1`])).stdout;
        const before = await connection();
        const { main } = await interfacesOf(machine);
        await underTraffic(machine, async () => {
          await wait(await startMigration(machine), 'jsonpath={.status.phase}=Succeeded');
          await wait(`pod/${main.pod}`, 'condition=Ready=False');
          await untilLeft(machine, main.pod);
        });
        assert.equal(await wakeClients(client.netns, port), 1);
        assert.equal(await connection(), before, 'the guest has not connected again');
        await server.kill();
      });

      it('has its rate limit and its mirror on the new node', async () => {
        const { ipv4 } = (await interfacesOf(machine)).main;
        const sink = await cluster.pod('sink', namespace);
        const { free, limited } = await countBursts(cluster.bed.manifest, client.from, ipv4, sink.netns);
        assert.ok(free === BURST && limited < BURST, `${free} free and ${limited} limited datagrams of ${BURST}`);
      });

      it('keeps its addresses in a restart, and through a stop', async () => {
        const before = await identity();
        const { main } = await interfacesOf(machine);
        const restart = `/apis/subresources.kubevirt.io/v1/namespaces/${namespace}/virtualmachines/${name}/restart`;
        await shell(cluster, `echo {} | kubectl replace --raw ${restart} -f -`);
        await wait(`pod/${main.pod}`, 'delete');
        await assertReachable(machine);
        await runStrategy('Halted');
        await wait(`vm/${name}`, 'jsonpath={.status.printableStatus}=Stopped');
        await runStrategy('Always');
        await assertReachable(machine);
        assert.deepEqual(await identity(), before);
      });

      it('leaves a node that is drained', async () => {
        const { node, pod } = (await interfacesOf(machine)).main;
        const drain = `kubectl drain ${node} --pod-selector app=${name} --delete-emptydir-data --timeout 3m`;
        await underTraffic(machine, async () => {
          // KubeVirt refuses to evict an old pod that a sidecar keeps running.
          const deleteOldPod = async () => {
            await wait(`pod/${pod}`, 'condition=Ready=False');
            await wait(`vmi/${name}`, 'jsonpath={.status.migrationState.completed}=true');
            await kubectl('delete', `pod/${pod}`);
          };
          await Promise.all([shell(cluster, drain), machine.hasSidecar && deleteOldPod()]).finally(() =>
            kubectl('uncordon', node),
          );
          await untilLeft(machine, pod);
        });
        await assertReachable(machine);
      });

      it('passes its probe on the new node before the move, and stays when the migration is cancelled', async () => {
        const { main } = await interfacesOf(machine);
        await shell(cluster, 'kubectl apply -f slow-migrations.yaml');
        await underTraffic(machine, async () => {
          const migration = await startMigration(machine);
          await wait(migration, 'jsonpath={.status.phase}=Running');
          await wait(`pod/${(await interfacesOf(machine)).main.migration?.pod}`, 'condition=ContainersReady');
          assert.match(
            await shell(cluster, `subnetes why vm/${name} -n ${namespace}`),
            new RegExp(`still runs on node ${main.node}`),
          );
          await kubectl('delete', migration, '--wait=false');
          await wait(migration, 'delete');
          await eventually('the IP forgets the target', 60, async () => !(await interfacesOf(machine)).main.migration);
        }).finally(() => shell(cluster, 'kubectl delete -f slow-migrations.yaml'));
        assert.equal((await interfacesOf(machine)).main.pod, main.pod);
      });

      if (name !== 'db') return;

      it('is followed to the new node by flows and capture', async () => {
        const { main } = await interfacesOf(machine);
        const { manifest, kube, directory } = cluster.bed;
        const file = join(directory, 'moving.pcap');
        const start = (command: string, pattern: RegExp, ...args: readonly string[]) =>
          Daemon.start({
            name: command,
            manifest,
            command: [process.execPath, distribution('cli/subnetes.js'), command, 'vm/db', '-n', namespace, ...args],
            env: { KUBECONFIG: kube.kubeconfig },
            ready: { kind: 'line', pattern },
            patience: 90_000,
          });
        const flows = await start('flows', /watching new connections/);
        const capture = await start('capture', /recording/, '--timeout', '10m', '-w', file);
        try {
          await wait(await startMigration(machine), 'jsonpath={.status.phase}=Succeeded');
          await untilLeft(machine, main.pod);
          const { pod } = (await interfacesOf(machine)).main;
          await send(client.netns, main.ipv4, guestPorts.echo, 'after the move');
          await eventually('capture has the packet', 30, async () => (await readFile(file)).includes('after the move'));
          await eventually('flows names the new pod', 30, async () =>
            new RegExp(`client.*${pod}`).test(await readFile(flows.logFile, 'utf8')),
          );
        } finally {
          for (const command of [flows, capture]) command.signal('SIGINT');
          await Promise.all([flows.exited, capture.exited]);
        }
      });

      it("follows the guide's commands", async () => {
        const commands = guideBlocks('sh').filter((block) => !block.includes('kubectl delete'));
        await underTraffic(machine, async () => {
          const printed = await shell(cluster, `cd ${cluster.bed.directory}\n${commands.join('')}`);
          assert.match(printed, /^\d\d:\d\d:\d\d .*virt-launcher-db/m, 'flows shows a connection');
          assert.match(printed, /db.pcap: \d{4,} bytes/);
        });
      });
    });
});
