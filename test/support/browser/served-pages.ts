// A browser for a suite, and servers of the topology page that end with it.
import { serveTopology, type TopologySource } from '../../../operator/cli/topology/server.ts';
import { Browser, type Page } from './browser.ts';

/** Adds its hooks to the calling suite. Returns a function that serves a source and opens its page. */
export function servedPages(): (
  source: TopologySource,
  hash?: string,
  width?: number,
  height?: number,
) => Promise<Page> {
  let browser: Browser;
  const stopping = new AbortController();
  const servers: Promise<void>[] = [];

  before(async () => {
    browser = await Browser.start();
  });
  after(async () => {
    await browser?.stop();
    stopping.abort();
    await Promise.all(servers);
  });

  return async (source, hash = '', width, height) => {
    const url = await new Promise<string>((resolve, reject) => {
      const done = serveTopology(source, 0, resolve, stopping.signal);
      done.catch(reject);
      servers.push(done);
    });
    return browser.open(`${url}${hash}`, width, height);
  };
}
