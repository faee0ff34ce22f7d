// The fields of JSON objects that daemons accept, as declared in targets/shapes.
import type { NonEmpty, NonEmptyString } from "./data-types.ts";
import { inVersionRange, type VersionRange, type Version } from "./version.ts";

/** The types of simple fields; other fields refer to a shape. */
export const fieldKinds = ["text", "boolean", "whole", "number", "address", "any"] as const;
export type FieldKind = (typeof fieldKinds)[number];

/** An allowed value, and the versions that support it. */
export interface WordFacts extends VersionRange {
  readonly name: NonEmptyString;
}

export interface FieldFacts extends VersionRange {
  readonly name: NonEmptyString;
  /**
   * A `FieldKind`, or the name of a shape.
   * @minLength 1
   * @expects a string
   * @refersTo field
   */
  readonly is: string;
  /** Set if the value is a list of `is`, or a map from any key to `is`. */
  readonly in?: "list" | "map";
  readonly required?: boolean;
  /** Exclusive minimum of a number. */
  readonly above?: number;
  /** The field that must be unique among the objects of a list. */
  readonly unique?: NonEmptyString;
  /** Objects that a list must contain, identified by the value of one field. */
  readonly demands?: {
    readonly field: NonEmptyString;
    /** @expects a list of allowed values */
    readonly words: NonEmpty<WordFacts>;
  };
}

/**
 * An object with fields, or an enumeration.
 * @minProperties 1
 * @maxProperties 1
 * @expects an object with "fields", "words" or "of"
 */
export interface Shape {
  /** @expects a list of fields */
  readonly fields?: readonly FieldFacts[];
  /** @expects a list of allowed values */
  readonly words?: NonEmpty<WordFacts>;
  /** Set if the value is a list or map of another shape. */
  readonly of?: Pick<FieldFacts, "is"> & { readonly in: "list" | "map" };
}

/** Shapes by name. */
export interface Shapes {
  get(name: string): Shape | undefined;
}

export function fieldsIn({ fields = [] }: Shape, version: Version): readonly FieldFacts[] {
  return fields.filter((field) => inVersionRange(field, version));
}

/** Describes the versions that support a name: `available since 1.2.0`. Undefined if no version does. */
export function describeAvailability(
  all: readonly (VersionRange & { readonly name: string })[],
  name: string,
): string | undefined {
  const entries = all.filter((one) => one.name === name);
  const [first] = entries;
  if (first === undefined) return undefined;
  const until = entries.at(-1)?.until;
  if (until === undefined)
    return first.since === undefined ? "available in other versions" : `available since ${first.since}`;
  return first.since === undefined ? `available up to ${until}` : `available from ${first.since} to ${until}`;
}
