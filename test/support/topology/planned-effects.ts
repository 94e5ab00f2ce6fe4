// What `subnetes plan` says about the pods of a History.
import { plan } from '../../../src/preview/plan/plan.ts';
import { type History, sketch } from './history.ts';

/** The effects of applying these objects. Losses begin with a minus sign, and other effects with a plus sign. */
export const plannedEffects = ({ now }: History, ...lines: readonly string[]): readonly string[] =>
  plan([...now.objects.values()], lines.map(sketch)).pods.map(({ effect, loss }) => `${loss ? '-' : '+'} ${effect}`);
