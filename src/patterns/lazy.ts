/** Fields of a spec that later calls of a program still change. */
import { Lazy } from 'cdk8s';

/** A value that cdk8s computes at synthesis. It leaves the field out if the value is undefined. */
export const lazy = <T>(produce: () => T | undefined): T => Lazy.any({ produce }) as T;

/** A list that cdk8s computes at synthesis. It leaves the field out if the list is empty. */
export const lazyList = <T>(produce: () => readonly T[]): readonly T[] =>
  lazy(() => {
    const list = produce();
    return list.length === 0 ? undefined : list;
  });
