// A cluster whose nodes are servers, see server.ts. Its control plane runs on this machine, and it has no pod network yet.
import { corednsBinary } from '../../../tools/coredns/build.ts';
import { guestKernel } from '../../../tools/guest-kernel/build.ts';
import { installPackages } from '../../../tools/packages.ts';
import { Bed } from '../bed/bed.ts';
import { corednsPath } from '../bed/cluster-dns.ts';
import { Server } from './server.ts';
import { serverDisk } from './server-disk.ts';

/** Brings such a cluster up. `prepare` is what the admin does on each server before it joins. */
export async function clusterOfServers(
  count: number,
  prepare: (server: Server) => Promise<unknown>,
  log: (line: string) => void,
): Promise<{ readonly bed: Bed; readonly servers: readonly Server[] }> {
  await installPackages(() => {}, ['dnsmasq-base']);
  const kernel = await guestKernel(log);
  const disk = await serverDisk(kernel, log);
  const images = { programs: { [corednsPath]: await corednsBinary(log) }, images: {} };
  const bed = await Bed.up({ nodes: 0, kubelets: true, external: true, images });
  try {
    const numbers = Array.from({ length: count }, (_, index) => index + 1);
    const servers = await Promise.all(numbers.map((number) => Server.create({ bed, number, kernel, disk })));
    await Server.serveAddresses(bed, servers);
    await Promise.all(
      servers.map(async (server) => {
        await server.powerOn();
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
