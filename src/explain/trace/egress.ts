/** What chooses a packet's way through a Gateway, and which source address the outside sees. */
import { familyOf } from '../../net/address.ts';
import { isInRanges, parseCidr } from '../../net/cidr.ts';
import { type EgressPath, egressOfInterface } from '../../topology/egress/egress-paths.ts';
import type { Ending, Story } from './story.ts';

/** The sender's path that applies to the packet's destination. */
export function pathOf({ world, packet: { from, to } }: Pick<Story, 'world' | 'packet'>): EgressPath | undefined {
  if (from.ip === undefined || to.kind === 'Service') return undefined;
  const isWithin = (texts: readonly string[]): boolean =>
    isInRanges(
      texts.flatMap((text) => parseCidr(text) ?? []),
      to.address,
    );
  return world
    .derive(egressOfInterface, from.ip)
    .find(({ waiting, destinations }) => !waiting && (!destinations || isWithin(destinations)));
}

/** Adds the source address, and the Egress or floating address behind it, to the ending of a packet that left through a Gateway. */
export function withSource(story: Story, gateway: string, ending: Ending): Ending {
  const { packet, names } = story;
  const path = pathOf(story);
  const sources = path?.gateways.find(({ name }) => name === gateway)?.sources;
  // A route of the Vpc may lead to another Gateway.
  if (!path || !sources) return ending;
  const source = sources.find((each) => familyOf(each) === familyOf(packet.from.address)) ?? packet.from.address;
  const seen = `${ending.text} The outside sees ${source}${path.service === undefined ? '' : ` of ${names.of('Service', path.service)}`}`;
  const { kind, name } = path.by;
  if (kind === 'Subnet') return { ...ending, text: `${seen}.` };
  return { ...ending, text: `${seen}, because of ${names.of(kind, name)}.`, by: [...ending.by, [kind, name]] };
}
