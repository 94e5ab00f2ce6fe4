/** Simulates an App in a cluster whose nodes all work, so that Gateways are ready and carry traffic. */
import { apiVersion } from '../api/index.ts';
import type { AppModel } from '../checks/app-model.ts';
import { anyNode, ownKind, sourceKind } from '../manifests/complete.ts';
import type { ManifestObject } from '../manifests/documents.ts';
import { withServiceAddresses } from '../preview/assumed-services.ts';
import { type Simulation, simulate } from '../preview/simulation.ts';
import { asCluster } from '../preview/surroundings.ts';

/** @param further objects that the model lacks */
export function simulateHealthy({ objects, assumed }: AppModel, further: readonly ManifestObject[]): Simulation {
  const all = [...objects.map(({ object }) => object), ...assumed, ...further]
    .filter((object) => sourceKind(object) !== 'Node' && sourceKind(object) !== 'NodeNetwork')
    .map(withoutPlacement);
  const providerNetworks = all
    .filter((object) => ownKind(object) === 'ProviderNetwork')
    .map(({ metadata: { name } }) => ({ name, state: 'Ready' }));
  const metadata = { name: anyNode };
  return simulate(
    asCluster([
      ...withServiceAddresses(all),
      { apiVersion: 'v1', kind: 'Node', metadata, status: { conditions: [{ type: 'Ready', status: 'True' }] } },
      { apiVersion, kind: 'NodeNetwork', metadata, status: { chassis: anyNode, providerNetworks } },
    ]),
  );
}

/** The one node of the simulation stands for all nodes, whatever labels a Gateway asks for. */
function withoutPlacement(object: ManifestObject): ManifestObject {
  const anywhere = ({ placement: _, ...rest }: Readonly<Record<string, unknown>>): Record<string, unknown> => rest;
  const { spec = {} } = object;
  if (ownKind(object) === 'Gateway') return { ...object, spec: anywhere(spec) };
  if (ownKind(object) !== 'VpcClass' || !spec.gateway) return object;
  return { ...object, spec: { ...spec, gateway: anywhere({ ...spec.gateway }) } };
}
