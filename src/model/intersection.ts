/** Turns `A | B` into `A & B`: the type of an object to which each entry of a list has added its fields. */
export type Intersection<Union> = (Union extends unknown ? (each: Union) => void : never) extends (
  all: infer All,
) => void
  ? All
  : never;
