/** Removes the mark of a rebuilt northbound database once the line has written its rows. */
import type { Log } from '../../../src/log.ts';
import { isUnfilled, unfilledKey } from '../../../src/northbound/unfilled.ts';
import type { Operation, OvsdbClient } from '../../../src/ovsdb/index.ts';

/** Milliseconds after the first complete pass. Rows that wait for other rows follow in the next passes. */
const settleMs = 2_000;

export interface FillingOptions {
  readonly database: OvsdbClient;
  /** Makes sure that the database holds this leader's epoch, and returns the operations that check it. */
  readonly fence: () => Promise<readonly Operation[]>;
  /** Starts another pass. */
  readonly wake: () => void;
  readonly log: Log;
}

/** @returns the function to call at the end of each pass */
export function fillingReporter({ database, fence, wake, log }: FillingOptions): () => void {
  let timer: NodeJS.Timeout | undefined;
  /** The next connection may be to yet another database. */
  let connections = 0;
  database.on('disconnected', () => connections++);
  const isMarked = (): boolean => [...database.replica.table('NB_Global').rows()].some(isUnfilled);
  const removeMark = async (connection: number): Promise<void> => {
    const operations = await fence();
    if (connection !== connections) return;
    const mutations = [['external_ids', 'delete', new Set([unfilledKey])]] as const;
    await database.transact([...operations, { op: 'mutate', table: 'NB_Global', where: [], mutations }]);
    log.info('filled the rebuilt northbound database');
  };
  return () => {
    if (timer || !database.connected || !isMarked()) return;
    const connection = connections;
    timer = setTimeout(async () => {
      await removeMark(connection).catch((error: unknown) =>
        log.warn('the rebuilt northbound database keeps its mark for now', { error }),
      );
      timer = undefined;
      wake();
    }, settleMs).unref();
  };
}
