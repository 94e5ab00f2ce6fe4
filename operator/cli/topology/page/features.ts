/** What features add to the details of the selected object: one entry for each. */
import { bgpSections } from './bgp.ts';
import { clusterSection } from './clusters.ts';
import { hybridSection } from './hybrid.ts';
import type { Model, Thing } from './model.ts';

/** Each returns HTML, which is empty if the feature has nothing to do with the object. */
export const featureSections: readonly ((model: Model, thing: Thing) => string)[] = [
  clusterSection,
  bgpSections,
  hybridSection,
];
