/** The keeper of the bundled databases: writes their plans, labels the nodes that run `ovn-central`, and tells clients where the members are. */

import type { Log } from '../../../src/log.ts';
import { equal } from '../../../src/store/equal.ts';
import { decide, firstPlans } from './decide.ts';
import { addressOf, endpoint, listeners } from './listeners.ts';
import { marksFor, type NodeMarks } from './node-marks.ts';
import { type NodeObject, type NodeView, viewsOf, type Wishes } from './nodes.ts';
import { type Both, both, type Database, databaseLabel, databases, membersOf, type Plan, type Plans } from './plan.ts';
import { type DatabaseRecord, type RecordObject, readRecord, reportKey, type Summary } from './record.ts';
import { summaryOf } from './summary.ts';
import { Timekeeper } from './timekeeper.ts';

/** What the keeper reads of the NetworkConfig. */
export interface Network {
  readonly endpoints: Both<readonly string[]>;
  /** Whether a controller has ever used the databases. */
  readonly isUsed: boolean;
}

/** The keeper's copy of Kubernetes. */
export interface KeeperView {
  readonly nodes: readonly NodeObject[];
  readonly record: RecordObject | undefined;
  readonly network: Network | undefined;
}

/** What the keeper asks of Kubernetes. */
export interface KeeperApi {
  /** `undefined` while the API server does not answer. */
  view(): KeeperView | undefined;
  /** The nodes that have a pod of `ovn-central`. */
  occupiedNodes(): Promise<readonly string[]>;
  /** Changes entries of the record, if it is still as it was seen. @returns false if it is not */
  write(seen: RecordObject | undefined, data: Readonly<Record<string, string | null>>): Promise<boolean>;
  mark(node: string, marks: NodeMarks): Promise<void>;
  publish(endpoints: Both<readonly string[]>): Promise<void>;
}

/** Each write of a plan names the record's version, so two keepers at once do no harm. */
export class Keeper {
  readonly #api: KeeperApi;
  readonly #wishes: Wishes;
  readonly #log: Log;
  readonly #timekeepers = both(() => new Timekeeper());

  constructor(api: KeeperApi, wishes: Wishes, log: Log) {
    this.#api = api;
    this.#wishes = wishes;
    this.#log = log;
  }

  /** Looks and decides once. @throws what the API server refuses */
  async step(): Promise<void> {
    const view = this.#api.view();
    if (view === undefined) return;
    const record = readRecord(view.record);
    const nodes = viewsOf(view.nodes, this.#wishes);
    const now = performance.now();
    const { northbound, southbound } = both((each) => this.#timekeepers[each].listen(record.reports[each], now));
    const { plans } = record;
    if (plans === undefined) return this.#begin(view, nodes);
    await this.#carryOut(plans, view);
    if (!northbound || !southbound) return;
    const heard = { northbound, southbound };
    const situations = both((database) => {
      const sight = {
        nodes,
        reports: record.reports[database],
        heard: heard[database],
        hasNetwork: view.network?.isUsed ?? false,
      };
      return this.#timekeepers[database].situation(plans[database], sight, now);
    });
    const next = decide(plans, this.#wishes, situations, Date.now());
    const summaries = both((database) => summaryOf(database, next[database], situations[database]));
    const wanted = {
      plans: JSON.stringify(next),
      summaries: JSON.stringify(summaries),
      ...obsolete(record, next, heard),
    };
    const changes = Object.entries(wanted).filter(([key, text]) => view.record?.data?.[key] !== text);
    if (changes.length > 0 && (await this.#api.write(view.record, Object.fromEntries(changes))))
      this.#tell(record.summaries, summaries);
  }

  async #begin({ record, network, nodes: objects }: KeeperView, nodes: ReadonlyMap<string, NodeView>): Promise<void> {
    const occupied = new Set([
      ...(await this.#api.occupiedNodes()),
      ...objects.filter(hasLabel).map(({ metadata }) => metadata.name),
    ]);
    const known = new Set(databases.flatMap((database) => network?.endpoints[database] ?? []).map(addressOf));
    const suspects = [...nodes.values()].filter(
      // Before the first use nothing can be lost, so a node that is down does not hold up an installation.
      ({ name, address = '', isNamed, isDown }) =>
        (isNamed || occupied.has(name) || known.has(address)) && (network?.isUsed || !isDown),
    );
    if (await this.#api.write(record, { plans: JSON.stringify(firstPlans(suspects, Date.now())) }))
      this.#log.info('there is no plan; looking for databases that exist', { nodes: suspects.map(({ name }) => name) });
  }

  /** Brings labels and endpoints into line with the stored plans. */
  async #carryOut(plans: Plans, { nodes, network }: KeeperView): Promise<void> {
    const seated = new Set(databases.flatMap((database) => plans[database].seats.map(({ node }) => node)));
    for (const node of nodes) {
      const { name } = node.metadata;
      const marks = marksFor(node.metadata, seated.has(name));
      if (marks) await this.#api.mark(name, marks);
    }
    if (network === undefined) return;
    const wanted = both((database) => endpointsOf(database, plans[database], network.endpoints[database]));
    const differs = databases.some(
      (database) => !equal(wanted[database].toSorted(), network.endpoints[database].toSorted()),
    );
    if (!differs || databases.some((database) => wanted[database].length === 0)) return;
    await this.#api.publish(wanted);
    this.#log.info('told the clients where the databases are', wanted);
  }

  #tell(before: Both<Summary> | undefined, after: Both<Summary>): void {
    for (const database of databases)
      if (JSON.stringify(before?.[database]) !== JSON.stringify(after[database]))
        this.#log.info('the state of a database has changed', { database, ...after[database] });
  }
}

const hasLabel = ({ metadata }: NodeObject): boolean => metadata.labels?.[databaseLabel] !== undefined;

/** `spec.database` of the NetworkConfig takes no more. */
const mostEndpoints = 5;

/** Where clients should look. Nodes learn of a rebuilt database only when it is filled, which makes them all connect at once. */
function endpointsOf(database: Database, plan: Plan, present: readonly string[]): readonly string[] {
  const isHidden = plan.phase !== 'Serving' || (database === 'southbound' && plan.isFilling === true);
  const members = isHidden && present.length > 0 ? [] : plan.phase === 'Adopting' ? plan.seats : membersOf(plan);
  const endpoints = members.flatMap(({ address }) =>
    address ? endpoint(address, listeners[database].publicPort) : [],
  );
  return endpoints.length > 0 ? endpoints.slice(0, mostEndpoints) : present;
}

/** Deletes the reports of members that have no seat and have ended. */
function obsolete({ reports }: DatabaseRecord, plans: Plans, heard: Both<ReadonlySet<string>>): Record<string, null> {
  const keys = databases.flatMap((database) =>
    [...reports[database].keys()]
      .filter((node) => !heard[database].has(node) && !plans[database].seats.some((seat) => seat.node === node))
      .map((node) => reportKey(database, node)),
  );
  return Object.fromEntries(keys.map((key) => [key, null]));
}
