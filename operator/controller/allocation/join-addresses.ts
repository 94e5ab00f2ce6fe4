/** Chooses the addresses of each node's ports in the join networks of Vpcs, and writes them into its NodeNetwork. */
import { type NodeNeed, newAttachments } from '../../../src/allocation/need.ts';
import { patchAt, type StageContext } from '../stage.ts';

/** The join addresses of all nodes. */
export class JoinAddresses {
  readonly #context: StageContext;
  /** Addresses that were chosen and are not in the store yet, each as `vpc address`. */
  readonly #reserved = new Set<string>();

  constructor(context: StageContext) {
    this.#context = context;
  }

  /** Writes the attachments that a node needs. */
  async attach(node: string, need: NodeNeed): Promise<void> {
    const { store, line } = this.#context;
    const chosen = newAttachments(store.world, need, this.#reserved);
    const reserved = chosen.flatMap(({ vpc, addresses }) => addresses.map((address) => `${vpc} ${address}`));
    for (const each of reserved) this.#reserved.add(each);
    try {
      const attachments = [...need.kept, ...chosen];
      await patchAt(this.#context, 'NodeNetwork', node, { status: { attachments } }, 'status');
    } finally {
      // The store holds the answer by then, and its index the addresses.
      line.submit(() => {
        for (const each of reserved) this.#reserved.delete(each);
      });
    }
  }
}
