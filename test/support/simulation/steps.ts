// What happens to a simulated cluster: users who create and delete pods, and faults. A script is a list of such steps.
import fc from 'fast-check';
import type { Snapshot } from './api-server.ts';
import type { Cluster, Program } from './cluster.ts';
import { deleteGateway, giveGateway } from './gateways.ts';
import { connectNics, disconnectNics } from './second-nic.ts';

/** A cluster with the backups that steps have made of it. */
export class Stage {
  readonly cluster: Cluster;
  readonly etcd: Snapshot[] = [];
  readonly northbound: ReturnType<Cluster['northbound']['snapshot']>[] = [];

  constructor(cluster: Cluster) {
    this.cluster = cluster;
  }

  program(name: string): Program {
    return this.cluster.programs.find((each) => each.name === name)!;
  }

  later(ms: number, act: () => void): void {
    this.cluster.time.after(ms, act, this.cluster.time.world);
  }
}

/** One step of a script, with the words in which a failing script is printed. */
export class Step {
  readonly afterMs: number;
  readonly text: string;
  readonly run: (stage: Stage) => unknown;

  constructor(afterMs: number, [text, run]: Action) {
    this.afterMs = afterMs;
    this.text = text;
    this.run = run;
  }

  [fc.toStringMethod](): string {
    return `\n    after ${this.afterMs / 1000} s: ${this.text}`;
  }
}

type Action = readonly [text: string, run: (stage: Stage) => unknown];

/** A kind of step: how often it comes, the values that it chooses, and what it does with them. */
const step = <T extends [unknown, ...unknown[]]>(
  weight: number,
  values: { [K in keyof T]: fc.Arbitrary<T[K]> },
  choose: (...values: T) => Action,
): fc.WeightedArbitrary<Action> => ({ weight, arbitrary: fc.tuple<T>(...values).map((all) => choose(...all)) });

const always = fc.constant(undefined);
/** Some are names that mean something else to JavaScript or YAML. */
const pods = ['p1', 'p2', 'constructor', '0', 'null'];
const pod = fc.constantFrom(...pods);
const node = fc.constantFrom('n1', 'n2');
const controller = fc.constantFrom('controller-1', 'controller-2');
const program = fc.oneof(controller, fc.constantFrom('agent-n1', 'agent-n2'));
const link = fc.constantFrom('api', 'database');
const gateway = fc.constantFrom('g1', 'g2');
const upTo = (seconds: number) => fc.nat(seconds * 10).map((tenths) => tenths / 10);
/** Which of the backups. */
const which = fc.nat(3);

const usual = [
  step(8, [pod, node], (name, on) => [`create pod ${name} on ${on}`, ({ cluster }) => cluster.createPod(name, on)]),
  step(1, [pod], (name) => [
    `reserve an address for pod ${name}`,
    ({ cluster }) => cluster.reserve(name, `10.244.0.4${pods.indexOf(name)}`),
  ]),
  step(5, [pod], (name) => [`delete pod ${name}`, ({ cluster }) => cluster.deletePod(name)]),
  step(3, [fc.nat(3)], (members) => [
    `give StatefulSet web ${members} members`,
    ({ cluster }) => cluster.apiRuns && cluster.statefulSets.scale('web', members),
  ]),
  step(3, [fc.nat(2)], (ordinal) => [
    `delete pod web-${ordinal}`,
    ({ cluster }) => cluster.deletePod(`web-${ordinal}`),
  ]),
  step(1, [always], () => [
    'delete StatefulSet web',
    ({ cluster }) => cluster.apiRuns && cluster.statefulSets.delete('web'),
  ]),
];

const physical = [
  step(3, [always], () => [
    "take the nodes' second NICs into a ProviderNetwork",
    ({ cluster }) => cluster.apiRuns && connectNics(cluster.api),
  ]),
  step(2, [always], () => [
    'delete the ProviderNetwork if no Subnet uses it',
    ({ cluster }) => cluster.apiRuns && disconnectNics(cluster.api),
  ]),
  step(3, [gateway, fc.subarray(['203.0.113.10', '203.0.113.11', '203.0.113.12'], { minLength: 1 })], (name, list) => [
    `give Gateway ${name} ${list.join(' and ')}`,
    ({ cluster }) => cluster.apiRuns && giveGateway(cluster.api, name, list),
  ]),
  step(1, [gateway], (name) => [
    `delete Gateway ${name}`,
    ({ cluster }) => cluster.apiRuns && deleteGateway(cluster.api, name),
  ]),
];

const crashes = [
  step(3, [program, upTo(30)], (name, s) => [
    `kill ${name} for ${s} s`,
    (stage) => stage.cluster.kill(stage.program(name), s * 1000),
  ]),
  step(5, [program, fc.integer({ min: 1, max: 8 }), upTo(20)], (name, writes, s) => [
    `kill ${name} for ${s} s when its write number ${writes} from now is stored`,
    (stage) => stage.cluster.killAtWrite(stage.program(name), writes, s * 1000),
  ]),
  step(2, [node, upTo(60)], (name, s) => [
    `end ovn-controller of ${name} for ${s} s`,
    (stage) => {
      const at = stage.cluster.nodes.find((each) => each.name === name)!;
      at.stopOvn();
      stage.later(s * 1000, () => at.startOvn());
    },
  ]),
  step(2, [node, upTo(30)], (name, s) => [
    `reboot ${name}, which takes ${s} s`,
    ({ cluster }) => cluster.reboot(name, s * 1000),
  ]),
];

/** What Velero does unless it is told otherwise, and what docs/operate/operations.md asks for. */
const podsBeforeIPs = [
  'Pod',
  'Gateway',
  'IP',
  'NetworkConfig',
  'ProviderNetwork',
  'StatefulSet',
  'Subnet',
  'Vpc',
] as const;
export const ipsBeforePods = [
  ...(['IP', 'Subnet', 'Vpc', 'NetworkConfig', 'Pod'] as const),
  ...(['Gateway', 'ProviderNetwork', 'StatefulSet'] as const),
] as const;

const restores = [
  step(3, [always], () => [
    'back up etcd',
    ({ etcd, cluster }) => void (cluster.apiRuns && etcd.push(cluster.api.snapshot())),
  ]),
  step(3, [which, upTo(17)], (index, s) => [
    `restore etcd from backup ${index}, with the API servers stopped for ${s + 2.5} s`,
    ({ etcd, cluster }) => etcd.length > 0 && cluster.stopApi((s + 2.5) * 1000, etcd[index % etcd.length]),
  ]),
  step(1, [which, fc.boolean()], (index, podsFirst) => [
    `create what is missing of backup ${index} of etcd, as backup tools do, ${podsFirst ? 'pods' : 'addresses'} first`,
    ({ etcd, cluster }) =>
      etcd.length > 0 && cluster.recreate(etcd[index % etcd.length]!, podsFirst ? podsBeforeIPs : ipsBeforePods),
  ]),
  step(1, [upTo(30)], (s) => [`stop the API servers for ${s} s`, ({ cluster }) => cluster.stopApi(s * 1000)]),
  step(2, [always], () => [
    'back up OVN_Northbound',
    ({ northbound, cluster }) => void northbound.push(cluster.northbound.snapshot()),
  ]),
  step(3, [which, fc.boolean()], (index, tools) => [
    `restore OVN_Northbound from backup ${index} with ${tools ? 'ovsdb-client restore' : 'a copy of its file'}`,
    ({ northbound: all, cluster }) => all.length > 0 && cluster.restoreNorthbound(all[index % all.length]!, tools),
  ]),
  step(1, [always], () => ['empty OVN_Northbound', ({ cluster }) => cluster.restoreNorthbound(new Map(), false)]),
  step(1, [pod], (name) => [`delete the IP of pod ${name} and its finalizer`, ({ cluster }) => cluster.loseIP(name)]),
];

const delays = [
  step(4, [program, link, fc.constantFrom('refused', 'silent'), upTo(60)], (name, to, how, s) => [
    `the way from ${name} to its ${to} is ${how} for ${s} s`,
    (stage) => {
      stage.program(name)[to].set(how);
      stage.later(s * 1000, () => stage.program(name)[to].set('up'));
    },
  ]),
  step(2, [program, link, upTo(20)], (name, to, s) => [
    `messages between ${name} and its ${to} take up to 3 s, for ${s} s`,
    (stage) => {
      stage.program(name)[to].latencyMs = 3_000;
      stage.later(s * 1000, () => {
        stage.program(name)[to].latencyMs = 4;
      });
    },
  ]),
  step(2, [program, upTo(60)], (name, s) => [
    `suspend ${name} for ${s} s`,
    (stage) => stage.cluster.time.suspend(stage.program(name).process, s * 1000),
  ]),
  step(1, [program, fc.constantFrom(-3600, -30, 30, 3600)], (name, by) => [
    `set the clock of ${name} by ${by} s`,
    (stage) => {
      stage.program(name).process.wallOffset += by * 1000;
    },
  ]),
];

/** Most faults that matter meet something that is under way, which takes milliseconds. */
const pause = fc.oneof(
  fc.constant(0),
  fc.nat(150),
  fc.nat(150),
  upTo(15).map((s) => s * 1000),
);

/** Scripts. */
export const scripts = fc.array(
  fc
    .tuple(pause, fc.oneof(...usual, ...physical, ...crashes, ...restores, ...delays))
    .map(([after, action]) => new Step(after, action)),
  { minLength: 4, maxLength: 20, size: 'max' },
);

/** Scripts whose faults hit only controllers and agents. */
export const harmlessToPackets = fc.array(
  fc.tuple(pause, fc.oneof(...crashes.slice(0, 2), ...delays)).map(([after, action]) => new Step(after, action)),
  { maxLength: 10 },
);
