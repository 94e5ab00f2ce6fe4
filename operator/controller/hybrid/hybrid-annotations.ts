/** Writes the annotations by which the agents of foreign nodes find our nodes, and tells each Node why the hybrid overlay leaves it out. */
import type { HybridOverlayOmission } from '../../../src/api/index.ts';
import { type EventRecorder, KubeError, type KubeObject } from '../../../src/kube/index.ts';
import { sources } from '../../../src/model/sources.ts';
import { annotationChanges } from '../../../src/topology/hybrid/annotations.ts';
import { omissionOf } from '../../../src/topology/hybrid/peers.ts';
import { contestedFields, Stage, type StageContext } from '../stage.ts';

interface Answer {
  readonly uid: string;
  readonly annotations: Readonly<Record<string, string | null>>;
  readonly omission: HybridOverlayOmission | undefined;
}

/** The stage. */
export function hybridAnnotationsStage(context: StageContext, events: EventRecorder): Stage {
  /** The last event of each Node that is left out. */
  const told = new Map<string, string>();
  context.feed.listen({ remove: (kind, name) => kind === 'Node' && told.delete(name) });
  return new Stage('hybrid overlay', context).add<Answer | undefined>({
    kind: 'Node',
    ask(world, name) {
      const uid = world.get('Node', name)?.meta.uid;
      if (uid === undefined) return undefined;
      return { uid, annotations: annotationChanges(world, name), omission: world.derive(omissionOf, name) };
    },
    calls: (answer) =>
      answer !== undefined &&
      (Object.keys(answer.annotations).length > 0 || answer.omission !== undefined || told.size > 0),
    async act(name, answer) {
      const { uid, annotations, omission } = answer!;
      if (!omission) told.delete(name);
      else if (told.get(name) !== omission.message) {
        told.set(name, omission.message);
        const regarding = { apiVersion: 'v1', kind: 'Node', name, uid };
        events.record({
          regarding,
          type: 'Warning',
          reason: omission.reason,
          action: 'Connect',
          note: omission.message,
        });
      }
      if (Object.keys(annotations).length === 0) return false;
      try {
        // Annotations pass with a write of the status, so the controller needs no right to change a Node's spec.
        const patch = { metadata: { uid, annotations } };
        const node = await contestedFields(context).write(`Node/${name}`, uid, patch, () =>
          context.client.patch<KubeObject>(sources.Node.type, { name }, patch, { subresource: 'status' }),
        );
        context.feed.put('Node', node);
      } catch (error) {
        if (!(error instanceof KubeError && error.notFound)) throw error;
      }
      return true;
    },
  });
}
