// Stands in for the kubelet's pod-resources API: a gRPC server on a unix socket that says which devices pods have.
import type { Server } from '@grpc/grpc-js';
import { fromJSON, type ServiceDefinition } from '@grpc/proto-loader';
import { type ListPodResourcesResponse, podResourcesApi } from '../../../operator/agent/pods/pod-resources-client.ts';
import { serveGrpc } from './grpc.ts';

/** A device that a pod has. */
export interface GivenDevice {
  readonly namespace: string;
  readonly pod: string;
  readonly resource: string;
  readonly id: string;
}

/** The service of the API. */
export const podResourcesService = fromJSON(podResourcesApi, {})['v1.PodResourcesLister'] as ServiceDefinition;

/** Serves the API. `devices` is asked for each call; each device is in a container of its own. */
export function servePodResources(socket: string, devices: () => readonly GivenDevice[]): Promise<Server> {
  const answer = (): ListPodResourcesResponse => ({
    podResources: devices().map(({ namespace, pod, resource, id }) => ({
      name: pod,
      namespace,
      containers: [{ devices: [{ resourceName: resource, deviceIds: [id] }] }],
    })),
  });
  return serveGrpc(socket, podResourcesService, {
    List: (_call: unknown, respond: (error: null, answer: ListPodResourcesResponse) => void) => respond(null, answer()),
  });
}
