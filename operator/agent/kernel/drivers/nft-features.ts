/** Finds out which optional parts of nftables the node's kernel has. */
import { CommandError, runCommand } from '../../host/command.ts';

/** Whether the kernel refuses a rule with `fib`. The check changes nothing. Any other failure of nft is reported when a table is written. */
export async function kernelLacksFib(): Promise<boolean> {
  const input = 'table inet subnetes-check {\nchain check {\nfib daddr type local\n}\n}\n';
  try {
    await runCommand('nft', ['--check', '-f', '-'], { input });
    return false;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return /Could not process rule: (No such file or directory|(Operation n|N)ot supported)/.test(error.stderr);
  }
}
