/**
 * Every cure that a message names works when it is followed. The API server's rules must accept each step. Afterwards the reason is gone, the
 * object is Ready, and nothing else has suffered.
 */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { podNeed } from '../../../src/allocation/need.ts';
import { Pools } from '../../../src/allocation/pools.ts';
import { type Condition, type Reason, reasonEntries } from '../../../src/api/index.ts';
import { changeViolations, violations } from '../../../src/api/validate.ts';
import { report } from '../../../src/kinds/subnet/report.ts';
import { complete, idOf, ownKind } from '../../../src/manifests/complete.ts';
import { ipOfPod } from '../../../src/model/addressing/pod-ip.ts';
import type { Inputs } from '../../../src/model/facts.ts';
import type { World } from '../../../src/store/store.ts';
import { whyUnserved } from '../../../src/topology/addressing/subnet-selection.ts';
import { subnetNetwork } from '../../../src/topology/addressing/subnets.ts';
import { campus, History, sketch } from '../../support/topology/history.ts';
import type { Step, Trouble } from './case.ts';
import { cures } from './table.ts';

type Said = Pick<Condition, 'type' | 'status' | 'reason' | 'message'>;

/** The cluster after a step. A line that begins with `!` gets past the API server, as with an older CRD. */
function after(history: History, step: Step): History {
  const lines = typeof step === 'string' ? [step] : step;
  const marked = (mark: string): readonly string[] =>
    lines.filter((line) => line[0] === mark).map((line) => line.slice(1));
  const written = lines.filter((line) => /^\w/.test(line));
  for (const line of written) assert.deepEqual(refusals(history, line), [], `the API server refuses ${line}`);
  const deletion = { deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['subnetes.io/in-use'] };
  if (marked('-').length > 0) return history.remove(...marked('-'));
  if (marked('~').length === 0) return history.apply(...written, ...marked('!'));
  return history.stored((each) =>
    marked('~').includes(idOf(each)) ? { ...each, metadata: { ...each.metadata, ...deletion } } : each,
  );
}

function refusals({ now }: History, line: string): readonly string[] {
  const { status: _, ...manifest } = sketch(line);
  const kind = ownKind(manifest);
  if (kind === undefined) return [];
  const stored = now.objects.get(idOf(manifest));
  return [
    ...violations(kind, { apiVersion: 'subnetes.io/v1alpha1', ...manifest }),
    ...(stored ? changeViolations(kind, stored, { ...stored, spec: complete(manifest).spec }) : []),
  ].map(({ path, message }) => `${path} ${message}`);
}

/** The conditions of an object. A pod has those of its IP, or what its runtime is told. */
function saidBy(history: History, id: string): readonly Said[] {
  const { world, refusals: refused } = history.now;
  const [kind, ...rest] = id.split('/');
  const key = rest.join('/');
  if (kind === 'Pod') {
    const { meta } = world.get('Pod', key)!;
    const ip = ipOfPod(world, meta);
    if (ip !== undefined) return saidBy(history, `IP/${ip}`);
    const unserved = whyUnserved(world, world.get('Pod', key)!);
    const finding = podNeed(world, key).kind === 'nothing' ? unserved : refused.get(key)!;
    return [{ type: 'Ready', status: 'False', ...finding }];
  }
  const full = kind === 'Subnet' ? report(withUsage(world), key)?.verdicts.Ready : undefined;
  const conditions = (history.status(id).conditions ?? []) as readonly Said[];
  return full?.reason === 'Exhausted' ? [{ type: 'Ready', ...full }] : conditions;
}

/** The preview does not count addresses for the status, as the controller's allocator does. */
function withUsage(world: World<Inputs>): World<Inputs> {
  const pools = new Pools(() => 0);
  for (const key of world.all('IP')) pools.putIP(key, world.get('IP', key)!);
  for (const network of world.all('Subnet').flatMap((name) => world.derive(subnetNetwork, name) ?? []))
    pools.putSubnet(network, []);
  const get = (kind: keyof Inputs, key: string) => (kind === 'Usage' ? pools.usage(key) : world.get(kind, key));
  return new Proxy(world, {
    get: (_, name: keyof World<Inputs>) => (name === 'get' ? get : world[name].bind(world)),
  });
}

const readyOf = (history: History, id: string): Said | undefined =>
  saidBy(history, id).find(({ type }) => type === 'Ready');

/** Whether a step names an object. */
const names = (steps: readonly Step[], id: string): boolean =>
  steps.flat().some((line) => (/^[-~]/.test(line) ? line.slice(1) : idOf(sketch(line.replace(/^!/, '')))) === id);

function assertCured(reason: string, { object, incumbent }: Trouble, ill: History, steps: readonly Step[]): void {
  const cured = steps.reduce(after, ill);
  const isLeaving = reason === 'InUse';
  // A second Subnet leaves the first one full. It cures if the next pod gets an address.
  const isSecond = reason === 'Exhausted' && readyOf(cured, object)?.reason === reason;
  const [history, id] = isSecond ? [cured.apply('Pod t/next {nodeName: n1}'), 'Pod/t/next'] : [cured, object];
  const said = saidBy(history, id);
  const text = said.map((each) => `${each.reason}: ${each.message}`).join('\n');
  assert.ok(!said.some((each) => each.reason === reason), text);
  if (!isLeaving) assert.equal(readyOf(history, id)?.status, 'True', text);
  for (const other of ill.now.objects.keys()) {
    if (other === object || other.startsWith('Pod/') || !cured.now.objects.has(other) || names(steps, other)) continue;
    if (readyOf(ill, other)?.status === 'True')
      assert.equal(readyOf(cured, other)?.status, 'True', `${other}: ${cured.says(other)}`);
  }
  if (incumbent === undefined || !cured.now.objects.has(incumbent) || names(steps, incumbent)) return;
  const rows = cured.rows(incumbent);
  assert.deepEqual(
    ill.rows(incumbent).filter((row) => !rows.some((each) => isDeepStrictEqual(each, row))),
    [],
    `rows of ${incumbent}`,
  );
}

let first: History | undefined;

/** The preview believes what agents report of uplinks only for a ProviderNetwork that is stored. */
function start(): History {
  first ??= History.of(...campus).stored((each) =>
    each.kind === 'ProviderNetwork' ? { ...each, metadata: { ...each.metadata, uid: 'stored' } } : each,
  );
  return first;
}

describe('the cure of', () => {
  for (const { reason, cure } of reasonEntries) {
    if (cure === '') continue;
    const entry = cures[reason as Reason];
    if (entry === undefined || 'needs' in entry) {
      it(`${reason} is ${entry ? `tested elsewhere, because it needs ${entry.needs}` : 'in the table'}`, () => {
        assert.ok(entry, `Add ${reason} to test/unit/cures/table.ts.`);
        const test = readFileSync(new URL(`../../${entry.test}`, import.meta.url), 'utf8');
        assert.ok(test.includes(entry.as ?? reason), `test/${entry.test} does not mention it`);
      });
      continue;
    }
    for (const trouble of entry) {
      let ill: History | undefined;
      for (const [advice, ...steps] of trouble.cures)
        it(`${reason} of ${trouble.object} works: ${advice.source}`, () => {
          ill ??= trouble.world.reduce(after, start());
          const said = saidBy(ill, trouble.object);
          const { message } =
            said.find((each) => each.reason === reason) ??
            assert.fail(said.map((each) => `${each.reason}: ${each.message}`).join('\n'));
          const match = advice.exec(message) ?? assert.fail(`the message has changed: ${message}`);
          const filled = (line: string): string => line.replace(/\$(\d)/g, (_, group) => match[Number(group)]!);
          assertCured(
            reason,
            trouble,
            ill,
            steps.map((step) => (typeof step === 'string' ? filled(step) : step.map(filled))),
          );
        });
    }
  }
});
