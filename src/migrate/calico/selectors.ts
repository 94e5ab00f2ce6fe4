/** Calico's selectors, such as `app == 'db' && !has(test)`, as alternatives of Kubernetes' label selectors. */
import { inBoth, type PodSet } from '../rules.ts';
import { nameLabel, type Requirement } from '../values.ts';

/** A selector matches if all conditions of one alternative hold. */
export type Alternatives = readonly (readonly Requirement[])[];

/** Each alternative becomes a peer or a policy. */
const most = 64;
const longest = 4096;

const opposite = { In: 'NotIn', NotIn: 'In', Exists: 'DoesNotExist', DoesNotExist: 'Exists' } as const;

class Unreadable extends Error {}

/** `undefined` if the text is no selector, or has `contains`, `starts with`, `ends with` or `global()`. */
export function parseSelector(text: string): Alternatives | undefined {
  if (text.length > longest) return undefined;
  const tokens: readonly string[] = text.match(/'[^']*'|"[^"]*"|==|!=|&&|\|\||[\w./-]+|\S/g) ?? [];
  let at = 0;
  const eat = (...wanted: readonly string[]): boolean => {
    const found = wanted.every((token, index) => tokens[at + index] === token);
    if (found) at += wanted.length;
    return found;
  };
  const need = (pattern: RegExp): string => {
    const token = tokens[at++] ?? '';
    if (!pattern.test(token)) throw new Unreadable();
    return token;
  };
  const label = (): string => need(/^[\w./-]+$/);
  const value = (): string => need(/^['"]./s).slice(1, -1);
  const condition = (): Requirement => {
    if (eat('has', '(')) {
      const key = label();
      need(/^\)$/);
      return { key, operator: 'Exists' };
    }
    const key = label();
    if (eat('==')) return { key, operator: 'In', values: [value()] };
    if (eat('!=')) return { key, operator: 'NotIn', values: [value()] };
    const operator = eat('not') ? 'NotIn' : 'In';
    if (!eat('in', '{')) throw new Unreadable();
    const values = [value()];
    while (eat(',') && tokens[at] !== '}') values.push(value());
    need(/^\}$/);
    return { key, operator, values };
  };
  // A negation is passed down to the conditions, and swaps "and" with "or" on its way.
  const operand = (isNegated: boolean): Alternatives => {
    if (eat('!')) return operand(!isNegated);
    if (eat('all', '(', ')')) return isNegated ? [] : [[]];
    if (!eat('(')) {
      const found = condition();
      return [[isNegated ? { ...found, operator: opposite[found.operator] } : found]];
    }
    const inner = chain('||', isNegated);
    need(/^\)$/);
    return inner;
  };
  const chain = (operator: '||' | '&&', isNegated: boolean): Alternatives => {
    const next = (): Alternatives => (operator === '||' ? chain('&&', isNegated) : operand(isNegated));
    let all = next();
    while (eat(operator)) {
      const right = next();
      all = (operator === '||') !== isNegated ? [...all, ...right] : all.flatMap((a) => right.map((b) => [...a, ...b]));
      if (all.length > most) throw new Unreadable();
    }
    return all;
  };
  try {
    const all = tokens.length === 0 ? [[]] : chain('||', false);
    return at === tokens.length ? all : undefined;
  } catch (error) {
    if (error instanceof Unreadable || error instanceof RangeError) return undefined;
    throw error;
  }
}

const isOwnLabel = (key: string): boolean => /^(projectcalico\.org\/|pcsa\.)/.test(key);

/** The pods of a selector for namespaces. Calico has a label of its own for their names. */
export function podsInNamespaces(text: string): readonly PodSet[] | undefined {
  const renamed = parseSelector(text)?.map((all) =>
    all.map((each) => (each.key === 'projectcalico.org/name' ? { ...each, key: nameLabel } : each)),
  );
  return renamed?.flat().some(({ key }) => isOwnLabel(key))
    ? undefined
    : renamed?.map((namespaces) => ({ namespaces, pods: [] }));
}

/** The pods of a selector for endpoints, which also have the name and the labels of their namespace as labels. */
export function podsSelected(text: string): readonly PodSet[] | undefined {
  const sets = parseSelector(text)?.map((all) => {
    const converted = all.map(setOf);
    return converted.every((each) => each !== undefined)
      ? converted.reduce(inBoth, [{ namespaces: [], pods: [] }])
      : undefined;
  });
  return sets?.every((each) => each !== undefined) ? sets.flat() : undefined;
}

function setOf(requirement: Requirement): readonly PodSet[] | undefined {
  const { key, operator, values = [] } = requirement;
  if (key === 'projectcalico.org/orchestrator') {
    const holds =
      operator === 'Exists' || (operator !== 'DoesNotExist' && values.includes('k8s') === (operator === 'In'));
    return holds ? [{ namespaces: [], pods: [] }] : [];
  }
  const isName = key === 'projectcalico.org/namespace' || key === 'pcns.projectcalico.org/name';
  if (isName || key.startsWith('pcns.'))
    return [{ namespaces: [{ ...requirement, key: isName ? nameLabel : key.slice('pcns.'.length) }], pods: [] }];
  return isOwnLabel(key) ? undefined : [{ namespaces: [], pods: [requirement] }];
}
