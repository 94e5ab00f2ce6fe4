// "make setup": what "make test" needs from outside the repository. Says what it does and how long it took; a second run finds everything
// there and takes about a second. With --all it also compiles agnhost, which only tests outside of "make test" and the benchmarks run.
import { parseArgs } from 'node:util';
import { ContainerRuntimeUnavailableError, containerRuntime } from './container-runtime.ts';
import { DebianPrograms } from './debian-programs.ts';
import { demoImages } from './demo/images.ts';
import { helmBinary } from './helm/build.ts';
import { containerImages } from './images.ts';
import { kubectlProgram } from './kubectl.ts';
import { kubernetesBinaries } from './kubernetes/build.ts';
import { clusterPrograms } from './kubernetes/prebuilt.ts';
import { chosenOvnVersion, OvnUnavailableError, type OvnVersion, ovnRoot } from './ovn-root.ts';
import { installPackages } from './packages.ts';
import { downloadImageParts } from './product-image.ts';

const log = (line: string): void => console.log(line);
const started = performance.now();

const { values: options } = parseArgs({ options: { all: { type: 'boolean', default: false } } });

// The compilation of OVN takes longest. All else runs beside it, where it leaves a processor idle or waits for downloads.
const installed = installPackages(log);
const kubernetes = kubernetesBinaries(
  [...clusterPrograms, 'kubectl', ...(options.all ? (['agnhost'] as const) : [])],
  log,
);
const parts = await Promise.allSettled([
  installed.then(() => ovnRoot(chosenOvnVersion(), log)),
  installed.then(otherPackages),
  Promise.all([installed, kubernetes]).then(realNodes),
]);
for (const part of parts) if (part.status === 'rejected') throw part.reason;
log(`kubectl: ${await kubectlProgram(log)}`);
log(`setup: done after ${((performance.now() - started) / 1000).toFixed(1)} s`);

async function otherPackages(): Promise<void> {
  // Only some tests need these, and they try again.
  const optional = (error: unknown): void => log(`setup goes on without a part: ${error}`);
  for (const name of ['bgp', 'bird'] as const) await DebianPrograms.of(name, log).catch(optional);
  await helmBinary(log).catch(optional);
  for (const version of ['23.03', '25.03', '26.03'] satisfies OvnVersion[]) {
    if (version === chosenOvnVersion()) continue;
    try {
      await ovnRoot(version, log);
    } catch (error) {
      if (!(error instanceof OvnUnavailableError)) throw error;
      log(`${error.message} (tests on it will be skipped)`);
    }
  }
  await downloadImageParts(log).catch(optional);
}

async function realNodes(): Promise<void> {
  try {
    await containerRuntime(log);
    await demoImages(log);
    if (options.all) await containerImages(log);
  } catch (error) {
    if (!(error instanceof ContainerRuntimeUnavailableError)) throw error;
    log(`${error.message} (tests on real nodes will be skipped)`);
  }
}
