// The conformance suite of network-policy-api: what is in it, and how it is run.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { inNetns, searchPath } from '../../tools/command.ts';
import type { NetworkPolicyApi } from '../../tools/network-policy-api/build.ts';
import type { Bed } from '../support/bed/bed.ts';
import type { Place } from './places.ts';
import { sctpServers } from './sctp-servers.ts';
import { type Outcome, outOfTime, type Spec } from './suite.ts';

/** The tests of the suite. Those of SCTP come first, because nothing else covers it with real sockets. */
export async function policyTests({ sources }: NetworkPolicyApi): Promise<readonly Spec[]> {
  const folder = join(sources, 'conformance/tests');
  const texts = await Promise.all((await readdir(folder)).map((file) => readFile(join(folder, file), 'utf8')));
  const rank = (text: string): number => (/ShortName:.*SCTP/.test(text) ? 0 : text.includes('"sctp"') ? 1 : 2);
  return texts
    .sort((one, other) => rank(one) - rank(other))
    .flatMap((text) => [...text.matchAll(/ShortName:\s+"(\w+)"/g)].map(([, name = '']) => ({ name, labels: [] })));
}

/** The images that the suite's pods ask for. All are versions of agnhost. */
export async function policyImages({ sources }: NetworkPolicyApi): Promise<readonly string[]> {
  const text = await readFile(join(sources, 'conformance/base/manifests.yaml'), 'utf8');
  return [...new Set([...text.matchAll(/image: ([\w./:-]+)/g)].map(([, name = '']) => name))];
}

/** Applies upstream's CustomResourceDefinition, of the channel that has all fields, and {@link sctpServers}. */
export async function definePolicies({ sources }: NetworkPolicyApi, bed: Bed): Promise<void> {
  const file = join(sources, 'config/crd/experimental/policy.networking.k8s.io_clusternetworkpolicies.yaml');
  await bed.kubectl('apply', '--server-side', '-f', file);
  await bed.kubectl('wait', '--for=condition=Established', '--timeout=60s', '-f', file);
  await bed.kube.kubectl(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items: sctpServers }));
}

/**
 * Runs tests one after the other, because they share their pods. A test gets one try.
 * @param deadline from when on no test is started, in the milliseconds of Date.now()
 */
export async function runPolicyTests(
  api: NetworkPolicyApi,
  specs: readonly Spec[],
  place: Place,
  deadline: number,
  report: (outcome: Outcome) => Promise<void>,
): Promise<readonly Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const spec of specs) {
    const outcome: Outcome =
      Date.now() < deadline
        ? await runOne(api, spec, place)
        : { spec, state: 'skipped', message: outOfTime, seconds: 0, output: '' };
    outcomes.push(outcome);
    await report(outcome);
  }
  return outcomes;
}

async function runOne(api: NetworkPolicyApi, spec: Spec, { bed, kubeconfig }: Place): Promise<Outcome> {
  const started = performance.now();
  const only = `-test.run=^TestConformance$/^${spec.name}$`;
  const flags = ['-test.v', '-test.timeout=20m', only, '--all-features', '--cleanup-base-resources=false'];
  const [program, ...args] = inNetns(bed.underlay, [api.program, ...flags]);
  const env = { ...process.env, PATH: searchPath, KUBECONFIG: kubeconfig };
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk: Buffer) => {
      output += chunk.toString();
    });
  const [code] = (await once(child, 'close')) as [number | null];
  const seconds = (performance.now() - started) / 1000;
  if (code === 0 && output.includes(`--- PASS: TestConformance/${spec.name} (`))
    return { spec, state: 'passed', message: '', seconds, output };
  const failed = [...output.matchAll(/--- FAIL: TestConformance\/\w+\/(\S+)/g)].map(([, name]) => name);
  const message = failed.join(', ').replaceAll('_', ' ') || `the suite exited with ${code}`;
  return { spec, state: 'failed', message, seconds, output };
}
