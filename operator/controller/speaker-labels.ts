/** Labels the nodes on which the BGP speaker's DaemonSet is to have a pod. Without a BGPPeer there is none, and no node pulls its image. */
import { speakerLabel } from '../../src/api/group.ts';
import { KubeError } from '../../src/kube/index.ts';
import { labelOf } from '../../src/model/selector.ts';
import { sources } from '../../src/model/sources.ts';
import { needsSpeaker } from '../../src/topology/bgp/peers.ts';
import { Stage, type StageContext } from './stage.ts';

/** The stage. */
export const speakerLabels = (context: StageContext): Stage =>
  new Stage('speakers', context).add<{ readonly value: 'true' | null } | undefined>({
    kind: 'Node',
    ask(world, name) {
      const node = world.get('Node', name);
      const value = world.derive(needsSpeaker, name) ? 'true' : null;
      return node && (labelOf(node.labels, speakerLabel) ?? null) !== value ? { value } : undefined;
    },
    calls: (answer) => answer !== undefined,
    // Labels pass with a write of the status, so the controller needs no right to change a Node's spec.
    async act(name, answer) {
      const patch = { metadata: { labels: { [speakerLabel]: answer?.value } } };
      await context.client
        .patch(sources.Node.type, { name }, patch, { subresource: 'status' })
        .catch((error: unknown) => {
          if (!(error instanceof KubeError && error.notFound)) throw error;
        });
    },
  });
