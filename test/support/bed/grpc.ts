// gRPC servers on unix sockets.
import { Server, ServerCredentials, type UntypedServiceImplementation } from '@grpc/grpc-js';
import type { ServiceDefinition } from '@grpc/proto-loader';

/** Serves a gRPC service on a unix socket until the server is shut down by force. */
export async function serveGrpc(
  socket: string,
  service: ServiceDefinition,
  implementation: UntypedServiceImplementation,
): Promise<Server> {
  const server = new Server();
  server.addService(service, implementation);
  await new Promise<void>((resolve, reject) =>
    server.bindAsync(`unix:${socket}`, ServerCredentials.createInsecure(), (error) =>
      error ? reject(error) : resolve(),
    ),
  );
  return server;
}
