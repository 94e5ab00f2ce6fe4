// Random specs of the kinds that filter, limit or copy the packets of selected pods.
import type { Dice } from './dice.ts';
import { rangesOf, tenants } from './setting.ts';
import type { Content } from './step.ts';

export const teamX = { matchLabels: { team: 'x' } };

export const podSelector = (dice: Dice): object =>
  dice.pick([{}, { matchLabels: { app: 'web' } }, { matchLabels: { app: 'db' } }, { matchLabels: { tier: 'gold' } }]);

export function ports(dice: Dice): readonly object[] | undefined {
  const both = (port: number) => ['TCP', 'UDP'].map((protocol) => ({ protocol, port }));
  return dice.maybe(0.5, dice.pick([both(8080), both(9090), [{ protocol: 'UDP' }], [...both(8080), ...both(9090)]]));
}

const rules = (dice: Dice, rule: (index: number) => object): readonly object[] =>
  Array.from({ length: dice.chance(0.15) ? 0 : 1 + dice.below(2) }, (_, index) => rule(index));

export function networkPolicy(dice: Dice, tenant: string): Content {
  // An exception shows only if it has some of the tenant's pods.
  const [ipv4, ipv6] = rangesOf[tenant]?.a ?? ['10.160.0.0/25', 'fd00:160::/61'];
  const peer = () =>
    dice.pick([
      { podSelector: podSelector(dice) },
      { podSelector: podSelector(dice) },
      { namespaceSelector: teamX, podSelector: podSelector(dice) },
      { namespaceSelector: {} },
      { ipBlock: { cidr: '10.0.0.0/8', except: [ipv4, '10.244.0.2/31'] } },
      { ipBlock: { cidr: '192.0.0.0/5' } },
      { ipBlock: { cidr: 'fd00::/15', except: [ipv6, 'fd00:10:244::2/127'] } },
    ]);
  const policyTypes: readonly string[] = dice.pick([['Ingress'], ['Ingress'], ['Egress'], ['Ingress', 'Egress']]);
  const direction = (type: string, key: string) =>
    policyTypes.includes(type)
      ? rules(dice, () => ({ [key]: [peer(), ...dice.some(0.3, [peer()])], ports: ports(dice) }))
      : undefined;
  const [ingress, egress] = [direction('Ingress', 'from'), direction('Egress', 'to')];
  return { spec: { podSelector: podSelector(dice), policyTypes, ingress, egress } };
}

export function securityGroup(dice: Dice, tenant: string): Content {
  const peer = () =>
    dice.pick([
      { group: `g${dice.below(2)}` },
      { group: 'g0', namespace: dice.pick(tenants.filter((each) => each !== tenant)) },
      { cidr: '10.1.0.0/30' },
    ]);
  const some = () => rules(dice, (index) => ({ name: `r${index}`, peers: [peer()], ports: ports(dice) }));
  return { spec: { podSelector: podSelector(dice), ingress: some(), egress: dice.maybe(0.25, some()) } };
}

/** @param number keeps the priorities of two policies apart, because their order would otherwise be open */
export function clusterPolicy(dice: Dice, number: number): Content {
  const pods = () => ({
    pods: { namespaceSelector: { matchLabels: { team: dice.pick(['x', 'z']) } }, podSelector: podSelector(dice) },
  });
  const [direction, key] = dice.pick([
    ['ingress', 'from'],
    ['egress', 'to'],
  ]);
  const rule = () => ({ action: dice.pick(['Accept', 'Deny', 'Pass']), [key]: [pods()] });
  const [tier, priority] = [dice.pick(['Admin', 'Baseline']), 2 * dice.below(400) + number];
  return { spec: { tier, priority, subject: pods(), [direction]: [rule(), rule()] } };
}

export function qosPolicy(dice: Dice): Content {
  const egress = { rate: dice.pick(['50M', '80M']), dscp: dice.maybe(0.5, 8) };
  return { spec: { podSelector: podSelector(dice), egress, ingress: dice.maybe(0.5, { rate: '60M' }) } };
}

export function mirrorSession(dice: Dice, tenant: string): Content {
  const sink = { nodeInterface: { name: `mirror${tenants.indexOf(tenant)}` } };
  return { spec: { podSelector: podSelector(dice), sink, expiresAfterSeconds: 86_400 } };
}
