/** What the network of an admin and the network of a VpcClaim have in common. */
import { Chart } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { enableChecks } from '../checks/index.ts';
import { checkOptions } from '../checks/options.ts';
import { validateOnce } from '../constructs/synthesis.ts';
import { at, checkNoMore, refuse, shown } from './mistakes.ts';
import { checkedName } from './names.ts';
import { serveNamespace } from './namespaces.ts';
import { apiObjectOf } from './pod-selection.ts';
import { TierSelectors } from './tier-selectors.ts';

/** The options that every network has. */
export interface NetworkBaseProps {
  /** The name of the Vpc or VpcClaim, with which the names of the tiers' objects begin. Default: the construct's id. */
  readonly name?: string;
  /** The namespace of the pods: a name, or a Namespace construct such as that of cdk8s-plus. Default: the chart's namespace, else the network's name. */
  readonly namespace?: string | IConstruct;
}

/** The common part of {@link Network} and {@link ClaimedNetwork}. Do not extend this class directly. */
export abstract class NetworkBase extends Construct {
  /** The name of the Vpc or VpcClaim. */
  readonly name: string;
  /** The name of the namespace whose pods the network serves. */
  readonly namespaceName: string;
  /** The tiers, in the order in which they were added. */
  abstract readonly tiers: readonly IConstruct[];
  /** @internal */
  readonly _selectors: TierSelectors;
  /** @internal The names of the exposed Services. */
  protected readonly _exposed = new Set<string>();

  /** @internal */
  constructor(scope: Construct, id: string, props: NetworkBaseProps, ownOptions: readonly string[]) {
    super(scope, id);
    checkOptions(at(this, 'The network'), props as Record<string, unknown>, ['name', 'namespace', ...ownOptions]);
    if (!this.node.scopes.some(Chart.isChart))
      refuse(this, "A network must be in a chart. Pass new Chart(app, 'name') as the first argument.");
    this.name = checkedName(this, "The network's id, or its option name,", props.name ?? id);
    const { namespace = Chart.of(this).namespace ?? this.name } = props;
    const object = apiObjectOf(namespace);
    if (typeof namespace !== 'string' && object?.kind !== 'Namespace')
      refuse(this, `The option namespace takes a name or a Namespace construct, but is ${shown(namespace)}.`);
    this.namespaceName = checkedName(this, 'The namespace', object?.name ?? namespace);
    this._selectors = new TierSelectors(this.namespaceName);
    serveNamespace(this, this.namespaceName);
    enableChecks(this);
    const advice =
      "The network has no tier, so no pod would start. Call for example addTier('pods', { pods: 'others' }).";
    validateOnce(this, () => (this.tiers.length === 0 ? [advice] : []));
  }

  /**
   * Lets a Service of type NodePort or LoadBalancer answer on the nodes. Pass its name or its construct. You must also admit the
   * clients to the tier of the Service's pods with `allowFrom`. Use `Peer.nodes()`, because nodes apply SNAT. With
   * `externalTrafficPolicy: Local`, allow the clients' own ranges too.
   */
  exposeService(service: string | IConstruct): void;
  exposeService(service: string | IConstruct, ...extra: readonly unknown[]): void {
    checkNoMore('exposeService', extra, 'Call it once for each Service.');
    this._exposed.add(this._serviceName(service));
  }

  /** @internal */
  protected _serviceName(service: string | IConstruct): string {
    if (typeof service === 'string') return checkedName(this, "A Service's name", service);
    const object = apiObjectOf(service);
    if (object?.kind === 'Service' && (object.metadata.namespace ?? 'default') === this.namespaceName)
      return object.name;
    return refuse(
      this,
      `Pass a Service of namespace ${this.namespaceName}, or its name, instead of ${shown(service)}.`,
    );
  }
}
