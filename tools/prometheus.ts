// Prometheus of Debian's packages, unpacked beside the system: tests ask it the queries of alerts and dashboard.
import { join } from 'node:path';
import { DebianPrograms } from './debian-programs.ts';

/** Finds or unpacks Prometheus (about 80 MB, 10 s once). @returns the folder of `prometheus` and `promtool` */
export async function prometheusPrograms(): Promise<string> {
  return join((await DebianPrograms.of('prometheus')).tree, 'usr/bin');
}
