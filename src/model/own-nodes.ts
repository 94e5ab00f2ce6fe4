/** The nodes on which Subnetes runs, and the others. */
import type { Derivation } from '../store/store.ts';
import type { Inputs } from './facts.ts';
import { hasForeignLabels } from './hybrid/foreign-nodes.ts';

/** Whether a node runs no OVN. A derivation of its own, so that other changes of the Node concern no pod. */
export const isForeign: Derivation<Inputs, boolean> = {
  name: 'isForeign',
  compute: (world, node) => hasForeignLabels(world.get('Node', node)?.labels),
};

/** Whether Subnetes has been taken off a node. The label alone may be a mistake, so the NodeNetwork must be gone too. */
export const isHandedOver: Derivation<Inputs, boolean> = {
  name: 'isHandedOver',
  compute: (world, node) => world.derive(isForeign, node) && world.get('NodeNetwork', node) === undefined,
};

/** Whether a node has no Node object. A derivation of its own for the same reason. */
export const isNodeMissing: Derivation<Inputs, boolean> = {
  name: 'isNodeMissing',
  compute: (world, node) => world.get('Node', node) === undefined,
};

/** All Nodes but the foreign ones, sorted. */
export const ownNodes: Derivation<Inputs, readonly string[]> = {
  name: 'ownNodes',
  compute: (world) => world.all('Node').filter((node) => !world.derive(isForeign, node)),
};
