// Loaded into a program under measurement before the program itself: answers what a process can only say of itself, at a unix socket.
// GET /: memory after a garbage collection, and processor time. With BENCH_PROFILE in the environment GET /profile/stop answers the CPU profile
// since the start. With BENCH_HEAP
// in the environment GET /heap says which functions made what is alive, by samples of all that was ever made.
import { createServer } from 'node:http';
import { type HeapProfiler, type Profiler, Session } from 'node:inspector/promises';
import { setImmediate as nextTurn } from 'node:timers/promises';

/** What a process says of itself. Bytes, seconds. */
export interface Vitals {
  /** Live objects on the heap and in buffers. */
  readonly live: number;
  readonly rss: number;
  readonly cpu: number;
}

/** Mean bytes between two samples of the heap. */
const sampleBytes = 4096;

const path = process.env.BENCH_PROBE;
if (path !== undefined) {
  const session = new Session();
  const startProfile = async () => {
    session.connect();
    await session.post('Profiler.enable');
    await session.post('Profiler.start');
  };
  if (process.env.BENCH_PROFILE !== undefined) await startProfile();
  const heap = new Session();
  if (process.env.BENCH_HEAP !== undefined) {
    heap.connect();
    await heap.post('HeapProfiler.startSampling', { samplingInterval: sampleBytes });
  }
  createServer(async ({ url }, response) => {
    if (url === '/profile/stop') {
      const { profile } = await session.post('Profiler.stop');
      session.disconnect();
      response.end(JSON.stringify(profile satisfies Profiler.Profile));
      return;
    }
    if (url === '/heap') {
      // Twice here, too: a sample goes when its object's weak reference is told, in a turn after the collection.
      for (let times = 0; times < 2; times++) {
        await heap.post('HeapProfiler.collectGarbage');
        await nextTurn();
      }
      const { profile } = await heap.post('HeapProfiler.getSamplingProfile');
      response.end(JSON.stringify(profile satisfies HeapProfiler.SamplingHeapProfile));
      return;
    }
    const { user, system } = process.cpuUsage();
    // Twice: what the first collection lets go of (finalizers, weak references) the second one frees.
    const { gc } = globalThis as { gc?: () => void };
    gc?.();
    gc?.();
    const { heapUsed, external, rss } = process.memoryUsage();
    const vitals: Vitals = { live: heapUsed + external, rss, cpu: (user + system) / 1e6 };
    response.end(JSON.stringify(vitals));
  })
    .listen(path)
    .unref();
}
