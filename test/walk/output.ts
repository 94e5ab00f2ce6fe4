// The files that a walk leaves.
import { appendFileSync, copyFileSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { run } from '../../tools/command.ts';
import type { BedNode } from '../support/bed/bed-node.ts';
import type { Fault, Journal } from './journal.ts';
import { askController } from './stage/ovn.ts';
import type { Stage } from './stage/stage.ts';

const text = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

/** What decides about a packet on a node, and is in no database. A daemon that does not answer leaves its error instead. */
async function keepState(node: BedNode, folder: string): Promise<void> {
  const printed = async (program: string, ...args: readonly string[]) => (await node.exec(program, args)).stdout;
  const files = {
    'switch-connections': node.appctl('ovs-vswitchd', 'dpctl/dump-conntrack'),
    'kernel-connections': printed('conntrack', '-L'),
    zones: askController(node, 'ct-zone-list'),
    flows: printed('ovs-ofctl', '-O', 'OpenFlow15', 'dump-flows', 'br-int'),
    nftables: printed('nft', 'list', 'ruleset'),
  };
  mkdirSync(folder);
  await Promise.all(
    Object.entries(files).map(async ([name, content]) =>
      writeFileSync(join(folder, name), await content.catch(String)),
    ),
  );
}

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
  async keepFault(number: number, { title, lines }: Fault, steps: readonly string[], stage: Stage): Promise<string> {
    const folder = join(this.folder, `fault-${number}`);
    mkdirSync(folder);
    writeFileSync(join(folder, 'fault'), text([title, ...lines]));
    writeFileSync(join(folder, 'objects.json'), JSON.stringify(stage.objects.all(), undefined, 1));
    this.writeSteps(join(folder, 'steps'), title, steps);
    await Promise.all(stage.nodes.running.map((node) => keepState(node, join(folder, node.name))));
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
