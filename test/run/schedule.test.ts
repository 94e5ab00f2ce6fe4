// Which mocha processes "make test" starts.
import assert from 'node:assert/strict';
import { isLong, type Schedule, type ScheduleOptions, schedule } from './schedule.ts';

const chosen = '25.03';
const others = ['23.03', '26.03'] as const;
const file = (path: string, text = '') => ({ path: `test/${path}.test.ts`, text });
const everywhere = "it('works [every OVN]', …)";

/** Jobs as "files on version", in their order. */
const shown = (jobs: Schedule['pool']): readonly string[] =>
  jobs.map(
    ({ files, ovn, only }) => `${files.join('+').replace(/test\/|\.test\.ts/g, '')} ${ovn}${only ? ' part' : ''}`,
  );

const plan = (files: Parameters<typeof schedule>[0], seconds: ScheduleOptions['seconds'] = {}) => {
  const { pool, alone } = schedule(files, { chosen, others, seconds });
  return { pool: shown(pool), alone: shown(alone) };
};

describe('the schedule of test files', () => {
  it('starts the longest file first, by recorded seconds', () => {
    const seconds = { 'test/e2e/a.test.ts': 5, 'test/e2e/b.test.ts': 50, 'test/e2e/c.test.ts': 20 };
    const { pool } = plan([file('e2e/a'), file('e2e/b'), file('e2e/c')], seconds);
    assert.deepEqual(pool, ['e2e/b 25.03', 'e2e/c 25.03', 'e2e/a 25.03']);
  });

  it('repeats on the other OVN versions only the end-to-end tests that ask for it', () => {
    const seconds = { 'test/e2e/a.test.ts': 90, 'test/e2e/a.test.ts [every OVN]': 10 };
    const { pool } = plan([file('e2e/a', everywhere), file('e2e/b'), file('unit', everywhere)], seconds);
    assert.deepEqual(pool, ['e2e/a 25.03', 'e2e/b 25.03', 'e2e/a 23.03 part', 'e2e/a 26.03 part', 'unit 25.03']);
  });

  it("gives the kernel's tests one guest at the end, or every file a guest, and never one to a file with servers", () => {
    const files = [file('e2e/a'), file('kernel/b'), file('kernel/c'), file('kernel/d', '// Needs servers: two.')];
    const places = (guests: ScheduleOptions['guests']) => {
      const { pool, alone } = schedule(files, { chosen, others, seconds: {}, guests });
      return [pool, alone].map((jobs) => jobs.map((job) => `${shown([job])}${job.guest ? ' guest' : ''}`));
    };
    assert.deepEqual(places(undefined), [['e2e/a 25.03', 'kernel/b 25.03', 'kernel/c 25.03'], ['kernel/d 25.03']]);
    assert.deepEqual(places('kernel files'), [['e2e/a 25.03'], ['kernel/b+kernel/c 25.03 guest', 'kernel/d 25.03']]);
    assert.deepEqual(places('all'), [
      ['e2e/a 25.03 guest', 'kernel/b 25.03 guest', 'kernel/c 25.03 guest'],
      ['kernel/d 25.03'],
    ]);
  });

  it("counts a marked file as long, and the kernel's tests only if they need a guest", () => {
    const files = [
      file('e2e/a'),
      file('e2e/b', '// A burst.\n// Only in make test-all: it is long.'),
      file('kernel/c'),
    ];
    const long = (guests: ScheduleOptions['guests']) => files.map((each) => isLong(each, guests));
    assert.deepEqual(long(undefined), [false, true, false]);
    assert.deepEqual(long('kernel files'), [false, true, true]);
  });

  it('repeats more of them for the full matrix', () => {
    const files = [file('e2e/a', everywhere), file('e2e/b', "it('works [every OVN, test-all]', …)")];
    const others = ['26.03'] as const;
    const versions = (full: boolean) => shown(schedule(files, { chosen, others, seconds: {}, full }).pool);
    assert.deepEqual(versions(false), ['e2e/a 25.03', 'e2e/b 25.03', 'e2e/a 26.03 part']);
    assert.deepEqual(versions(true), ['e2e/a 25.03', 'e2e/b 25.03', 'e2e/a 26.03 part', 'e2e/b 26.03 part']);
  });

  it('keeps files that measure for the end, and repeats them beside others', () => {
    const { pool, alone } = plan([file('e2e/a', `// Runs alone: it measures rates.\n${everywhere}`), file('e2e/b')]);
    assert.deepEqual(pool, ['e2e/b 25.03', 'e2e/a 23.03 part', 'e2e/a 26.03 part']);
    assert.deepEqual(alone, ['e2e/a 25.03']);
  });

  it('joins the files that share a cluster, for each OVN version', () => {
    const sharing = "import { borrowCluster } from '../bed/shared-cluster.ts';";
    const { pool } = plan([file('e2e/a', `${sharing}${everywhere}`), file('e2e/b', sharing), file('e2e/c')]);
    assert.deepEqual(pool, ['e2e/a+e2e/b 25.03', 'e2e/c 25.03', 'e2e/a 23.03 part', 'e2e/a 26.03 part']);
  });

  it('joins the unit files that share a server, wherever they are', () => {
    const sharing = (path: string) => `import {\n  apiServer,\n  create,\n} from '${path}';`;
    const files = [
      file('api/a', sharing('./server.ts')),
      file('other/b', sharing('../api/server.ts')),
      file('kube/c', sharing('./server.ts')),
      file('kube/d', "import { configMap } from './server.ts';"),
    ];
    const seconds = Object.fromEntries(files.map(({ path }) => [path, 180]));
    const { pool } = plan(files, seconds);
    assert.deepEqual(pool, ['api/a+other/b 25.03', 'kube/c 25.03', 'kube/d 25.03']);
  });

  it('puts short unit files together, and loses none', () => {
    const names = Array.from({ length: 30 }, (_, index) => `unit/${index}`);
    const seconds = Object.fromEntries(names.map((name, index) => [`test/${name}.test.ts`, 2 * index]));
    const { pool } = schedule(
      names.map((name) => file(name)),
      { chosen, others, seconds },
    );
    assert.equal(pool.length, 5);
    assert.deepEqual(pool.flatMap(({ files }) => files).sort(), names.map((name) => `test/${name}.test.ts`).sort());
    assert.ok(pool.every(({ seconds }) => seconds > 140 && seconds < 220));
  });
});
