// The files that a walk leaves.
import { appendFileSync, copyFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { run } from '../../tools/command.ts';
import type { Fault, Journal } from './journal.ts';
import { stateOf } from './stage/node-state.ts';
import type { Stage } from './stage/stage.ts';

const text = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

export class Output {
  readonly folder: string;

  /** Removes the files of an earlier walk, and no others. */
  constructor(folder: string) {
    this.folder = folder;
    mkdirSync(folder, { recursive: true });
    for (const name of readdirSync(folder).filter((each) => /^(steps|counts|[ns]b\.db|fault-\d+)$/.test(each)))
      rmSync(join(folder, name), { recursive: true });
  }

  addSteps(steps: readonly string[]): void {
    appendFileSync(join(this.folder, 'steps'), text(steps));
  }

  writeCounts({ counts }: Journal): void {
    const lines = [...counts].map(([what, amount]) => `${what}: ${Math.round(amount)}`);
    writeFileSync(join(this.folder, 'counts'), text(lines.sort()));
  }

  /** Their files are the logs of their transactions since the last compaction. */
  keepDatabases({ cluster }: Stage, folder = this.folder): void {
    copyFileSync(cluster.bed.central.databaseFile('northbound'), join(folder, 'nb.db'));
    copyFileSync(cluster.bed.central.databaseFile('southbound'), join(folder, 'sb.db'));
  }

  /** @returns the fault's folder */
  async keepFault(
    number: number,
    { title, lines, state }: Fault,
    steps: readonly string[],
    stage: Stage,
  ): Promise<string> {
    const folder = join(this.folder, `fault-${number}`);
    mkdirSync(folder);
    writeFileSync(join(folder, 'fault'), text([title, ...lines]));
    writeFileSync(join(folder, 'objects.json'), JSON.stringify(stage.objects.all(), undefined, 1));
    this.writeSteps(join(folder, 'steps'), title, steps);
    for (const [file, content] of state ?? (await stateOf(stage.nodes.running))) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(join(folder, file), content);
    }
    this.keepDatabases(stage, folder);
    const logs = ['.', '-name', '*.log', '-exec', 'cp', '--parents', '-t', resolve(folder), '{}', '+'];
    await run('find', logs, { cwd: stage.cluster.bed.directory });
    return folder;
  }

  /** A later fault with the same title may have another cause. */
  addRepetition(folder: string, when: string, { title, lines }: Fault): void {
    appendFileSync(join(folder, 'again'), text([`# ${when}: ${title}`, ...lines]));
  }

  writeSteps(file: string, title: string, steps: readonly string[]): void {
    writeFileSync(file, text([`# ${title}`, ...steps]));
  }
}
