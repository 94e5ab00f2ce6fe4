/** What the API server makes of empty values: `matchLabels:` with nothing after it is absent, and `app:` among labels is the empty text. */
import { withoutNulls } from '../../api/validate.ts';
import { mapped, type Shape } from '../../generate/shape.ts';
import { knownKind, type ManifestObject } from './kinds.ts';
import { below, fieldOf, isFields } from './shape.ts';

/** An object without empty fields. An empty entry of a custom resource's list stays, to be refused. */
export const decoded = (object: ManifestObject): ManifestObject =>
  decode(object, knownKind(object)?.shape, false) as ManifestObject;

/** The same of an object that client-side apply creates: there kubectl drops every empty field first. */
export const decodedClientSide = (object: ManifestObject): ManifestObject =>
  decoded(withoutNulls(asSent(object)) as ManifestObject);

/** Client-side apply sends an empty annotation as the empty text. */
export function asSent(object: ManifestObject): ManifestObject {
  const { annotations } = object.metadata;
  if (!isFields(annotations)) return object;
  return { ...object, metadata: { ...object.metadata, annotations: mapped(annotations, (text) => text ?? '') } };
}

/** The empty fields that only client-side apply takes for absent: labels and the like, and fields that do not exist. */
export function doubtfulNulls(value: unknown, shape: Shape | undefined, path = ''): readonly string[] {
  if (shape === undefined) return [];
  if (Array.isArray(value))
    return value.flatMap((item, index) => doubtfulNulls(item, shape.items, `${path}[${index}]`));
  return Object.entries(isFields(value) ? value : {}).flatMap(([name, member]) => {
    const field = fieldOf(shape, name);
    if (member !== null) return doubtfulNulls(member, field, below(path, name));
    return (shape.properties ? !field : field && path !== 'metadata.annotations') ? [below(path, name)] : [];
  });
}

/** The value of a Go variable that nothing was written to. */
export function zeroOf({ type, format }: Shape): unknown {
  if (format === 'quantity') return '0';
  const [first] = [type].flat();
  return first && { object: {}, array: [], string: '', integer: 0, number: 0, boolean: false }[first];
}

/** @param isInGo whether a Go type holds the value. Custom resources have none, except for their metadata. */
function decode(value: unknown, shape: Shape | undefined, isInGo: boolean): unknown {
  if (shape === undefined) return withoutNulls(value);
  const isGo = isInGo || shape.title !== undefined;
  const inner = (member: unknown, form: Shape | undefined): unknown =>
    member === null && isGo && form ? zeroOf(form) : decode(member, form, isGo);
  if (Array.isArray(value)) return value.map((item) => inner(item, shape.items));
  if (!isFields(value)) return value;
  const members = Object.entries(value).flatMap(([name, member]) => {
    const field = fieldOf(shape, name);
    const isKept = isGo && shape.additionalProperties !== undefined;
    return member === undefined || (member === null && !isKept) ? [] : [[name, inner(member, field)]];
  });
  return Object.fromEntries(members);
}
