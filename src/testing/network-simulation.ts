/** The public assertions. */
import { AssertionError } from 'node:assert';
import { Construct, type IConstruct } from 'constructs';
import { type AppModel, modelOf } from '../checks/app-model.ts';
import { enableChecks } from '../checks/index.ts';
import { checkOptions } from '../checks/options.ts';
import { type End, endOf, type Traffic } from '../checks/routes.ts';
import { type Family, familyName, familyOf, formatAddress, parseAddress } from '../net/address.ts';
import { shown } from '../patterns/mistakes.ts';
import { Port } from '../patterns/port.ts';
import type { Simulation } from '../preview/simulation.ts';
import { type Endpoint, endpointText, type Member, membersOf } from './endpoints.ts';
import { simulateHealthy } from './healthy-cluster.ts';
import { whyOtherSource } from './source-addresses.ts';
import { blocked, verdictOn } from './verdicts.ts';

/** The test methods `assertReaches`, `assertBlocked` and `connection` accept these options as their last argument. */
export interface ConnectionOptions {
  /**
   * Restricts the test to IPv4 or to IPv6. By default, the connection is tested in every IP family that both the client and the
   * server have.
   */
  readonly family?: 'IPv4' | 'IPv6';
}

/** Pass these options to `assertLeavesWith`, which tests the source address of pods' outgoing traffic. */
export interface EgressOptions {
  /**
   * The address of the external host to which the pods connect. Set it if the pods' source address depends on the destination,
   * as with an Egress object that lists `destinations`. Default: an address on the Internet.
   */
  readonly to?: string;
}

/** A `ConnectionResult` says whether a simulated connection is allowed, and why. */
export interface ConnectionResult {
  /** True if every client pod can connect to every server pod. */
  readonly allowed: boolean;
  /**
   * A readable explanation that names the object which allowed or blocked the connection. The wording may change between
   * releases.
   */
  readonly reason: string;
}

/** Public addresses that stand for the Internet. Nothing is ever sent to them. */
const internet: Readonly<Record<Family, string>> = { ipv4: '11.22.33.44', ipv6: '2a00:11:22::33' };

/**
 * `simulate` builds a model of the network that your cdk8s program has defined so far, so that you can test connections
 * without a cluster. Pass your cdk8s `App` or any construct in it. `simulate` also looks for the same mistakes as
 * `enableChecks`, and throws if it finds an error.
 */
export function simulate(scope: IConstruct): NetworkSimulation {
  if (!Construct.isConstruct(scope)) throw new Error(`simulate takes a cdk8s App or chart, but got ${shown(scope)}.`);
  const app = scope.node.root;
  enableChecks(app);
  const errors = app.node
    .findAll()
    .flatMap(({ node }) => node.validate().map((error) => (node.path ? `[${node.path}] ${error}` : error)));
  if (errors.length > 0) throw new Error(errors.join('\n'));
  return new NetworkSimulation(modelOf(app));
}

/**
 * {@link simulate} returns a `NetworkSimulation`, whose methods test which connections your manifests would allow. The
 * simulation assumes that the cluster is healthy. A failed assertion throws the `AssertionError` of Node.js. If only a real
 * cluster could tell whether a connection works, the methods throw an ordinary `Error`. If you pass a plain number as the
 * port, the methods test TCP.
 */
export class NetworkSimulation {
  readonly #model: AppModel;
  readonly #simulation: Simulation;

  /** @internal */
  constructor(model: AppModel) {
    this.#model = model;
    this.#simulation = simulateHealthy(model);
  }

  /** Asserts that every pod of `from` can open a connection to every pod of `to`. */
  assertReaches(from: Endpoint, to: Endpoint, port: Port | number, options: ConnectionOptions = {}): void {
    const { allowed, reason } = this.connection(from, to, port, options);
    if (!allowed)
      fail(`${endpointText(from)} does not reach ${endpointText(to)} on ${portOf(port)}, because ${reason}.`);
  }

  /** Asserts that no pod of `from` can open a connection to any pod of `to`. */
  assertBlocked(from: Endpoint, to: Endpoint, port: Port | number, options: ConnectionOptions = {}): void {
    const open = this.#verdicts(from, to, port, options).find(({ allowed }) => allowed);
    if (open) fail(`${endpointText(from)} reaches ${endpointText(to)} on ${portOf(port)}, because ${open.reason}.`);
  }

  /**
   * Asserts that external hosts see `address` as the source address when any pod of `from` connects to them. This assertion
   * checks only routes and SNAT. Use `assertReaches` to check that policies allow the connection.
   */
  assertLeavesWith(from: Endpoint, address: string, options: EgressOptions = {}): void {
    checkOptions('assertLeavesWith', options, ['to']);
    const expected = canonical(address);
    const destination = canonical(options.to ?? internet[familyOf(expected)!]);
    if (familyOf(destination) !== familyOf(expected))
      throw new Error(`${expected} and ${destination} must be of one family.`);
    for (const pod of membersOf(this.#model, this.#simulation, from)) {
      if (typeof pod === 'string')
        throw new Error('assertLeavesWith takes the tier or workload first, and then the address.');
      const why = whyOtherSource(this.#model, this.#simulation, pod, { expected, destination });
      if (why) fail(`${endpointText(from)} does not leave with ${expected}, because ${why}.`);
    }
  }

  /**
   * Returns whether every pod of `from` can connect to every pod of `to`. Unlike `assertReaches`, this method does not throw if
   * the connection is blocked, so you can check the result with your own test library.
   */
  connection(from: Endpoint, to: Endpoint, port: Port | number, options: ConnectionOptions = {}): ConnectionResult {
    const verdicts = this.#verdicts(from, to, port, options);
    return verdicts.find(({ allowed }) => !allowed) ?? verdicts[0]!;
  }

  /** One verdict for each pair of members and each family that they share. */
  #verdicts(
    from: Endpoint,
    to: Endpoint,
    port: Port | number,
    options: ConnectionOptions,
  ): readonly ConnectionResult[] {
    checkOptions('A question about a connection', options, ['family']);
    const families = (['ipv4', 'ipv6'] as const).filter((each) =>
      [undefined, familyName(each)].includes(options.family),
    );
    if (families.length === 0) throw new Error(`family must be 'IPv4' or 'IPv6', but is ${shown(options.family)}.`);
    const traffic = trafficOf(portOf(port));
    const servers = membersOf(this.#model, this.#simulation, to);
    return membersOf(this.#model, this.#simulation, from).flatMap((client) =>
      servers.flatMap((server) => {
        if (typeof client === 'string' && typeof server === 'string')
          throw new Error(
            "One end must be a tier, a workload or a pod. For a floating address, pass its pod as 'namespace/name'.",
          );
        const verdicts = families.flatMap((family) => {
          const [source, target] = [endIn(client, family), endIn(server, family)];
          return source && target ? verdictOn(this.#simulation, source, target, traffic) : [];
        });
        const ends = [client, server].map((each) => (typeof each === 'string' ? each : `Subnet ${each.subnet}`));
        return verdicts.length > 0
          ? verdicts
          : blocked(`${ends.join(' and ')} do not share ${options.family ?? 'an address family'}`);
      }),
    );
  }
}

function fail(message: string): never {
  throw new AssertionError({ message, operator: 'fail', stackStartFn: fail });
}

function canonical(text: string): string {
  const address = typeof text === 'string' ? parseAddress(text) : undefined;
  if (!address) throw new Error(`${shown(text)} is not an IP address. Write for example '192.0.2.10'.`);
  return formatAddress(address);
}

function endIn(member: Member, family: Family): End | undefined {
  if (typeof member !== 'string') return endOf(member, family);
  return familyOf(member) === family ? { address: member } : undefined;
}

const portOf = (port: Port | number): Port => (port instanceof Port ? port : Port.tcp(port));

function trafficOf(port: Port): Traffic {
  const spec = port._spec;
  if (spec && spec.endPort === undefined && (spec.port !== undefined || spec.protocol === 'ICMP')) return spec;
  throw new Error(`An assertion is about one port, such as Port.tcp(443) or Port.icmp(), but got ${port}.`);
}
