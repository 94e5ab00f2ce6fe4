/** What `subnetes why` says about both ends of a `platformAccess`. */

import type { Inputs } from '../../model/facts.ts';
import { firstNames } from '../../model/verdict.ts';
import { clientsInWords, clientsOfPod, tenantsOfPod } from '../../preview/platform-access.ts';
import type { World } from '../../store/store.ts';
import { platformRoutes } from '../../topology/services/platform-services.ts';
import { vpcsOfService } from '../../topology/services/service-vpcs.ts';
import { splitId } from '../causes.ts';
import type { FeatureView } from '../feature-view.ts';
import { marked } from '../lines.ts';

export const platformAccessView: FeatureView<object, { readonly platformAccess?: string }> = {
  why: {
    read({ world }, id) {
      const [kind, key] = splitId(id);
      const tenants = kind === 'Pod' ? tenantsOfPod(world, key) : [];
      if (tenants.length > 0) return { platformAccess: `platformAccess lets the pod reach ${firstNames(tenants)}.` };
      const clients = clientsOf(world, kind, key);
      if (clients.length === 0) return {};
      return {
        platformAccess: `platformAccess admits connections from ${firstNames(clients)}, as far as policies allow them.`,
      };
    },
    lines: ({ platformAccess }) => (platformAccess === undefined ? [] : [marked('note', platformAccess)]),
  },
};

function clientsOf(world: World<Inputs>, kind: string, key: string): readonly string[] {
  if (kind === 'Pod') return clientsOfPod(world, key);
  if (kind === 'Vpc') return clientsInWords(world, key);
  if (kind !== 'Service' || !world.derive(platformRoutes, key)?.some(({ cluster }) => cluster.length > 0)) return [];
  return world.derive(vpcsOfService, key).flatMap((vpc) => clientsInWords(world, vpc));
}
