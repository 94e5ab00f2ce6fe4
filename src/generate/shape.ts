/** The form of a value as the command line checks and merges it, and the forms of our kinds. */
import type { JsonSchema, KindSchema } from './json-schema.ts';

export type JsonType = NonNullable<JsonSchema['type']> | 'number';

type Limits = 'format' | 'enum' | 'minimum' | 'maximum' | 'maxLength' | 'minItems' | 'maxItems' | 'required';

/** The limits of a JSON Schema, with what Kubernetes' Go types and kubectl add. Without `type` anything fits. */
export interface Shape extends Pick<JsonSchema, Limits> {
  /** The name of the Go type in Kubernetes' API; absent in custom resources. */
  readonly title?: string;
  readonly type?: JsonType | readonly JsonType[];
  readonly items?: Shape;
  /** An object with these has no other fields. */
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly additionalProperties?: Shape;
  /** Exactly one of the properties must be there. */
  readonly choice?: true;
  /** What to write instead of a value of another type. */
  readonly example?: string;
  /** What to write instead of fields or values that people take from elsewhere. */
  readonly instead?: Readonly<Record<string, string>>;
  /** What identifies an entry of a list in server-side apply; no keys: the entry itself. Absent: the list is replaced whole. */
  readonly keys?: readonly string[];
  /** The same in client-side apply; empty: the entry itself. */
  readonly mergeKey?: string;
  /** Server-side apply replaces the object whole. */
  readonly atomic?: true;
  /** Client-side apply removes the fields of the object that the manifest does not have. */
  readonly retainKeys?: true;
  /** Where the API server can't tell an absent field from 0, "", false or {}: whether it then omits the field or fills it in. */
  readonly zero?: 'omitted' | 'filled';
}

/** An object with the same keys and other values. */
export const mapped = <T, U>(
  all: Readonly<Record<string, T>>,
  change: (each: T, name: string) => U,
): Record<string, U> => Object.fromEntries(Object.entries(all).map(([name, each]) => [name, change(each, name)]));

/** Names, types and the keys of lists. The validators and rules of src/api check the rest. */
export function shapeOf(schema: JsonSchema): Shape {
  const { type, enum: words, items, properties, additionalProperties } = schema;
  const isSet = schema.uniqueItems || schema['x-kubernetes-list-type'] === 'set';
  const keys = isSet ? [] : schema['x-kubernetes-list-map-keys'];
  return {
    ...(type && { type }),
    ...(words && { enum: words }),
    ...(items && { items: shapeOf(items) }),
    ...(keys && { keys }),
    ...(properties && { properties: mapped(properties, shapeOf) }),
    ...(additionalProperties && { additionalProperties: shapeOf(additionalProperties) }),
  };
}

/** The text of src/manifests/server/generated/subnetes.ts. */
export const kindShapes = (kinds: readonly KindSchema[]): string =>
  `import type { KindName } from '../../../api/index.ts';
import type { Shape } from '../../../generate/shape.ts';

/** The form of each kind's spec. */
export const specShapes: { readonly [K in KindName]: Shape } = {
${kinds.map(({ kind, spec }) => `  ${kind}: ${JSON.stringify(shapeOf(spec))},`).join('\n')}
};
`;
