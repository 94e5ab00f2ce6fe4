// What happens to the bundled databases. A script is a list of such faults.
import fc from 'fast-check';
import type { Host } from './host.ts';
import type { World } from './world.ts';

export class Fault {
  readonly afterSeconds: number;
  readonly text: string;
  /** How long it lasts. */
  readonly seconds: number;
  readonly run: (world: World) => unknown;

  constructor(afterSeconds: number, [text, seconds, run]: Action) {
    this.afterSeconds = afterSeconds;
    this.text = `${text} (${seconds} s)`;
    this.seconds = seconds;
    this.run = run;
  }

  [fc.toStringMethod](): string {
    return `\n    after ${this.afterSeconds} s: ${this.text}`;
  }
}

type Action = readonly [text: string, seconds: number, run: (world: World) => unknown];

const later = ({ time }: World, seconds: number, act: () => unknown) => time.after(seconds * 1000, act, time.world);

/** Some are beyond each time that the keeper waits. */
const duration = fc.oneof(
  { weight: 6, arbitrary: fc.nat(40) },
  { weight: 5, arbitrary: fc.integer({ min: 100, max: 300 }) },
  fc.constant(700),
);

/** Hosts by their places in a list that begins with those that have a pod. */
const places = fc.uniqueArray(fc.nat(3), { minLength: 1, maxLength: 3 });

function hostsAt({ living }: World, chosen: readonly number[]): readonly Host[] {
  const ordered = living.toSorted((a, b) => Number(b.pod !== undefined) - Number(a.pod !== undefined));
  return chosen.flatMap((place) => ordered[place] ?? []);
}

/** A fault of some hosts that lasts for a while. */
const ofHosts = (weight: number, text: string, act: (world: World, host: Host, seconds: number) => unknown) => ({
  weight,
  arbitrary: fc.tuple(places, duration).map(
    ([chosen, seconds]): Action => [
      `hosts ${chosen}: ${text}`,
      seconds,
      (world) => {
        for (const host of hostsAt(world, chosen)) act(world, host, seconds);
      },
    ],
  ),
});

const ofAll = (weight: number, text: string, act: (world: World, seconds: number) => unknown) => ({
  weight,
  arbitrary: duration.map((seconds): Action => [text, seconds, (world) => act(world, seconds)]),
});

export function reboot(world: World, host: Host, seconds: number, meanwhile = (): unknown => undefined): void {
  world.powerOff(host);
  meanwhile();
  later(world, seconds, () => Object.assign(host, { isOn: !host.isDestroyed }));
}

export function cutOff(world: World, host: Host, seconds: number, from: { side?: number; reachesApi?: false }): void {
  Object.assign(host, from);
  later(world, seconds, () => Object.assign(host, { side: 0, reachesApi: true }));
}

/** Cuts hosts off from each other until the keeper tells them to stop. Before they read that, they reach each other again, and not the API server. */
export function evadeStop(world: World, hosts: readonly Host[], seconds: number): void {
  for (const host of hosts) host.side = world.hosts.indexOf(host) + 2;
  const deadline = world.time.now + 140_000;
  const look = (): void => {
    if (world.api.record.plans?.northbound.phase !== 'Stopping' && world.time.now < deadline) later(world, 0.2, look);
    else for (const host of hosts) cutOff(world, host, seconds, { side: 1, reachesApi: false });
  };
  look();
}

export function renumber(world: World, host: Host, seconds: number): void {
  reboot(world, host, seconds, () => Object.assign(host, { address: world.freeAddress() }));
}

export function wish(world: World, nodes: readonly string[]): void {
  world.wishes = { ...world.wishes, nodes };
  if (world.keeper) world.time.kill(world.keeper);
  world.startKeeper();
}

const actions = fc.oneof(
  {
    weight: 2,
    arbitrary: fc
      .tuple(places, duration)
      .map(
        ([chosen, seconds]): Action => [
          `hosts ${chosen}: evade a stop`,
          140 + seconds,
          (world) => evadeStop(world, hostsAt(world, chosen), seconds),
        ],
      ),
  },
  ofHosts(3, 'power off', reboot),
  ofHosts(2, 'restart with a new address', renumber),
  ofHosts(2, 'restart with an empty disk', (world, host, seconds) =>
    reboot(world, host, seconds, () => world.wipe(host)),
  ),
  ofHosts(2, 'kill the pod', (world, host) => world.killPod(host)),
  ofHosts(3, 'replace', (world, host, seconds) => {
    world.destroy(host, seconds * 1000);
    world.addHost();
  }),
  ofHosts(1, 'destroy', (world, host, seconds) => world.living.length > 1 && world.destroy(host, seconds * 1000)),
  ofHosts(3, 'cut off together from all else', (world, host, s) =>
    cutOff(world, host, s, { side: 1, reachesApi: false }),
  ),
  ofHosts(2, 'cut off from the other hosts', (world, host, s) =>
    cutOff(world, host, s, { side: world.hosts.indexOf(host) + 2 }),
  ),
  ofHosts(2, 'cut off from the API server', (world, host, s) => cutOff(world, host, s, { reachesApi: false })),
  ofHosts(2, 'cordon', (world, { name }, seconds) => {
    const node = world.api.nodes.get(name) ?? {};
    Object.assign(node, { isCordoned: true });
    later(world, seconds, () => Object.assign(node, { isCordoned: false }));
  }),
  ofHosts(1, 'name as the only one', (world, { name }) => wish(world, [name])),
  ofAll(1, 'name no host', (world) => wish(world, [])),
  ofAll(2, 'add a host', (world) => world.addHost()),
  ofAll(1, 'delete the record', ({ api }) => api.deleteRecord()),
  ofAll(1, 'stop the API server', (world, seconds) => {
    world.apiRuns = false;
    later(world, seconds, () => Object.assign(world, { apiRuns: true }));
  }),
  ofAll(1, 'stop the controller', (world, seconds) => {
    world.controllerRuns = false;
    later(world, seconds, () => Object.assign(world, { controllerRuns: true }));
  }),
  ofAll(2, 'stop the keeper', (world, seconds) => {
    if (world.keeper) world.time.kill(world.keeper);
    later(world, seconds, () => world.keeper?.alive || world.startKeeper());
  }),
  ofAll(1, 'run a second keeper', (world, seconds) => {
    const first = world.keeper;
    world.startKeeper();
    later(world, seconds, () => first && world.time.kill(first));
  }),
);

/** Most faults that matter meet something that is under way. */
const pause = fc.oneof(fc.nat(5), fc.nat(30), fc.nat(30), fc.nat(200));

export const scripts = fc.array(
  fc.tuple(pause, actions).map(([after, action]) => new Fault(after, action)),
  { minLength: 2, maxLength: 10, size: 'max' },
);
