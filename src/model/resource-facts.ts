// What translations may read of each of our resources, whatever its kind.
import type { Resource } from '../api/index.ts';
import { type Meta, metaOf } from './meta.ts';

/** One of our resources. */
export interface ResourceFacts<Spec> {
  readonly meta: Meta;
  readonly spec: Spec;
  /** Incumbency: what is accepted, or programmed, keeps its place in a conflict. */
  readonly accepted: boolean;
  /** The generation that was accepted. A later one has yet to be checked. */
  readonly acceptedGeneration?: number;
  readonly programmed: boolean;
}

/** Facts that every kind has. */
export function resourceFacts<Spec>(
  resource: Resource<
    string,
    unknown,
    {
      readonly conditions?: readonly {
        readonly type: string;
        readonly status: string;
        readonly observedGeneration?: number;
      }[];
    }
  >,
  spec: Spec,
): ResourceFacts<Spec> {
  const find = (type: string) =>
    resource.status?.conditions?.find((each) => each.type === type && each.status === 'True');
  const accepted = find('Accepted');
  return {
    meta: metaOf(resource.metadata),
    spec,
    accepted: accepted !== undefined,
    ...(accepted?.observedGeneration === undefined ? {} : { acceptedGeneration: accepted.observedGeneration }),
    programmed: find('Programmed') !== undefined,
  };
}
