/** The commands that turn bgpd's running configuration into the wanted one. They add first and remove last, so no route has a gap. */

/** A line, or a command, with the lines that open its section. */
export interface ConfigLine {
  readonly path: readonly string[];
  readonly text: string;
}

/** Reads a configuration. Indentation shows the sections. */
export function parseConfig(lines: readonly string[]): readonly ConfigLine[] {
  const paths: (readonly string[])[] = [[]];
  const parsed: ConfigLine[] = [];
  for (const line of lines) {
    const text = line.trim();
    const depth = line.length - line.trimStart().length;
    const path = paths[depth];
    if (!path || /^(!|exit|end$|$)/.test(text)) continue;
    parsed.push({ path, text });
    paths[depth + 1] = [...path, text];
  }
  return parsed;
}

/** The neighbour that a line is about. */
export const neighbourIn = (text: string): string | undefined => /^(?:no )?neighbor (\S+)/.exec(text)?.[1];

/** FRR sorts communities and prints some by name. The name of their map stands for them. */
const identityOf = ({ path, text }: ConfigLine): string =>
  `${path.join('\n')}\n${/^set (large-)?community/.exec(text)?.[0] ?? text}`;

/** What a line sets. A line with another value replaces it, and removing it afterwards would remove the new one. */
function settingOf(line: ConfigLine): string {
  const pattern =
    /^(neighbor \S+ (?:interface|remote-as|password|ebgp-multihop|timers connect|timers|bfd profile|maximum-prefix))/;
  const map = /^(neighbor \S+ route-map) \S+ (in|out)$/.exec(line.text);
  return identityOf({
    path: line.path,
    text: map ? `${map[1]} ${map[2]}` : (pattern.exec(line.text)?.[1] ?? line.text),
  });
}

const isRouter = ({ text }: ConfigLine): boolean => text.startsWith('router bgp ');

/** FRR prints no section that is empty, and each command opens its own. */
const isSection = ({ text }: ConfigLine): boolean => text.startsWith('address-family ');

/** The commands, in their order; none if bgpd has what is wanted. */
export function changesOf(running: readonly ConfigLine[], wanted: readonly ConfigLine[]): readonly ConfigLine[] {
  const has = new Set(running.map(identityOf));
  const settings = new Set(wanted.map(settingOf));
  const stale = running.filter((line) => !settings.has(settingOf(line)));
  const no = ({ path, text }: ConfigLine): ConfigLine => ({ path, text: `no ${text}` });
  const routers = stale.filter(isRouter);
  const isInOldRouter = ({ path }: ConfigLine): boolean => routers.some(({ text }) => text === path[0]);
  const isNeighbour = ({ text }: ConfigLine): boolean => /^neighbor \S+ (interface )?remote-as /.test(text);
  const noNeighbour = ({ path, text }: ConfigLine): ConfigLine => no({ path, text: `neighbor ${neighbourIn(text)}` });
  const inRouter = stale.filter((line) => line.path[0]?.startsWith('router ') && !isInOldRouter(line));
  const gone = inRouter.filter(isNeighbour);
  const names = new Set(gone.map(({ text }) => neighbourIn(text)));
  const settingsGone = inRouter
    .filter(({ text }) => /^(network|neighbor|advertise)/.test(text) && !names.has(neighbourIn(text)))
    .reverse()
    // No error that repeats a command must show a password.
    .map(({ path, text }) => no({ path, text: text.replace(/^(neighbor \S+ password) .*/, '$1') }));
  const filters = (pattern: RegExp): readonly ConfigLine[] =>
    [...new Set(stale.flatMap(({ text }) => pattern.exec(text)?.[0] ?? []))].map((text) => no({ path: [], text }));
  return [
    // bgpd has one AS number at a time. Its sessions go first: otherwise routers would take their end for a restart, and keep the routes.
    ...stale.filter((line) => isInOldRouter(line) && isNeighbour(line)).map(noNeighbour),
    ...routers.map(no),
    ...wanted.filter((line) => !has.has(identityOf(line)) && !isSection(line)),
    ...settingsGone,
    ...gone.map(noNeighbour),
    ...filters(/^route-map \S+/),
    ...filters(/^ip(v6)? prefix-list \S+/),
  ];
}

/** Whether commands remove a route map of another configuration that permits something. So bgpd had that map until now. */
export const removesMapOf = (commands: readonly ConfigLine[], other: readonly ConfigLine[]): boolean =>
  commands.some(
    ({ text }) => text.startsWith('no route-map ') && other.some((line) => `no ${line.text}` === `${text} permit 1`),
  );

/** The prefixes of a configuration. */
export const prefixesIn = (config: readonly ConfigLine[]): ReadonlySet<string> =>
  new Set(config.flatMap(({ text }) => (text.startsWith('network ') ? [text.slice('network '.length)] : [])));

/** Its passwords, by the name of the neighbour. */
export const passwordsIn = (config: readonly ConfigLine[]): ReadonlyMap<string, string> =>
  new Map(
    config.flatMap(({ text }) => {
      const [, name, password] = /^neighbor (\S+) password (\S+)$/.exec(text) ?? [];
      return name && password ? [[name, password] as const] : [];
    }),
  );
