// Builds the CNI plugin (operator/cni) with Go: one static executable that runs on any Linux node.
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { run } from './command.ts';
import { type Architecture, ownArchitecture } from './debian-programs.ts';
import { GoBuildError } from './go-build.ts';

const source = fileURLToPath(new URL('../operator/cni', import.meta.url));
const goEnv = { CGO_ENABLED: '0', GOFLAGS: '', GOTOOLCHAIN: 'local', GOWORK: 'off', GOOS: 'linux' };

/** What the plugin is built from. */
export const pluginSources = readdirSync(source)
  .filter((name) => /\.go$|^go\./.test(name))
  .sort()
  .map((name) => new URL(`../operator/cni/${name}`, import.meta.url));

/** Builds a static executable of a Go module. The first time it takes some seconds; later Go's own cache answers. */
export async function buildStatic(
  module: string,
  file: string,
  architecture: Architecture = ownArchitecture,
): Promise<void> {
  const env = { ...goEnv, GOARCH: architecture };
  const args = ['build', '-trimpath', '-buildvcs=false', '-ldflags=-s -w', '-o', file, '.'];
  await run('go', args, { cwd: module, env, timeout: 300_000 });
}

/** A Go module that is compiled into the plugin. */
export interface GoModule {
  readonly name: string;
  readonly version: string;
  readonly folder: string;
}

/** The plugin's dependencies. Go downloads those that are not in its cache. */
export async function pluginModules(): Promise<readonly GoModule[]> {
  const format = '{{with .Module}}{{if not .Main}}{{.Path}}\t{{.Version}}\t{{.Dir}}{{end}}{{end}}';
  const { stdout } = await run('go', ['list', '-buildvcs=false', '-deps', '-f', format, '.'], {
    cwd: source,
    env: goEnv,
    timeout: 300_000,
  });
  return [...new Set(stdout.split('\n').filter(Boolean))].sort().map((line) => {
    const [name = '', version = '', folder = ''] = line.split('\t');
    return { name, version, folder };
  });
}

/** Builds the plugin. */
export async function buildPlugin(file: string, architecture: Architecture = ownArchitecture): Promise<void> {
  try {
    await buildStatic(source, file, architecture);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new GoBuildError(
      `the CNI plugin could not be built; it needs Go 1.24 or later, and at first a Go module proxy: ${reason}`,
      error,
    );
  }
}
