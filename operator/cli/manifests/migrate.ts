/** `subnetes migrate`: objects of other network plugins as objects of Subnetes, and what is left over. */
import type { Remainder } from '../../../src/migrate/field.ts';
import { checkOutput, migrate as convert, manifestOf, type PluginName } from '../../../src/migrate/index.ts';
import { UsageError } from '../errors.ts';
import { doing, type Format, print, progress, result } from '../report.ts';
import { readObjects } from './manifest-files.ts';

export type { PluginName };

/** Flags of the command. */
export interface MigrateFlags {
  readonly output: Format;
  readonly namespace?: string;
}

const counted = (count: number, one: string, many = `${one}s`): string => `${count} ${count === 1 ? one : many}`;

function lineOf({ object, field, reason, converted, opens }: Remainder): string {
  const state = [converted ? 'differs' : 'not converted', ...(opens ? ['allows more'] : [])].join(', ');
  return `${object}${field === undefined ? '' : ` ${field}`} (${state}): ${reason}`;
}

/** Prints the objects on standard output, and what has no counterpart on standard error. Exits with 1 if `lint` finds an error in them. */
export async function migrate(plugin: PluginName, paths: readonly string[], flags: MigrateFlags): Promise<number> {
  const input = await readObjects(paths, flags.namespace);
  doing(`converting ${counted(input.length, 'object')}`);
  const { objects, remainders, unneeded, kept } = convert(plugin, input);
  if (objects.length + remainders.length + unneeded.length === 0)
    throw new UsageError(`${paths.join(', ')} has no objects of ${plugin}: write them with kubectl get -o yaml`);
  const manifest = manifestOf(objects);
  doing(`checking ${counted(objects.length, 'object')}`);
  const findings = checkOutput(manifest);
  const errors = findings.filter(({ severity }) => severity === 'error').length;
  if (flags.output === 'json') result('json', { objects, remainders, unneeded, kept, findings }, '');
  else {
    if (objects.length > 0) print('stdout', manifest.trimEnd());
    // What allows more comes last, where people look.
    const opening = remainders.filter(({ opens }) => opens);
    for (const each of remainders) if (!each.opens) progress('warning', lineOf(each));
    for (const { severity, object = 'output', code, message } of findings)
      progress(severity, `new ${object} (${code}): ${message}`);
    for (const each of opening) progress('error', lineOf(each));
    const summary = [
      `${counted(objects.length, 'object')} written${errors > 0 ? `, with ${counted(errors, 'error')}` : ''}`,
      `${counted(remainders.length, 'thing')} to check${opening.length > 0 ? `, of which ${opening.length} may allow more connections` : ''}`,
      ...(unneeded.length > 0 ? [`${counted(unneeded.length, 'value')} not needed (-o json lists them)`] : []),
      ...(kept.length > 0 ? [`${counted(kept.length, 'other object')} to keep`] : []),
    ];
    progress(errors > 0 ? 'error' : remainders.length + findings.length > 0 ? 'warning' : 'ok', summary.join('; '));
  }
  return errors > 0 ? 1 : 0;
}
