/** References to the physical networks on which Gateways and floating addresses live. */
import type { IConstruct } from 'constructs';
import { enableChecks } from '../checks/index.ts';
import { Subnet } from '../constructs/index.ts';
import { shown } from './mistakes.ts';

/** Where a Gateway leads: a physical network, which the network admin describes in a Subnet of type External, or the network of the nodes. */
export class ExternalNetwork {
  readonly #name: string | undefined;
  readonly #isExisting: boolean;

  private constructor(name: string | undefined, isExisting: boolean) {
    this.#name = name;
    this.#isExisting = isExisting;
  }

  /**
   * An External Subnet that the cluster already has. Synthesis does not verify that the Subnet exists, or that it permits the
   * addresses that the App requests.
   */
  static fromName(name: string): ExternalNetwork {
    if (typeof name !== 'string' || !/^[-a-z0-9]+$/.test(name))
      throw new Error(`ExternalNetwork.fromName takes the name of a Subnet, such as 'campus', but got ${shown(name)}.`);
    return new ExternalNetwork(name, true);
  }

  /** An External Subnet that this App defines. */
  static fromSubnet(subnet: Subnet): ExternalNetwork {
    if (!(subnet instanceof Subnet))
      throw new Error(`ExternalNetwork.fromSubnet takes a Subnet construct, but got ${shown(subnet)}.`);
    return new ExternalNetwork(subnet.name, false);
  }

  /** The network of the nodes. Traffic leaves with the address of the Gateway's active node, and floating addresses are not possible. */
  static nodes(): ExternalNetwork {
    return new ExternalNetwork(undefined, false);
  }

  /** @internal Returns the Subnet's name for a reference in this scope; `undefined` for the network of the nodes. */
  _use(scope: IConstruct): string | undefined {
    if (this.#isExisting) enableChecks(scope, { existing: [`Subnet/${this.#name}`] });
    return this.#name;
  }
}
