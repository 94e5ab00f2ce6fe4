// Lets a test in a guest run a server on the host. kube-apiserver is several times as fast there, and in a guest it would need more memory
// mappings than the host's vm.max_map_count allows.
import { fileURLToPath } from 'node:url';

/** Addresses of the link between a guest and a network namespace of its host. */
export const hostLink = { host: '172.31.255.1', guest: '172.31.255.2' } as const;

/** In a guest: a folder that the host has at the same path. The files of a server on the host must be in it. */
export const hostFolder: string | undefined = process.env.SUBNETES_HOST_FOLDER || undefined;

/**
 * The command that stands in for a server on the host. It prints the server's output, forwards its port and takes it along when it is killed.
 * @param port where the server listens on 127.0.0.1
 */
export function onHost(command: readonly string[], port: number): readonly string[] {
  const bridge = fileURLToPath(new URL('bridge.js', import.meta.url));
  return [process.execPath, bridge, 'guest', hostLink.host, String(port), ...command];
}
