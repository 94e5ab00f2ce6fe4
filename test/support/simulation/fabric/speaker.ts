// A model of a node's BGP speaker with one session. It announces the networks of the file that the agent writes.
import type { Host } from '../host.ts';
import type { Time } from '../time.ts';

const folder = '/run/subnetes/bgp';

/** The address of the router. */
export const routerAddress = '192.0.2.254';

export class Speaker {
  /** Whether the router accepts its session. */
  isConnected = true;
  readonly #host: Host;
  #pulse: string | undefined;
  #silentSeconds = 0;

  constructor(time: Time, host: Host) {
    this.#host = host;
    host.files.set(`${folder}/watches-agent`, '');
    time.every(1_000, time.world, () => {
      const pulse = host.files.get(`${folder}/agent-pulse`);
      this.#silentSeconds = pulse === this.#pulse ? this.#silentSeconds + 1 : 0;
      this.#pulse = pulse;
    });
  }

  /** Makes it one of the releases that did not notice the loss of the agent. */
  downgrade(): void {
    this.#host.files.delete(`${folder}/watches-agent`);
  }

  get #config(): string {
    return this.#host.files.get(`${folder}/bgpd.conf`) ?? '';
  }

  /** What the router has from it. */
  get prefixes(): readonly string[] {
    return this.isConnected ? [...this.#config.matchAll(/^ +network (\S+)/gm)].map(([, prefix]) => prefix!) : [];
  }

  /** As operator/bgp/speaker.sh decides it. */
  get isLastResort(): boolean {
    const { files } = this.#host;
    return this.#silentSeconds >= 25 && files.has(`${folder}/watches-agent`) && files.has(`${folder}/last-resort.conf`);
  }

  /** bgpd's answer to a command on its socket. */
  answer(command: string): string {
    const addressFamilyInfo = { ipv4Unicast: { sentPrefixCounter: this.prefixes.length } };
    const neighbour = { bgpState: this.isConnected ? 'Established' : 'Active', addressFamilyInfo };
    const shown: Readonly<Record<string, string>> = {
      'show running-config\0': this.#config,
      'show bgp neighbors json\0': JSON.stringify({ [routerAddress]: neighbour }),
    };
    return `${shown[command] ?? ''}\0\0\0\0`;
  }
}
