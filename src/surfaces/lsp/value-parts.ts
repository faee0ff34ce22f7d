// Finds the fields and words that are allowed at a position inside a nested value, for completion and hovers.
import type { Option } from "../../compiler/catalog/option.ts";
import { inVersionRange, type Version } from "../../compiler/catalog/version.ts";
import { fieldsIn, type FieldFacts, type FieldKind, type Shape, type Shapes } from "../../compiler/catalog/shape.ts";
import { credentialShapes } from "../../compiler/catalog/types/credentials.ts";

/** A step from a value to an item of a list or to the value of a key in a map. */
export type Step = { readonly kind: "item" } | { readonly kind: "entry"; readonly key: string };

type FieldType = Pick<FieldFacts, "is" | "in">;

/** The fields and values that are allowed at a position in a value. */
export interface Part {
  /** Set if the value is a list or map, whose items or entries are one step deeper. */
  readonly in: FieldType["in"];
  /** The fields of an object. */
  readonly fields: readonly Field[];
  /** The allowed values of an enumeration. */
  readonly words: readonly string[];
}

export interface Field {
  readonly name: string;
  readonly facts: FieldFacts;
  /** A short description of its type: `list of { principals, roles }`. */
  readonly brief: string;
}

const emptyPart: Part = { in: undefined, fields: [], words: [] };

/** Undefined if the structure of the value is not known. */
export function partAt(option: Option, steps: readonly Step[]): Part | undefined {
  const { version, type, values = [] } = option;
  if (type === "list")
    return steps.length === 1 && steps[0]?.kind === "item" ? { ...emptyPart, words: values } : undefined;
  const isCredentials = type === "credentials";
  const shapes = isCredentials ? credentialShapes : option.facts.shapes;
  const name = isCredentials ? "credential" : option.shape;
  if (shapes === undefined || name === undefined) return undefined;
  let fieldType = resolveAlias({ is: name }, shapes);
  // Credentials may be a list or a single map.
  for (const step of isCredentials ? steps.filter(({ kind }) => kind === "entry") : steps) {
    const inner = stepInto(fieldType, step, shapes, version);
    if (inner === undefined) return undefined;
    fieldType = resolveAlias(inner, shapes);
  }
  if (fieldType.in !== undefined) return { ...emptyPart, in: fieldType.in };
  if (fieldType.is === "boolean") return { ...emptyPart, words: ["true", "false"] };
  const shape = shapes.get(fieldType.is) ?? {};
  const fields = fieldsIn(shape, version).map((facts) => ({
    name: facts.name,
    facts,
    brief: summarizeType(facts, shapes, version),
  }));
  return { in: undefined, fields, words: wordsIn(shape, version) };
}

/** Resolves a shape that is defined as a list or map of another shape. */
function resolveAlias(fieldType: FieldType, shapes: Shapes): FieldType {
  const of = fieldType.in === undefined ? shapes.get(fieldType.is)?.of : undefined;
  return of ?? fieldType;
}

function stepInto(fieldType: FieldType, step: Step, shapes: Shapes, version: Version): FieldType | undefined {
  if (fieldType.in === "list") return step.kind === "item" ? { is: fieldType.is } : undefined;
  if (step.kind === "item") return undefined;
  if (fieldType.in === "map") return { is: fieldType.is };
  return fieldsIn(shapes.get(fieldType.is) ?? {}, version).find(({ name }) => name === step.key);
}

function wordsIn({ words = [] }: Shape, version: Version): readonly string[] {
  return words.filter((word) => inVersionRange(word, version)).map(({ name }) => name);
}

const maxShown = 6;

function summarizeType(field: FieldType, shapes: Shapes, version: Version): string {
  const { is, in: within } = resolveAlias(field, shapes);
  const shape = shapes.get(is);
  const words = shape === undefined ? [] : wordsIn(shape, version);
  const fields = shape === undefined ? [] : fieldsIn(shape, version);
  const one =
    shape === undefined
      ? kindNames[is as FieldKind]
      : words.length > 0
        ? truncate(words).join(" | ")
        : `{ ${truncate(fields.map(({ name }) => name)).join(", ")} }`;
  return within === undefined ? one : within === "list" ? `list of ${one}` : `map to ${one}`;
}

const kindNames: Readonly<Record<FieldKind, string>> = {
  text: "string",
  boolean: "true or false",
  whole: "whole number",
  number: "number",
  address: "IP address",
  any: "any value",
};

function truncate(words: readonly string[]): readonly string[] {
  return words.length > maxShown ? [...words.slice(0, maxShown - 1), "…"] : words;
}
