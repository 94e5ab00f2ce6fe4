// Item 9, CNI ADD from the runtime's call to the plugin's answer, for pods that are created at that moment: one after the other, and ten at
// once. Ceiling: add.sh, a script that makes the same pair of interfaces and port and waits for OVN's flows, with the logical port in place.
import type { AddTimes } from '../operator/agent/pods/sandboxes.ts';
import { Bed } from '../test/support/bed/bed.ts';
import { Attacher, type BarePort, barePort, wireBarePort } from './attacher.ts';
import { type Finding, median, quantile } from './measurement.ts';
import { size } from './runner.ts';
import { kubernetesVersions, ovsdbVersions } from './versions.ts';

/** Milliseconds of each ADD as the runtime sees it, and the agent's own account of its parts, in seconds. */
export interface AddSample {
  readonly wall: readonly number[];
  readonly parts: readonly AddTimes[];
}

const node = 'n1';

/** Item 9: in turns, the plugin and the script, alone and in tens. */
export async function cni(): Promise<readonly Finding[]> {
  const adds = size('ADDS', 40);
  const rounds = size('ROUNDS', 4);
  const each = Math.ceil(adds / rounds);
  const bed = await Bed.up({ nodes: 1, kubernetes: true });
  try {
    await bed.kube.install();
    const spec = { podCidrs: ['10.244.0.0/16', 'fd00:10:244::/64'] };
    const config = { apiVersion: 'subnetes.io/v1alpha1', kind: 'NetworkConfig', metadata: { name: 'default' }, spec };
    await bed.kube.kubectl(['apply', '-f', '-'], JSON.stringify(config));
    const [controller, agent] = await Promise.all([bed.startController(), bed.startAgent(node)]);
    await Promise.all([controller.ready(), agent.ready()]);
    const attacher = await Attacher.start(bed, node, agent);
    const script = new Script(bed);
    await measure(attacher, 2, 1); // what is loaded at the first call
    await script.measure(1, 1);
    const samples = { one: [], ten: [] } as { one: AddSample[]; ten: AddSample[] };
    const scripts = { one: [] as number[], ten: [] as number[] };
    for (let round = 0; round < rounds; round++) {
      samples.one.push(await measure(attacher, each, 1));
      scripts.one.push(...(await script.measure(each, 1)));
      samples.ten.push(await measure(attacher, each, 10));
      scripts.ten.push(...(await script.measure(each, 10)));
    }
    const versions = { ...(await kubernetesVersions("Debian's")), ...(await ovsdbVersions()) };
    const sizes = { ADDS: adds, ROUNDS: rounds };
    return (['one', 'ten'] as const).flatMap((name) =>
      ([0.5, 0.99] as const).map((q): Finding => {
        const words = name === 'one' ? 'one after the other' : 'ten at once';
        return {
          item: 'cni',
          versions,
          sizes,
          unit: 'ms',
          what: `CNI ADD, ${words}, p${q * 100}`,
          value: quantile(
            samples[name].flatMap(({ wall }) => wall),
            q,
          ),
          ceiling: { what: `the script, ${words}`, value: quantile(scripts[name], q) },
          ...(q === 0.5 ? { note: told(samples[name].flatMap(({ parts }) => parts)) } : {}),
        };
      }),
    );
  } finally {
    await bed.down();
  }
}

/** Medians of what the agent says of its parts; what is left of the whole is the plugin's own process. */
function told(parts: readonly AddTimes[]): string {
  const of = (part: 'address' | 'link' | 'port' | 'flows') =>
    (median(parts.map((each) => each[part])) * 1000).toFixed(0);
  return `Medians: waiting for the address ${of('address')} ms, the pair of interfaces ${of('link')}, the port in Open vSwitch ${of('port')}, OVN's flows ${of('flows')}; the rest is the plugin's own process.`;
}

/** Attaches `count` new pods, `abreast` at a time, and detaches them. */
async function measure(attacher: Attacher, count: number, abreast: number): Promise<AddSample> {
  const before = (await attacher.told()).length;
  const wall: number[] = [];
  for (let done = 0; done < count; done += abreast) {
    const batch = Array.from({ length: Math.min(abreast, count - done) }, () => attacher.attach());
    for (const each of await Promise.all(batch)) {
      wall.push(each.answered - each.created);
      await attacher.detach(each);
    }
  }
  return { wall, parts: (await attacher.told()).slice(before) };
}

/** Runs the script that does the same by hand; logical port and network namespace are there before the clock starts. */
class Script {
  readonly #bed: Bed;
  #made = 0;

  constructor(bed: Bed) {
    this.#bed = bed;
  }

  /** Milliseconds of each run. */
  async measure(count: number, abreast: number): Promise<readonly number[]> {
    const wall: number[] = [];
    for (let done = 0; done < count; done += abreast) {
      const batch = await Promise.all(Array.from({ length: Math.min(abreast, count - done) }, () => this.#prepare()));
      await Promise.all(
        batch.map(async (port) => {
          const started = performance.now();
          await wireBarePort(this.#bed, node, port);
          wall.push(performance.now() - started);
        }),
      );
    }
    return wall;
  }

  async #prepare(): Promise<BarePort> {
    const port = await barePort(this.#bed, this.#made++);
    const { name, mac, address } = port;
    const allowed = `${mac} ${address.split('/')[0]}`;
    await this.#bed.nbctl(
      ...['--wait=sb', 'lsp-add', 'subnet/default', name, '--', 'lsp-set-addresses', name, allowed],
      ...['--', 'lsp-set-port-security', name, allowed],
    );
    return port;
  }
}
