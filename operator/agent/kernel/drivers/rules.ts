/** Routing rules of the node (ip-rule(8)). */

import { parseList } from '../../../../src/kernel/listings.ts';
import { isEncryptionTable, isOurRoutingTable } from '../../../../src/kernel/marks.ts';
import type { Rule } from '../../../../src/kernel/objects.ts';
import { type Driver, refusal, type Step } from '../driver.ts';

/** The parts of `ip -j -d rule show` that are read. */
type RuleJson = {
  readonly priority: number;
  readonly table?: string;
  readonly protocol?: string;
  readonly dport?: number | undefined;
};

/** systemd-networkd removes every rule that it did not create, unless it has this protocol (networkd.conf(5), ManageForeignRoutingPolicyRules). */
const protocol = 'kernel';

/** The driver of rules. */
export const ruleDriver: Driver<Rule> = {
  kinds: ['Rule'],
  subjects: () => ['RULE'],
  async plan(place, wanted) {
    const steps: Step[] = [];
    for (const family of ['ipv4', 'ipv6']) {
      // Not in a batch: there `ip rule` means IPv4.
      const flag = family === 'ipv4' ? '-4' : '-6';
      const change = (verb: string, { priority, table = '', protocol, dport }: RuleJson) => {
        // By its number: the image has no /etc/protocols.
        const udp =
          dport === undefined || verb === 'delete' ? [] : ['iif', 'lo', 'ipproto', '17', 'dport', String(dport)];
        const mark = protocol === undefined ? [] : ['protocol', protocol];
        const args = [flag, 'rule', verb, 'priority', String(priority), ...udp, 'table', table, ...mark];
        return { text: `ip ${args.join(' ')}`, run: () => place.run('ip', args) };
      };
      const own = wanted.filter((rule) => rule.family === family);
      const json = await place.run('ip', [flag, '-j', '-d', 'rule', 'show']).catch((error: unknown) => {
        // A kernel without rules for this family has none to remove.
        if (own.length > 0 || !/not supported/.test(refusal(error).message)) throw error;
        return '';
      });
      const shown = parseList<RuleJson>(json);
      const unwanted = new Set(shown.filter(({ table }) => isOurRoutingTable(table) || isEncryptionTable(table)));
      for (const object of own) {
        const rule = { priority: object.priority, table: String(object.table), protocol, dport: object.udpPort };
        const present = [...unwanted].find(
          (each) =>
            each.priority === rule.priority &&
            each.table === rule.table &&
            each.protocol === protocol &&
            each.dport === rule.dport,
        );
        if (present) unwanted.delete(present);
        else steps.push({ object, ...change('add', rule) });
      }
      // Last, so that a rule which only lacks the protocol has no gap. Of several that match, the kernel deletes the oldest.
      for (const rule of unwanted) steps.push(change('delete', rule));
    }
    return steps;
  },
};
