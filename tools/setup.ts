// "make setup": everything that the tests need from outside the repository. Says what it does and how long it took;
// a second run finds everything there and takes about a second. With --no-real-nodes it leaves out what only clusters with kubelets and the
// tests of other OVN versions need.
import { parseArgs } from 'node:util';
import { ContainerRuntimeUnavailableError, containerRuntime } from './container-runtime.ts';
import { corednsBinary } from './coredns/build.ts';
import { demoImages } from './demo/images.ts';
import { containerImages } from './images.ts';
import { kubectlProgram } from './kubectl.ts';
import { kubernetesBinaries, programsToBuild } from './kubernetes/build.ts';
import { clusterPrograms } from './kubernetes/prebuilt.ts';
import { chosenOvnVersion, OvnUnavailableError, type OvnVersion, ovnRoot } from './ovn-root.ts';
import { installPackages } from './packages.ts';
import { downloadImageParts } from './product-image.ts';

const log = (line: string): void => console.log(line);
const started = performance.now();

const { values: options } = parseArgs({ options: { 'no-real-nodes': { type: 'boolean' } } });
const everything = options['no-real-nodes'] !== true;
const programs = everything ? ([...clusterPrograms, 'agnhost', 'kubectl'] as const) : (['kube-apiserver'] as const);

const missing = await programsToBuild(programs);
if (missing.length > 0)
  log(`setup: about ${minutes(missing)} minutes on two cores, once: it compiles parts of Kubernetes`);

// One side waits for downloads while the other needs the processors.
const parts = await Promise.allSettled([unpackPackages(), compile()]);
for (const part of parts) if (part.status === 'rejected') throw part.reason;
try {
  if (everything) await Promise.all([containerImages(log), demoImages(log)]);
} catch (error) {
  if (!(error instanceof ContainerRuntimeUnavailableError)) throw error;
  log(`${error.message} (tests on real nodes will be skipped)`);
}
log(`kubectl: ${await kubectlProgram(log)}`);
log(`setup: done after ${((performance.now() - started) / 1000).toFixed(1)} s`);

/** kube-apiserver has most of the packages that the others need as well. */
function minutes(names: readonly string[]): number {
  if (!names.includes('kube-apiserver')) return 2;
  return names.length === 1 ? 4 : 8;
}

async function compile(): Promise<void> {
  await kubernetesBinaries(programs, log);
  if (everything) await corednsBinary(log);
}

async function unpackPackages(): Promise<void> {
  await installPackages(log);
  for (const version of new Set<OvnVersion>(
    everything ? [chosenOvnVersion(), '23.03', '25.03', '26.03'] : [chosenOvnVersion()],
  )) {
    try {
      await ovnRoot(version, log);
    } catch (error) {
      // Only the version that was asked for is needed; tests on the others can be left out.
      if (!(error instanceof OvnUnavailableError) || version === chosenOvnVersion()) throw error;
      log(`${error.message} (tests on it will be skipped)`);
    }
  }
  // Only the image and its tests need these, and they try again.
  if (everything)
    await downloadImageParts(log).catch((error: unknown) => log(`parts of the image are missing: ${error}`));
  try {
    await containerRuntime(log);
  } catch (error) {
    if (!(error instanceof ContainerRuntimeUnavailableError)) throw error;
    log(`${error.message} (tests on real nodes will be skipped)`);
  }
}
