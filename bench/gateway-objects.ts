// A Gateway of Vpc a on an External Subnet, for items that give their objects to the line by hand.
import { labels } from '../src/api/index.ts';
import { gatewayExternalPortName } from '../src/model/port-names.ts';
import type { ControllerLine } from '../test/support/laws/controller-line.ts';
import { type AnyObject, object, subnet } from '../test/support/laws/objects.ts';

/** The Gateway `edge` with its address, and what it stands on. */
export function gatewayObjects(): readonly AnyObject[] {
  const physical = { providerNetwork: 'ext' };
  const external = { type: 'External', physical, gateways: ['172.16.0.1'], allowedNamespaces: { from: 'All' } };
  return [
    object({ kind: 'ProviderNetwork', metadata: { name: 'ext' }, spec: { uplinks: [{ interface: 'eth1' }] } }),
    subnet('ext', 'a', ['172.16.0.0/16'], { ...external, vpc: undefined }),
    object({
      kind: 'Gateway',
      metadata: { name: 'edge' },
      spec: { vpc: 'a', external: { subnet: 'ext', addresses: ['172.16.0.2'] } },
    }),
    externalIp('subnetes-system', 'edge', 'Gateway', '172.16.0.2'),
  ];
}

/** Tells a line what the southbound database would: the Gateway works. */
export function activateGateway({ line }: ControllerLine): void {
  line.put('GatewayPort', gatewayExternalPortName('edge'), { chassis: 'n1' });
  line.put('Database', 'southbound', { connected: true, schema: '20.41.0' });
}

/** An address of the External Subnet for something with a name. */
export const externalIp = (inNamespace: string, name: string, kind: string, address: string): AnyObject =>
  object({
    kind: 'IP',
    metadata: {
      name: `${name}-${kind.toLowerCase()}`,
      namespace: inNamespace,
      labels: { [labels.managedBy]: 'controller' },
    },
    spec: {
      subnet: 'ext',
      addresses: [address],
      reclaimPolicy: 'Delete',
      target: { kind, name, uid: `uid-of-${inNamespace === 'subnetes-system' ? '' : `${inNamespace}-`}${name}` },
    },
  });
