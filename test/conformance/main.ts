// "make conformance": upstream's own tests of a cluster's network, against real nodes with the product on them and no kube-proxy.
//
// PARTS           which of nodes, kernel and policies run, separated by commas; all when absent. The last two run in guests
// FOCUS           regular expression: only specs whose names match, excluded ones too
// PROCS           specs at a time, 3 when absent
// NODES           real nodes in three zones, 3 when absent; three specs want two in each zone: NODES=6 FOCUS='Traffic Distribution'
// MINUTES         time limit, 360 when absent; a spec without a result by then is reported so, and fails the run
// KUBERNETES_E2E  path of an e2e.test binary; without it one is built from the pinned Kubernetes module
// KEEP=1          leaves the beds for a look
// DOCS=write      writes docs/reference/conformance.md from the last run of each part that had no FOCUS
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import packageFile from '../../package.json' with { type: 'json' };
import { run } from '../../tools/command.ts';
import { networkPolicyApi } from '../../tools/network-policy-api/build.ts';
import { type PartResult, page, section } from './document.ts';
import { exclusionOf, needsGuestKernel, shortName, staleExclusions } from './exclusions.ts';
import { onNodes, onServers, type Place } from './places.ts';
import { definePolicies, policyImages, policyTests, runPolicyTests } from './policy-suite.ts';
import { type Outcome, outOfTime, type Spec, Suite } from './suite.ts';
import { countStates } from './table.ts';

const titles = {
  nodes: 'sig-network',
  kernel: 'sig-network: SCTP, fragments and session affinity',
  policies: 'ClusterNetworkPolicy',
} as const;
type Part = keyof typeof titles;
const allParts = Object.keys(titles) as readonly Part[];

const log = (line: string): void => console.log(line);
const root = fileURLToPath(new URL('../..', import.meta.url));
const directory = join(root, 'dist/conformance');
const focus = process.env.FOCUS ? new RegExp(process.env.FOCUS) : undefined;
const deadline = Date.now() + Number(process.env.MINUTES || 360) * 60_000;
const parts: readonly string[] = process.env.PARTS ? process.env.PARTS.split(',') : allParts;
if (parts.some((part) => !(part in titles)))
  throw new Error(`PARTS=${parts.join()} is not known; choose of ${allParts.join()}`);
const commit = (await run('git', ['-C', root, 'describe', '--always', '--dirty', '--exclude=*'])).stdout.trim();

const suite = await Suite.find(log);
const api = await networkPolicyApi(log);
const kubernetes = `Kubernetes ${await suite.version()}`;
const specs = await suite.list('sig-network', directory);
const stale = staleExclusions(specs);
if (stale.length > 0) throw new Error(`exclusions that no spec is affected by: ${stale.join(', ')}`);

const results: PartResult[] = [];
const inGuests = chosen('kernel', specs.filter(needsGuestKernel));
const policies = chosen('policies', await policyTests(api));
if (inGuests.length + policies.length > 0) {
  await onServers(
    await policyImages(api),
    (bed) => definePolicies(api, bed),
    log,
    async (place) => {
      // A probe of a policy has ten seconds. A guest that is starting other pods needs longer to start the probe.
      await runSpecs('kernel', inGuests, place);
      await runPolicies(policies, place);
    },
  );
}
const others = chosen(
  'nodes',
  specs.filter((spec) => !needsGuestKernel(spec)),
);
if (others.length > 0) await onNodes(Number(process.env.NODES ?? 3), log, (place) => runSpecs('nodes', others, place));

for (const result of results) log(`\n${section(result)}`);
if (process.env.DOCS === 'write') await writeDocument();
const all = results.flatMap(({ outcomes }) => outcomes);
const { passed, failed, skipped } = countStates(all);
log(`\n${passed} passed, ${failed} failed, ${skipped} skipped; the outputs are in ${directory}`);
process.exitCode = failed === 0 && passed > 0 && all.every(({ message }) => message !== outOfTime) ? 0 : 1;

function chosen(part: Part, candidates: readonly Spec[]): readonly Spec[] {
  return parts.includes(part) ? candidates.filter((spec) => focus?.test(shortName(spec)) ?? true) : [];
}

async function runSpecs(part: Part, wanted: readonly Spec[], place: Place): Promise<void> {
  if (wanted.length === 0) return;
  const excluded = wanted.flatMap((spec): readonly Outcome[] => {
    const reason = focus === undefined ? exclusionOf(spec) : undefined;
    return reason === undefined ? [] : [{ spec, state: 'skipped', message: reason, seconds: 0, output: '' }];
  });
  const toRun = wanted.filter((spec) => !excluded.some((each) => each.spec === spec));
  log(`${part}: ${toRun.length} of the ${specs.length} specs of sig-network are run`);
  await record(part, kubernetes, place, async (folder) => {
    const { bed, kubeconfig, nodes } = place;
    const processes = Number(process.env.PROCS ?? 3);
    const options = {
      specs: toRun,
      netns: bed.underlay,
      kubeconfig,
      nodes,
      processes,
      deadline,
      directory: folder,
      log,
    };
    const ran = await suite.run(options);
    for (const outcome of ran) await writeOutput(folder, outcome);
    return [...ran, ...excluded];
  });
}

async function runPolicies(wanted: readonly Spec[], place: Place): Promise<void> {
  if (wanted.length === 0) return;
  log(`policies: ${wanted.length} tests of network-policy-api are run`);
  await record('policies', `network-policy-api ${api.version}`, place, (folder) =>
    runPolicyTests(api, wanted, place, deadline, async (outcome) => {
      log(`${outcome.state} [${outcome.seconds.toFixed(0)} seconds] ${outcome.spec.name}`);
      await writeOutput(folder, outcome);
    }),
  );
}

/** Runs a part with an empty folder for its logs, and keeps its result. */
async function record(
  part: Part,
  name: string,
  place: Place,
  work: (folder: string) => Promise<readonly Outcome[]>,
): Promise<void> {
  const started = performance.now();
  const folder = join(directory, part);
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const outcomes = (await work(folder)).map((outcome) => ({ ...outcome, output: '' }));
  const minutes = Math.round((performance.now() - started) / 60_000);
  const result = { title: titles[part], suite: name, commit, place: place.description, minutes, outcomes };
  results.push(result);
  if (focus === undefined) await writeFile(join(directory, `${part}.json`), JSON.stringify(result));
}

async function writeOutput(folder: string, { spec, state, message, seconds, output }: Outcome): Promise<void> {
  if (state === 'passed' || seconds === 0) return;
  const name = shortName(spec).replace(/\W+/g, '-').slice(0, 150);
  await writeFile(join(folder, `${name}.log`), `${spec.name}\n\n${message}\n\n${output}`);
}

async function writeDocument(): Promise<void> {
  const last = allParts.map(async (part): Promise<PartResult> => {
    const text = await readFile(join(directory, `${part}.json`), 'utf8').catch((cause: unknown) => {
      throw new Error(`the part ${part} has no result yet: run PARTS=${part} make conformance`, { cause });
    });
    return JSON.parse(text) as PartResult;
  });
  const document = join(root, 'docs/reference/conformance.md');
  await writeFile(document, page(await readFile(document, 'utf8'), packageFile.version, await Promise.all(last)));
  log(`written: ${document}`);
}
