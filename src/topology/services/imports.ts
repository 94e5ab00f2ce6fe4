/**
 * A Service that clusters export under one name (`namespace/name`): who exports it, and which type and ports result. Where exports disagree,
 * the oldest wins, as the standard of ServiceExport says.
 */

import type { ClusterOfferPort, ClusterOfferService } from '../../api/index.ts';
import type { Inputs } from '../../model/facts.ts';
import type { ServiceFacts } from '../../model/kubernetes/kubernetes.ts';
import { compare } from '../../model/precedence.ts';
import { hasFeature } from '../../model/role.ts';
import type { Derivation } from '../../store/store.ts';
import { clusterName } from '../peerings/remote.ts';
import { agreedPeerings } from './remote-peerings.ts';

/** What one cluster exports, without its endpoints. */
export type Export = Omit<ClusterOfferService, 'slices'> & { readonly cluster: string };

/** All exports of one name, taken together. */
export interface Import {
  /** The oldest first. It decides type and session affinity. */
  readonly exports: readonly [Export, ...Export[]];
  readonly ports: readonly ClusterOfferPort[];
  readonly families: readonly ('IPv4' | 'IPv6')[];
}

/** A port as offers have it. */
export const offerPort = ({ name, protocol, port, appProtocol }: ClusterOfferPort): ClusterOfferPort => ({
  ...(name ? { name } : {}),
  protocol,
  port,
  ...(appProtocol && appProtocol.length <= 63 ? { appProtocol } : {}),
});

/** Whether a Service can be exported. */
const isExportable = (service: ServiceFacts): boolean => service.type !== 'ExternalName';

/** What this cluster exports under a name. Nothing while it has no name itself: another implementation may serve its exports. */
export const ownExport: Derivation<Inputs, Export | undefined> = {
  name: 'ownExport',
  compute(world, key) {
    const meta = hasFeature(world, 'serviceExports') ? world.get('ServiceExport', key)?.meta : undefined;
    const service = meta && !meta.deleting ? world.get('Service', key) : undefined;
    const cluster = world.derive(clusterName, '');
    if (!meta || !service || !isExportable(service) || cluster === undefined) return undefined;
    const { clusterIPs, affinitySeconds, families, ports } = service;
    return {
      cluster,
      namespace: meta.namespace,
      name: meta.name,
      created: meta.created,
      families,
      ports: ports.map(offerPort),
      ...(clusterIPs.length === 0 ? { headless: true } : affinitySeconds === undefined ? {} : { affinitySeconds }),
    };
  },
};

/** Whether a text is a DNS label, as the API server demands of the names in Services and EndpointSlices. */
export const isLabel = (text: string): boolean => /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(text);

const isWellFormed = ({ namespace, name, ports, headless }: ClusterOfferService): boolean =>
  [namespace, name, ...ports.flatMap((port) => port.name ?? [])].every(isLabel) && (headless || ports.length > 0);

/** The Services that another cluster offers, by name. They count only while both clusters consent to a peering. */
export const heardServices: Derivation<Inputs, ReadonlyMap<string, ClusterOfferService>> = {
  name: 'heardServices',
  compute(world, cluster) {
    const isPeered = world.derive(agreedPeerings, cluster).length > 0;
    const all =
      isPeered && hasFeature(world, 'serviceExports')
        ? (world.get('RemoteCluster', cluster)?.heard?.services ?? [])
        : [];
    return new Map(all.filter(isWellFormed).map((each) => [`${each.namespace}/${each.name}`, each]));
  },
};

/** One of them. What is derived from it stays valid while the others change. */
export const heardService: Derivation<Inputs, ClusterOfferService | undefined, [cluster: string, key: string]> = {
  name: 'heardService',
  compute: (world, cluster, key) => world.derive(heardServices, cluster).get(key),
};

/** The import of a name; `undefined` if no cluster exports it. */
export const importOf: Derivation<Inputs, Import | undefined> = {
  name: 'importOf',
  compute(world, key) {
    const own = world.derive(ownExport, key);
    const heard = world.all('RemoteCluster').flatMap((cluster): readonly Export[] => {
      const service = world.derive(heardService, cluster, key);
      if (!service) return [];
      const { slices: _, ...rest } = service;
      return [{ ...rest, cluster }];
    });
    const all = [...(own ? [own] : []), ...heard];
    const [oldest, ...others] = all.sort((a, b) => compare(a.created, b.created) || compare(a.cluster, b.cluster));
    if (!oldest) return undefined;
    const ports: ClusterOfferPort[] = [];
    for (const port of all.flatMap((each) => each.ports))
      if (!ports.some((each) => clash(each, port))) ports.push(port);
    const families = (['IPv4', 'IPv6'] as const).filter((family) => all.some((each) => each.families.includes(family)));
    return { exports: [oldest, ...others], ports, families };
  },
};

/** Whether one Service can't have both ports. Only a single port may be without a name. */
const clash = (a: ClusterOfferPort, b: ClusterOfferPort): boolean =>
  !a.name || !b.name || a.name === b.name || (a.protocol === b.protocol && a.port === b.port);

/** Whether two ports of Services are the same. */
export const isSamePort = (a: ClusterOfferPort, b: ClusterOfferPort): boolean =>
  (a.name ?? '') === (b.name ?? '') && a.protocol === b.protocol && a.port === b.port;

/** Of the ports of some endpoints, those that serve the import: their cluster exports the port as the import has it. */
export function servingPorts<Port extends ClusterOfferPort>(
  { exports, ports }: Import,
  cluster: string,
  ofEndpoints: readonly Port[],
): readonly Port[] {
  const exported = exports.find((each) => each.cluster === cluster)?.ports ?? [];
  const agreed = ports.filter((port) => exported.some((each) => isSamePort(each, port)));
  return agreed.flatMap(
    ({ name = '', protocol }) =>
      ofEndpoints.find((each) => (each.name ?? '') === name && each.protocol === protocol) ?? [],
  );
}
