// What the first format stored opens in this version: no row is rewritten without need, no address changes, nothing is refused.
import assert from 'node:assert/strict';
import { copyFile, readFile } from 'node:fs/promises';
import { parseAllDocuments } from 'yaml';
import { type Condition, type KindName, kinds, violations, withDefaults } from '../../../src/api/index.ts';
import { OvsdbBed } from '../../support/bed/ovsdb-server.ts';
import { ControllerLine, idOf } from '../../support/laws/controller-line.ts';
import { type AnyObject, node, object, type Sketch } from '../../support/laws/objects.ts';

const stored = new URL('format-1/', import.meta.url);

// Not among the stored objects: the Nodes of that cluster, and the ClusterNetworkPolicy of the tenth example.
const nodes = [1, 2, 3].map((number) => {
  const { status, ...rest } = node(`n${number}`, `172.30.0.1${number}`);
  const addresses = [`172.30.0.1${number}`, `fd30::1${number}`].map((address) => ({ type: 'InternalIP', address }));
  return { ...rest, status: { ...status, addresses } };
});
const example = await readFile(
  new URL('../../../examples/10-cluster-network-policy/main.yaml', import.meta.url),
  'utf8',
);
const policies = parseAllDocuments(example)
  .map((document) => document.toJS() as Sketch)
  .filter(({ kind }) => kind === 'ClusterNetworkPolicy')
  .map(object);

const installation = '106b56b9-4c02-4ec9-afce-39a23c192233';

/** What may change in rows of the first format, and why. */
const changes = {
  'ACL.match': 'ClusterNetworkPolicies also apply to a pod that reaches itself by its own Service',
  'ACL.priority': 'they have places among the tiers',
  'ACL.tier': 'the same',
  'Address_Set.addresses': 'a private Subnet admits a pod that reaches itself by its own Service',
  'Logical_Router_Policy.match': 'what leaves by a node is known by the node that it is on, and not by its address',
  'Logical_Router_Policy.priority': 'places for Egresses and floating addresses were added below these',
  'Logical_Router_Port.options': 'a Gateway tells senders of packets that are too large for its Vpc',
  'Logical_Switch.external_ids': 'a switch is in the group of those of its Vpc',
  'Logical_Switch_Port.external_ids': 'a pod is in no group of its node, and one with limits is in that of its slot',
  'Port_Group deleted': 'the groups of the pods of each node, and that of ports whose pod is gone',
};

describe('objects and rows of the first format', function () {
  this.timeout(60_000);
  let bed: OvsdbBed;
  let life: ControllerLine;
  let objects: readonly AnyObject[];

  before(async () => {
    const text = await readFile(new URL('objects.yaml', stored), 'utf8');
    objects = parseAllDocuments(text).map((document) => document.toJS() as AnyObject);
    bed = await OvsdbBed.create();
    const server = await bed.standalone({ file: bed.root.schema('ovn-nb') });
    await server.kill();
    await copyFile(new URL('ovn-nb.db', stored), server.databaseFile);
    await server.start();
    life = new ControllerLine({ endpoint: server.endpoint, epoch: 1000, installation });
    life.put(...nodes, ...policies, ...objects);
    await life.start();
  });

  after(async () => {
    await life?.stop();
    await bed?.remove();
  });

  it('keep every row, and change in it only what a later version had to', () => {
    assert.deepEqual(life.failures, []);
    const changed = life.sent.flatMap((operation): readonly string[] => {
      if (operation.op === 'update') return Object.keys(operation.row).map((column) => `${operation.table}.${column}`);
      return operation.op === 'delete' ? [`${operation.table} deleted`] : [];
    });
    assert.deepEqual([...new Set(changed)].sort(), Object.keys(changes));
  });

  it('break no rule of the CustomResourceDefinitions', () => {
    for (const each of objects.filter(({ kind }) => kind in kinds)) {
      const kind = each.kind as KindName;
      // The API server adds the defaults of new fields when it reads an object.
      const read = { ...each, spec: withDefaults(kind, each.spec) };
      assert.deepEqual(violations(kind, read), [], `${kind} ${each.metadata.name}`);
    }
  });

  it('stay accepted, with the same addresses', async () => {
    const accepted = ({ status }: AnyObject) =>
      (status?.conditions as Condition[] | undefined)?.find(({ type }) => type === 'Accepted')?.status;
    const addresses = ({ kind, status }: AnyObject) =>
      kind === 'Subnet' ? undefined : [status?.ipv4, status?.ipv6, status?.mac, status?.addresses];
    await life.reported();
    for (const before of objects) {
      const after = life.find(idOf(before));
      assert.equal(after && accepted(after), accepted(before), idOf(before));
      assert.deepEqual(after && addresses(after), addresses(before), idOf(before));
    }
  });
});
