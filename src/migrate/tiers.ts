/**
 * Any number of tiers as one list of rules. Kubernetes' Pass skips the whole rest of its tier, while Calico's goes on in the next of its own.
 * So a Pass becomes the rules of the later tiers, narrowed to its packets, and then what happens if none of them matches.
 */
import { covers, mayMeet, passedTo } from './rule-meeting.ts';
import type { Rule, Tier } from './rules.ts';

/** The rules that one Pass may become. Each further tier multiplies them. */
const MAX_COPIES = 500;

/** The rules of a tier, then the drop of what its policies leave undecided, without those that no packet reaches. */
export function rulesToEnd({ policies, rules, passesRest }: Tier): readonly Rule[] {
  const drops = (passesRest ? [] : policies).flatMap((policy) =>
    policy.isolates.map((direction): Rule => {
      const { from: field, subjects } = policy;
      return { policy, field, direction, allows: false, subjects, peers: [{ type: 'anybody' }], ports: [] };
    }),
  );
  const reached: Rule[] = [];
  for (const rule of [...rules, ...drops])
    if (!reached.some((earlier) => covers(earlier, rule))) reached.push(rule);
    else if (rules.includes(rule)) rule.field.unneeded('An earlier rule decides about all its packets.');
  return reached;
}

/** @param otherwise what follows the later rules: Kubernetes' own Pass, or an Allow after the last tier */
export function followed(pass: Rule, later: readonly Rule[], otherwise: 'Pass' | 'Allow'): readonly Rule[] {
  const copies = later.flatMap((rule) => passedTo(pass, rule));
  if (copies.reduce((sum, { subjects, peers }) => sum + subjects.length * peers.length, 0) <= MAX_COPIES)
    return [...copies, otherwise === 'Pass' ? pass : { ...pass, passes: false, allows: true }];
  pass.field.leave(`It would become more than ${MAX_COPIES} rules, and is left out. Join some tiers.`, 'both');
  return [];
}

/** The rules of some tiers, and then the last ones. */
export function inOneList(
  tiers: readonly (readonly Rule[])[],
  last: readonly Rule[],
  otherwise: 'Pass' | 'Allow',
): readonly Rule[] {
  return tiers.reduceRight((later, rules) => {
    const own = rules.flatMap((rule, at) => {
      if (!rule.passes) return [rule];
      const skipsAny = rules.slice(at + 1).some((other) => !other.passes && mayMeet(rule, other));
      return skipsAny ? followed(rule, later, otherwise) : [];
    });
    return own.concat(later);
  }, last);
}
