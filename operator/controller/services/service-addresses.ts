/** Creates the IP object whose address a Gateway serves for a Service. The allocator gives it an address. */
import { newServiceIP } from '../../../src/allocation/new-ip.ts';
import { KubeError, type KubeObject } from '../../../src/kube/index.ts';
import { sources } from '../../../src/model/sources.ts';
import { type GatewayServing, gatewayServing } from '../../../src/topology/services/gateway-services.ts';
import { Stage, type StageContext } from '../stage.ts';

/** The stage. */
export class ServiceAddresses {
  readonly #context: StageContext;
  readonly #stage: Stage;

  constructor(context: StageContext) {
    this.#context = context;
    this.#stage = new Stage('addresses of Services', context).add<GatewayServing>({
      kind: 'Service',
      ask: (world, key) => world.derive(gatewayServing, key),
      calls: ({ state }) => state === 'needsIP',
      act: (key, serving) => this.#create(key, serving),
    });
  }

  /** Begins to write: this process leads. */
  activate(): void {
    this.#stage.activate();
  }

  /** Starts no more work. */
  stop(): void {
    this.#stage.stop();
  }

  async #create(key: string, serving: GatewayServing): Promise<void> {
    const { client, feed, store } = this.#context;
    const service = store.world.get('Service', key);
    if (!service || serving.state !== 'needsIP') return;
    try {
      const ip = newServiceIP(service, serving) as KubeObject;
      feed.put('IP', await client.create<KubeObject>(sources.IP.type, ip));
    } catch (error) {
      // It exists: the watch shows it soon.
      if (!(error instanceof KubeError && error.status === 409)) throw error;
    }
  }
}
