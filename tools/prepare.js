// npm runs this before it packs the package, and after an installation from git, which has only the sources. "npm ci" is for people who work
// on the project: they build what they need.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const command = process.env.npm_command;
if (existsSync('node_modules/tsx')) {
  // The first "npx subnetes" in a clone links the clone into npm's cache, which runs this again.
  const isBuilt = command === 'exec' && existsSync('dist/cli/subnetes.js');
  if (command !== 'ci' && !isBuilt) execFileSync(process.execPath, ['--import', 'tsx', 'tools/package.ts'], { stdio: 'inherit' });
} else if (command === 'pack') {
  console.error('Run "npm ci" first: it installs what builds the package.');
  process.exitCode = 1;
}
