/**
 * Pods that run although their IP object is missing: a user removed its finalizer, or etcd was restored to a moment between the two
 * writes. The pod keeps the addresses of its interface, so the IP must be created with the same. They can be read from
 * the pod's port in OVN_Northbound, and the pod's status.
 */

import { podNeed } from '../../../src/allocation/need.ts';
import { apiVersion, type IPAttachment, labels } from '../../../src/api/index.ts';
import type { KubeObject } from '../../../src/kube/index.ts';
import { ipOfPod, mainInterface } from '../../../src/model/addressing/pod-ip.ts';
import type { Inputs, IPFacts } from '../../../src/model/facts.ts';
import { portName } from '../../../src/model/port-names.ts';
import { hasFeature } from '../../../src/model/role.ts';
import { sources } from '../../../src/model/sources.ts';
import { formatAddress, parseAddress } from '../../../src/net/address.ts';
import { contains } from '../../../src/net/cidr.ts';
import type { OvsdbClient } from '../../../src/ovsdb/index.ts';
import { readStamp } from '../../../src/reconcile/ownership.ts';
import { getOrCreate } from '../../../src/store/get-or-create.ts';
import type { Store } from '../../../src/store/store.ts';
import type { SubnetNetwork } from '../../../src/topology/subnets/subnets.ts';

/** The IPs of running pods that only OVN_Northbound still knows. Must be read before the controller deletes rows without an object. */
export function ipsOfOrphanedPorts(store: Store<Inputs>, database: OvsdbClient, installation: string): IPFacts[] {
  const ports = database.replica.table('Logical_Switch_Port');
  const switches = database.replica.table('Logical_Switch');
  const orphans = new Map<string, LostIP[]>();
  for (const { options, external_ids, addresses } of ports.rows()) {
    const stamp = readStamp(external_ids, installation);
    if (!stamp?.parent || !stamp.owner.startsWith('IP/') || store.raw('IP', stamp.owner.slice(3))) continue;
    const subnet = readStamp(switches.get(stamp.parent)?.external_ids, installation)?.owner;
    const uid = options instanceof Map ? options.get('iface-id-ver') : undefined;
    const [first] = addresses instanceof Set ? addresses : [];
    if (!subnet?.startsWith('Subnet/') || typeof uid !== 'string' || typeof first !== 'string') continue;
    const [mac = '', ...texts] = first.split(' ');
    const name = stamp.owner.slice(stamp.owner.lastIndexOf('/') + 1);
    const networkInterface = external_ids instanceof Map ? external_ids.get('interface') : undefined;
    const found = getOrCreate(orphans, uid, () => []);
    found.push({
      name,
      subnet: subnet.slice('Subnet/'.length),
      mac,
      addresses: texts,
      ...(typeof networkInterface === 'string' ? { interface: networkInterface } : {}),
    });
  }
  if (orphans.size === 0) return [];
  return [...store.keys('Pod')].flatMap((key) => {
    const pod = store.world.get('Pod', key);
    const found = pod && orphans.get(pod.meta.uid);
    if (!found) return [];
    if (podNeed(store.world, key).kind === 'create') return ipsOf(pod, found);
    if (pod.terminal || hasFeature(store.world, 'mainInterface')) return [];
    // A pod keeps an interface that no NetworkAttachment gives it any more. Without an IP of eth0, only the port records that.
    const isInUse = (lost: LostIP): boolean =>
      store.world.get('Port', portName(pod.meta.namespace, lost.name))?.up === true &&
      ipOfPod(store.world, pod.meta, lost.interface) === undefined;
    return ipsOf(pod, found.filter(isInUse));
  });
}

/** What is known of an IP that is missing. */
interface LostIP {
  readonly name: string;
  readonly subnet: string;
  readonly mac?: string;
  readonly addresses: readonly string[];
  /** Absent: eth0. */
  readonly interface?: string;
}

/** The missing IPs of one pod. That of eth0 lists the other interfaces. */
function ipsOf(pod: Inputs['Pod'], all: readonly LostIP[]): readonly IPFacts[] {
  const interfaces = all.flatMap((each) => each.interface ?? []);
  return all.map((each) =>
    ipOf(pod, each, each.interface === undefined && interfaces.length > 0 ? { interfaces } : undefined),
  );
}

/** The IP of a pod by the addresses in its status, if they are all of one of these Subnets. */
export function ipOfStatus(
  pod: Inputs['Pod'],
  { status }: KubeObject & { readonly status?: { readonly podIPs?: readonly { readonly ip: string }[] } },
  name: string,
  subnets: readonly SubnetNetwork[],
): IPFacts | undefined {
  const addresses = (status?.podIPs ?? []).flatMap(({ ip }) => parseAddress(ip) ?? []);
  const subnet = subnets.find(({ families }) =>
    addresses.every((address) => families.some(({ cidr }) => contains(cidr, address))),
  );
  if (addresses.length === 0 || !subnet) return undefined;
  return ipOf(pod, { name, subnet: subnet.name, addresses: addresses.map(formatAddress) });
}

/** An IP as the controller creates it. */
function ipOf(
  { meta, node }: Inputs['Pod'],
  { name, interface: networkInterface = mainInterface, ...rest }: LostIP,
  attachment?: IPAttachment,
): IPFacts {
  const { namespace, uid, name: pod } = meta;
  return sources.IP.facts({
    apiVersion,
    kind: 'IP',
    metadata: { name, namespace, uid: '', labels: { [labels.managedBy]: 'controller' } },
    spec: {
      ...rest,
      interface: networkInterface,
      node,
      target: { kind: 'Pod', name: pod, uid },
      reclaimPolicy: 'Delete',
      ...(attachment ? { attachment } : {}),
    },
  } as never);
}
