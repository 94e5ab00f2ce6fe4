/**
 * Reports changes of the node's links, addresses, routes and neighbours: `ip monitor` as a child process prints one line per change, which
 * begins with `[LINK]`, `[ADDR]`, `[ROUTE]` or `[NEIGH]`. The agent's event source for healing ovn0; it interprets nothing, the
 * listener reads what it needs.
 */
import { NetlinkMonitor, type NetlinkMonitorOptions } from './netlink-monitor.ts';

/** How a {@link LinkMonitor} is set up. */
export type LinkMonitorOptions = Pick<NetlinkMonitorOptions, 'onChange' | 'log' | 'backOffMs'>;

/** Whether a line is about a neighbour. On busy links there are many such lines, and few listeners need them. */
export const isAboutNeighbour = (line: string): boolean => line.startsWith('[NEIGH]');

/** Whether a line says that a route was added or replaced. */
export const isNewRoute = (line: string): boolean => line.startsWith('[ROUTE]') && !line.startsWith('[ROUTE]Deleted');

/** Watches the network namespace that the process is in. */
export class LinkMonitor extends NetlinkMonitor {
  constructor(options: LinkMonitorOptions) {
    const command = ['ip', '-o', 'monitor', 'label', 'link', 'address', 'route', 'neigh'] as const;
    super({ ...options, command: [...command], subject: 'links', protocol: 0 });
  }
}
