// Loaded by .mocharc.json: a failure copies the logs of the beds that run, before hooks and later tests delete pods and change the databases.
import Mocha from 'mocha';
import { keepLogsOfLiveBeds } from '../bed/bed-ledger.ts';
import { newLogFolder, settleLogFolder } from '../bed/kept-logs.ts';

/** Later failures of a process mostly follow from its first ones, and the copy at a bed's removal covers them. */
const copiedFailures = 2;

let failures = 0;

// Without the runner of "make test", this process has a folder of its own.
if (!process.env.SUBNETES_LOGS) {
  const folder = newLogFolder(process.argv.find((word) => word.endsWith('.test.ts')) ?? 'mocha');
  process.env.SUBNETES_LOGS = folder;
  process.on('exit', () => {
    if (settleLogFolder(folder, failures > 0)) console.log(`logs and databases: ${folder}`);
  });
}

// Root hooks do not run after a failed "before" hook, and mocha lets only reporters listen to its events.
const { emit } = Mocha.Runner.prototype;
Mocha.Runner.prototype.emit = function (this: Mocha.Runner, event: string, ...args: readonly unknown[]) {
  if (event === Mocha.Runner.constants.EVENT_TEST_FAIL && ++failures <= copiedFailures)
    keepLogsOfLiveBeds(`at-failure-${failures}`);
  return Reflect.apply(emit, this, [event, ...args]);
} as typeof emit;
