// Many pods in place in seconds: copies of one pod and its IP, as the API server and the controller made them, written straight into etcd.
// The ordinary way takes three writes to the API server for each.
import { randomUUID } from 'node:crypto';
import { ipName } from '../../src/allocation/need.ts';
import { type IP, kinds } from '../../src/api/index.ts';
import type { KubeObject } from '../../src/kube/index.ts';
import { mainInterface } from '../../src/model/pod-ip.ts';
import { parseAddress } from '../../src/net/address.ts';
import { macOf } from '../../src/net/mac.ts';
import { type BenchCluster, eachOf, nodeCount, pods } from './cluster.ts';

/** Pods in one transaction: etcd takes 128 operations. */
const batch = 64;

/** The keys and values of one copy in etcd. */
type Copy = (namespace: string, index: number) => readonly (readonly [key: string, value: string])[];

/** Writes so many pods with their IPs into each namespace. No controller may run, and some IP must have its status. */
export async function copyPods(cluster: BenchCluster, counts: ReadonlyMap<string, number>): Promise<void> {
  const copy = await copier(cluster);
  const base64 = (text: string): string => Buffer.from(text).toString('base64');
  for (const [namespace, count] of counts) {
    const starts = Array.from({ length: Math.ceil(count / batch) }, (_, index) => index * batch);
    await eachOf(starts, 2, async (start) => {
      const entries = Array.from({ length: Math.min(batch, count - start) }, (_, at) => copy(namespace, start + at));
      const success = entries
        .flat()
        .map(([key, value]) => ({ requestPut: { key: base64(key), value: base64(value) } }));
      const body = JSON.stringify({ success });
      const answer = await fetch(`${cluster.server.etcdUrl}/v3/kv/txn`, { method: 'POST', body });
      const text = await answer.text();
      if (!answer.ok) throw new Error(`etcd refused copies of a pod: ${text}`);
    });
    // A list is answered when the API server's cache has caught up.
    for (const type of [pods, kinds.IP]) await cluster.admin.list(type, { namespace, labelSelector: 'none' });
  }
}

async function copier({ admin }: BenchCluster): Promise<Copy> {
  const [ip] = (await admin.list<IP>(kinds.IP, { fieldSelector: 'status.node=n0' })).items;
  const { namespace: oldNamespace, name: oldName, uid: oldUid } = ip?.metadata ?? {};
  const podName = ip?.spec.target?.name;
  const { uid: podUid, ipv4, mac: oldMac } = ip?.status ?? {};
  if (!ip || !oldNamespace || !podName) throw new Error('no pod on node n0 has an IP to copy');
  const pod = await admin.get<KubeObject>(pods, { namespace: oldNamespace, name: podName });
  // The server takes the version from etcd, and reads JSON whatever it would write itself.
  const [podText = '', ipText = ''] = [pod, ip].map((object) =>
    JSON.stringify({ ...object, metadata: { ...object.metadata, resourceVersion: undefined } }),
  );
  const old = [oldName, oldUid, podName, podUid, oldNamespace, ipv4, oldMac, 'n0'].map(String);
  const words = new RegExp(`\\b(?:${old.map((word) => word.replaceAll('.', '\\.')).join('|')})\\b`, 'g');
  return (namespace, index) => {
    const [name, uid] = [`c${index}`, randomUUID()];
    const own = ipName(name, uid, mainInterface, 0);
    const address = `10.${namespace.slice(1)}.${Math.floor(index / 250)}.${(index % 250) + 2}`;
    const fresh = [
      own,
      randomUUID(),
      name,
      uid,
      namespace,
      address,
      macOf(parseAddress(address)!),
      `n${index % nodeCount}`,
    ];
    const renamed = (text: string): string => text.replace(words, (word) => fresh[old.indexOf(word)] ?? word);
    return [
      [`/registry/pods/${namespace}/${name}`, renamed(podText)],
      [`/registry/${kinds.IP.group}/ips/${namespace}/${own}`, renamed(ipText)],
    ];
  };
}
