// Builds the CNI plugin (operator/cni) with Go: one static executable that runs on any Linux node.
import { fileURLToPath } from 'node:url';
import { run } from './command.ts';
import { type Architecture, ownArchitecture } from './debian-programs.ts';
import { GoBuildError } from './go-build.ts';

const source = fileURLToPath(new URL('../operator/cni', import.meta.url));

/** What the plugin is built from. */
export const pluginSources = ['main.go', 'beside.go', 'loopback.go', 'monitor.go', 'go.mod'].map(
  (name) => new URL(`../operator/cni/${name}`, import.meta.url),
);

/** Builds a static executable of a Go module without dependencies. The first time it takes some seconds; later Go's own cache answers. */
export async function buildStatic(
  module: string,
  file: string,
  architecture: Architecture = ownArchitecture,
): Promise<void> {
  const go = { CGO_ENABLED: '0', GOFLAGS: '', GOTOOLCHAIN: 'local', GOWORK: 'off' };
  const env = { ...go, GOOS: 'linux', GOARCH: architecture };
  const args = ['build', '-trimpath', '-buildvcs=false', '-ldflags=-s -w', '-o', file, '.'];
  await run('go', args, { cwd: module, env, timeout: 300_000 });
}

/** Builds the plugin. */
export async function buildPlugin(file: string, architecture: Architecture = ownArchitecture): Promise<void> {
  try {
    await buildStatic(source, file, architecture);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new GoBuildError(`the CNI plugin could not be built; it needs Go 1.24 or later: ${reason}`, error);
  }
}
