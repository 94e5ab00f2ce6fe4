/** Objects that belong into a namespace and name none. */
import { knownKind, type ManifestObject } from './server/kinds.ts';

/** Kinds with a namespace that only `migrate` reads. */
const foreignKinds: ReadonlySet<string> = new Set([
  ...['CronJob', 'Endpoints', 'NetworkPolicy', 'NetworkSet', 'CiliumNetworkPolicy', 'MultiNetworkPolicy'],
  ...['NetworkAttachmentDefinition', 'UserDefinedNetwork', 'EgressFirewall', 'EgressQoS', 'VpcEgressGateway'],
]);

export const lacksNamespace = (object: ManifestObject): boolean =>
  !object.metadata.namespace && (knownKind(object)?.namespaced ?? foreignKinds.has(object.kind));

/** The object in that namespace, if it lacks one. */
export const withNamespace = (object: ManifestObject, namespace: string): ManifestObject =>
  lacksNamespace(object) ? { ...object, metadata: { ...object.metadata, namespace } } : object;
