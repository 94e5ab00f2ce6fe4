/** The reference of the command line, from the definitions that `--help` prints. */
import assert from 'node:assert/strict';
import { Command } from 'commander';
import { code, fenced, plain, table } from './markdown.ts';

/** The command's module parses the arguments when it is loaded, so this takes the program from that call. */
async function loadProgram(): Promise<Command> {
  const { parseAsync } = Command.prototype;
  let program: Command | undefined;
  Command.prototype.parseAsync = async function (this: Command): Promise<Command> {
    program = this;
    return this;
  };
  await import('../../operator/cli/main.ts');
  Command.prototype.parseAsync = parseAsync;
  return program ?? assert.fail('operator/cli/main.ts did not call parseAsync');
}

/** The text that follows a command's own help. */
function examplesOf(command: Command): string {
  const parts: string[] = [];
  command.configureOutput({ writeOut: (text) => parts.push(text) }).outputHelp();
  return parts.slice(1).join('');
}

function rowsOf(command: Command): readonly (readonly [string, string])[] {
  const help = command.createHelp();
  return [
    ...help
      .visibleArguments(command)
      .map((each) => [code(each.name()), plain(help.argumentDescription(each))] as const),
    ...command.options
      .filter(({ hidden }) => !hidden)
      .map((each) => [code(each.flags), plain(help.optionDescription(each))] as const),
  ];
}

export async function commandsPage(): Promise<readonly string[]> {
  const program = await loadProgram();
  const help = program.createHelp();
  const commands = help.visibleCommands(program).filter((each) => each.name() !== 'help');
  // "version" has no flag of its own.
  const common = rowsOf(commands.find((each) => each.name() === 'version') ?? assert.fail('no command "version"'));
  const isCommon = (row: readonly string[]): boolean => common.some((each) => each.join() === row.join());
  const section = (command: Command): readonly string[] => {
    const all = rowsOf(command);
    const hasCommon = all.filter(isCommon).length === common.length;
    const rows = hasCommon ? all.filter((row) => !isCommon(row)) : all;
    const purpose = plain(command.description()).replace(/^./, (first) => first.toUpperCase());
    return [
      `## ${command.name()}`,
      `${purpose}.${hasCommon ? ' This command also accepts the [flags that most `subnetes` commands share](#common-flags).' : ''}`,
      fenced('text', `${help.commandUsage(command)}\n${examplesOf(command)}`),
      ...(rows.length === 0 ? [] : [table(['argument or flag', 'meaning'], rows)]),
    ];
  };
  return [
    '# Commands',
    'You can run the command-line tool `subnetes` directly, or as the kubectl plugin `kubectl subnetes`. [The installation guide](../install/install.md#one-command) says how to get the tool.',
    '## Common flags',
    table(['flag', 'meaning'], common),
    ...commands.flatMap(section),
  ];
}
