// Runs in a guest for the item `kernel-path`, and prints what it measured as JSON.
import { measureEgress } from './paths.ts';

console.log(JSON.stringify(await measureEgress()));
