// Many pods in place in seconds: copies of one pod and its IP, as the API server and the controller made them, written straight into etcd.
// The ordinary way takes three writes to the API server for each.
import { randomUUID } from 'node:crypto';
import { ipName } from '../src/allocation/need.ts';
import { type IP, kinds } from '../src/api/index.ts';
import { resourcePath } from '../src/kube/index.ts';
import { mainInterface } from '../src/model/addressing/pod-ip.ts';
import { parseAddress } from '../src/net/address.ts';
import { macOf } from '../src/net/mac.ts';
import type { ApiServer } from '../test/support/bed/api-server.ts';
import { eventually } from '../test/support/packets/traffic.ts';
import { pods } from './cluster.ts';

/** Pods in one transaction: etcd takes 128 operations. */
const batch = 64;

/** Pods after which the API server gets time to catch up. */
const atOnce = 80 * batch;

/** In what a copy differs from the pod that is copied. A Subnet has the name of its namespace. */
export interface Copy {
  readonly namespace: string;
  readonly name: string;
  readonly node: string;
  readonly address: string;
}

/** The two objects of one copy: their keys and values in etcd, and their paths in the API. */
type Entries = (copy: Copy) => readonly { readonly key: string; readonly value: string; readonly path: string }[];

/** Writes copies of a pod of this node, whose IP has its status. No controller may run. */
export async function copyPods(server: ApiServer, node: string, copies: readonly Copy[]): Promise<void> {
  const entries = await copier(server, node);
  for (let first = 0; first < copies.length; first += batch) {
    const part = copies.slice(first, first + batch).flatMap(entries);
    await putIntoEtcd(server, part);
    if ((first + batch) % atOnce !== 0 && first + batch < copies.length) continue;
    // Version 0 asks the cache alone. A list would read all objects from etcd while the cache is behind.
    for (const { path } of part.slice(-2))
      await eventually(
        "the API server's cache has the copies",
        120,
        async () => (await server.request('GET', `${path}?resourceVersion=0`)).status === 200,
      );
  }
}

/** Writes at most 128 objects in one transaction. */
export async function putIntoEtcd(
  server: ApiServer,
  entries: readonly { readonly key: string; readonly value: string }[],
): Promise<void> {
  const base64 = (text: string): string => Buffer.from(text).toString('base64');
  const success = entries.map(({ key, value }) => ({ requestPut: { key: base64(key), value: base64(value) } }));
  const answer = await fetch(`${server.etcdUrl}/v3/kv/txn`, { method: 'POST', body: JSON.stringify({ success }) });
  const text = await answer.text();
  if (!answer.ok) throw new Error(`etcd refused the objects: ${text}`);
}

async function copier(server: ApiServer, node: string): Promise<Entries> {
  const { body } = await server.request('GET', `${resourcePath(kinds.IP)}?fieldSelector=status.node%3D${node}`);
  const [ip] = body.items as readonly IP[];
  const { namespace: oldNamespace, name: oldName, uid: oldUid } = ip?.metadata ?? {};
  const podName = ip?.spec.target?.name;
  const { uid: podUid, ipv4, mac: oldMac } = ip?.status ?? {};
  if (!ip || !oldNamespace || !podName) throw new Error(`no pod on node ${node} has an IP to copy`);
  const pod = await server.request('GET', resourcePath(pods, { namespace: oldNamespace, name: podName }));
  // The server takes the version from etcd, and reads JSON whatever it would write itself.
  const [podText = '', ipText = ''] = [pod.body, ip].map((object) =>
    JSON.stringify({ ...object, metadata: { ...object.metadata, resourceVersion: undefined } }),
  );
  const old = [oldName, oldUid, podName, podUid, oldNamespace, ipv4, oldMac, node].map(String);
  const words = new RegExp(`\\b(?:${old.map((word) => word.replaceAll('.', '\\.')).join('|')})\\b`, 'g');
  return ({ namespace, name, node: to, address }) => {
    const uid = randomUUID();
    const own = ipName(name, uid, mainInterface, 0);
    const fresh = [own, randomUUID(), name, uid, namespace, address, macOf(parseAddress(address)!), to];
    const renamed = (text: string): string => text.replace(words, (word) => fresh[old.indexOf(word)] ?? word);
    return [
      {
        key: `/registry/pods/${namespace}/${name}`,
        value: renamed(podText),
        path: resourcePath(pods, { namespace, name }),
      },
      {
        key: `/registry/${kinds.IP.group}/ips/${namespace}/${own}`,
        value: renamed(ipText),
        path: resourcePath(kinds.IP, { namespace, name: own }),
      },
    ];
  };
}
