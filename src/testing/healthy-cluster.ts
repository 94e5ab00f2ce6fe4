/** Simulates an App in a cluster whose nodes all work, so that Gateways are ready and carry traffic. */
import type { AppModel } from '../checks/app-model.ts';
import { sourceKind } from '../manifests/complete.ts';
import type { ManifestObject } from '../manifests/documents.ts';
import { withServiceAddresses } from '../preview/assumed-services.ts';
import { predict, type Simulation } from '../preview/simulation.ts';
import { asCluster } from '../preview/surroundings.ts';

/** @param further objects that the model lacks */
export function simulateHealthy({ objects, assumed }: AppModel, further: readonly ManifestObject[]): Simulation {
  const all = [...objects.map(({ object }) => object), ...assumed, ...further].filter(
    (object) => sourceKind(object) !== 'Node' && sourceKind(object) !== 'NodeNetwork',
  );
  return predict(asCluster(withServiceAddresses(all)));
}
