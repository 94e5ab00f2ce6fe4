// Runs in a guest for the item `kernel-path`, and prints what it measured as JSON.
import { measurePaths } from './paths.ts';

console.log(JSON.stringify(await measurePaths()));
