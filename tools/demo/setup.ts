// The first step of "make demo": gets and builds what the demo needs and no more, all side by side.
import { fileURLToPath } from 'node:url';
import { run } from '../command.ts';
import { containerRuntime } from '../container-runtime.ts';
import { kubectlProgram } from '../kubectl.ts';
import { kubernetesBinaries } from '../kubernetes/build.ts';
import { clusterPrograms } from '../kubernetes/prebuilt.ts';
import { chosenOvnVersion, ovnRoot } from '../ovn-root.ts';
import { demoPackages, installPackages } from '../packages.ts';
import { downloadImageParts, productImage } from '../product-image.ts';
import { demoImages } from './images.ts';

const seconds = (): string => (performance.now() / 1000).toFixed(1);
const log = (line: string): void => console.log(`${seconds().padStart(6)} s  ${line}`);

const build = fileURLToPath(new URL('../build.ts', import.meta.url));
const built = run(process.execPath, ['--import', 'tsx', build], { timeout: 600_000 }).then(({ stdout }) =>
  log(stdout.trim()),
);
const installed = installPackages(log, demoPackages);
const parts = await Promise.allSettled([
  built,
  installed.then(() => kubernetesBinaries(clusterPrograms, log)).then(() => kubectlProgram(log)),
  installed.then(() => ovnRoot(chosenOvnVersion(), log)),
  installed.then(() => containerRuntime(log)),
  // After the build, which has compiled most of Go's library.
  Promise.all([installed, built]).then(() => demoImages(log)),
  Promise.all([installed.then(() => downloadImageParts(log)), built]).then(() => productImage(log)),
]);
const failures = new Set(parts.flatMap((part) => (part.status === 'rejected' ? [part.reason as unknown] : [])));
for (const error of failures) console.error(`make demo: ${error instanceof Error ? error.message : String(error)}`);
if (failures.size > 0) process.exit(1);
log('setup: done');
