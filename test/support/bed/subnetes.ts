// The command `subnetes` as a process of its own, as people run it.
import { execFile } from 'node:child_process';
import { distribution } from './distribution.ts';

/** What a run of the command printed, and how it ended. */
export interface Answer {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the command with a kubeconfig. With SHOW=1 everything is printed too: read it as a user does. */
export async function runSubnetes(kubeconfig: string, args: readonly string[]): Promise<Answer> {
  const env = { ...process.env, KUBECONFIG: kubeconfig };
  const answer = await new Promise<Answer>((resolve) => {
    execFile(
      process.execPath,
      [distribution('cli/subnetes.js'), ...args],
      { env, maxBuffer: Number.POSITIVE_INFINITY },
      (error, stdout, stderr) => resolve({ code: error === null ? 0 : Number(error.code), stdout, stderr }),
    );
  });
  if (process.env.SHOW)
    console.log(`$ subnetes ${args.join(' ')}\n${answer.stderr}${answer.stdout}exit ${answer.code}`);
  return answer;
}
