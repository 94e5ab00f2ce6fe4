/** Writes the annotations with which a restore without status keeps every address. */

import { changedNote, notedKinds } from '../../../src/allocation/backup-notes.ts';
import { backupAnnotation } from '../../../src/api/group.ts';
import type { IPFacts } from '../../../src/model/addressing/ip-facts.ts';
import type { StageContext } from '../stage.ts';
import { patchAt, Stage } from '../stage.ts';

/** The stage. */
export function backupNotesStage(context: StageContext): Stage {
  const stage = new Stage('notes for backups', context);
  for (const kind of notedKinds)
    stage.add<string | null | undefined>({
      kind,
      // Most IPs are those of pods, and a question about each would cost memory.
      skips: (facts) => kind === 'IP' && (facts as IPFacts).made,
      ask: (world, key) => changedNote(world, kind, key),
      calls: (note) => note !== undefined,
      // Annotations of a Service pass with a write of its status, so the controller needs no right to change its spec.
      act: (key, note) =>
        patchAt(
          context,
          kind,
          key,
          { metadata: { annotations: { [backupAnnotation]: note } } },
          kind === 'Service' ? 'status' : undefined,
        ),
    });
  return stage;
}
