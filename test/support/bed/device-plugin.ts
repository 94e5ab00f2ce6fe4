// A device plugin for a real kubelet: it offers devices that exist in name only, as plugins of vendors offer theirs.
// Source: kubelet/pkg/apis/deviceplugin/v1beta1/api.proto of Kubernetes.
import { Client, credentials, type Server } from '@grpc/grpc-js';
import { fromJSON, type ServiceDefinition } from '@grpc/proto-loader';
import { serveGrpc } from './grpc.ts';

const method = (requestType: string, responseType: string, responseStream = false) => ({
  requestType,
  responseType,
  responseStream,
  comment: '',
});
const text = (id: number) => ({ type: 'string', id });
const list = (type: string, id: number) => ({ rule: 'repeated', type, id });

const api = fromJSON(
  {
    nested: {
      v1beta1: {
        nested: {
          Registration: { methods: { Register: method('RegisterRequest', 'Empty') } },
          DevicePlugin: {
            methods: {
              GetDevicePluginOptions: method('Empty', 'Empty'),
              ListAndWatch: method('Empty', 'ListAndWatchResponse', true),
              Allocate: method('AllocateRequest', 'AllocateResponse'),
            },
          },
          Empty: { fields: {} },
          RegisterRequest: { fields: { version: text(1), endpoint: text(2), resourceName: text(3) } },
          ListAndWatchResponse: { fields: { devices: list('Device', 1) } },
          Device: { fields: { id: text(1), health: text(2) } },
          AllocateRequest: { fields: { containerRequests: list('Empty', 1) } },
          AllocateResponse: { fields: { containerResponses: list('Empty', 1) } },
        },
      },
    },
  },
  {},
);
const service = (name: string) => api[`v1beta1.${name}`] as ServiceDefinition;

/** Offers devices of a resource to the kubelet with this folder, until the server is shut down by force. */
export async function offerDevices(folder: string, resourceName: string, ids: readonly string[]): Promise<Server> {
  const endpoint = 'subnetes-test.sock';
  const devices = ids.map((id) => ({ id, health: 'Healthy' }));
  type Respond = (error: null, answer: object) => void;
  const plugin = await serveGrpc(`${folder}/device-plugins/${endpoint}`, service('DevicePlugin'), {
    GetDevicePluginOptions: (_call: unknown, respond: Respond) => respond(null, {}),
    ListAndWatch: (call: { write(answer: object): void }) => call.write({ devices }),
    Allocate: ({ request }: { request: { containerRequests: readonly object[] } }, respond: Respond) =>
      respond(null, { containerResponses: request.containerRequests.map(() => ({})) }),
  });
  const kubelet = new Client(`unix:${folder}/device-plugins/kubelet.sock`, credentials.createInsecure());
  const { path, requestSerialize, responseDeserialize } = service('Registration').Register!;
  const request = { version: 'v1beta1', endpoint, resourceName };
  try {
    await new Promise<void>((resolve, reject) => {
      kubelet.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, (error) =>
        error ? reject(error) : resolve(),
      );
    });
  } finally {
    kubelet.close();
  }
  return plugin;
}
