// The API server and OVN's databases for the test files of this folder. A file hands them on to the next one of its mocha process, and what it
// made is deleted: to start them takes longer than many a test.
import { Bed } from '../../bed/bed.ts';
import { systemNamespace } from '../../bed/bed-kubernetes.ts';
import { collections, deleteNamespaces, namespaceNames, pathsIn } from '../../bed/created-objects.ts';

/** A bed that no test file has, and the namespaces that it began with. */
let idle: Bed | undefined;
let namespaces: ReadonlySet<string> | undefined;

// This module is imported while mocha loads a test file, so this is a hook of the whole process.
after(() => idle?.down());

/** An API server in which the product is installed, and databases with ovn-northd. Nothing else runs, and nothing is in them. */
export async function takeBed(): Promise<Bed> {
  const bed = idle ?? (await Bed.up({ nodes: 0, kubernetes: true, audit: true }));
  idle = undefined;
  namespaces ??= new Set(await namespaceNames(bed.kube.api));
  return bed;
}

/** Takes a bed back after all controllers have ended. If it can't be emptied, the next file gets a new one. */
export async function giveBack(bed: Bed): Promise<void> {
  try {
    // A test that failed may have left it suspended.
    bed.kube.relay.signal('SIGCONT');
    await Promise.all([deleteObjects(bed), emptyDatabases(bed)]);
    idle = bed;
  } catch (error) {
    console.log(`      the servers can't be used again: ${String(error)}`);
    await bed.down();
  }
}

async function deleteObjects({ kube: { api } }: Bed): Promise<void> {
  const everywhere = [
    ...collections,
    { path: '/api/v1', resource: 'nodes' },
    { path: '/apis/apps/v1', resource: 'statefulsets' },
  ];
  const found = (await Promise.all(everywhere.map((collection) => pathsIn(api, collection)))).flat();
  const lease = `/apis/coordination.k8s.io/v1/namespaces/${systemNamespace}/leases/controller`;
  await Promise.all(
    [...found.filter((path) => !path.endsWith('/default/services/kubernetes')), lease].map(async (path) => {
      await api.callIfThere('PATCH', path, { metadata: { finalizers: null } });
      await api.callIfThere('DELETE', path, { gracePeriodSeconds: 0 });
    }),
  );
  await deleteNamespaces(
    api,
    (await namespaceNames(api)).filter((name) => !namespaces?.has(name)),
  );
}

async function emptyDatabases({ central }: Bed): Promise<void> {
  await central.kill('ovn-northd');
  await Promise.all([central.wipe('northbound'), central.wipe('southbound')]);
  await Promise.all([central.nbctl('init'), central.sbctl('init')]);
  await central.start('ovn-northd');
}
