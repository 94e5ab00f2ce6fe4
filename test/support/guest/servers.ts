// A cluster whose nodes are servers, see server.ts. Its control plane runs on this machine, and it has no pod network yet.
import { fileURLToPath } from 'node:url';
import { corednsBinary } from '../../../tools/coredns/build.ts';
import { guestKernel } from '../../../tools/guest-kernel/build.ts';
import { installPackages } from '../../../tools/packages.ts';
import { Bed } from '../bed/bed.ts';
import { corednsPath } from '../bed/cluster-dns.ts';
import { Server } from './server.ts';
import { serverDisk } from './server-disk.ts';

const defaultLimits = fileURLToPath(new URL('default-limits.sh', import.meta.url));

/** Boots new servers on the underlay of a bed, and proves that they have Linux's default limits. */
export async function bootServers(bed: Bed, count: number, log: (line: string) => void): Promise<readonly Server[]> {
  await installPackages(() => {}, ['dnsmasq-base']);
  const kernel = await guestKernel(log);
  const disk = await serverDisk(kernel, log);
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  const servers = await Promise.all(numbers.map((number) => Server.create({ bed, number, kernel, disk })));
  await Server.serveAddresses(bed, servers);
  await Promise.all(servers.map((server) => server.powerOn()));
  for (const server of servers) await server.shell(`/host${defaultLimits}`);
  return servers;
}

/** Brings such a cluster up. `prepare` is what the admin does on each server before it joins. */
export async function clusterOfServers(
  count: number,
  prepare: (server: Server) => Promise<unknown>,
  log: (line: string) => void,
): Promise<{ readonly bed: Bed; readonly servers: readonly Server[] }> {
  const images = { programs: { [corednsPath]: await corednsBinary(log) }, images: {} };
  const bed = await Bed.up({ nodes: 0, kubelets: true, external: true, images });
  try {
    const servers = await bootServers(bed, count, log);
    await Promise.all(
      servers.map(async (server) => {
        await prepare(server);
        await server.joinCluster();
      }),
    );
    return { bed, servers };
  } catch (error) {
    await bed.down();
    throw error;
  }
}
