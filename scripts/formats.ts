// Generates both readers of the state file, and the executor's types for its other input, from the TypeScript types.
// docs/internals/records.md describes how to change a format.
import ts from "typescript";
import { programOf } from "./schemas.ts";

/** The JSON that a type is serialized as. */
type Shape =
  | { readonly kind: "scalar"; readonly reader: string; readonly python?: keyof typeof pythonDefaults }
  | { readonly kind: "list" | "map"; readonly item: Shape }
  | Definition;

type Definition =
  | { readonly kind: "enum"; readonly name: string; readonly words: readonly string[] }
  | { readonly kind: "union"; readonly name: string; readonly members: readonly Shape[] }
  | ObjectShape;

interface ObjectShape {
  readonly kind: "object";
  readonly name: string;
  readonly fields: readonly Field[];
}

interface Field {
  readonly key: string;
  readonly shape: Shape;
  readonly fallback: string | undefined;
  readonly isOptional: boolean;
}

/** A field, and the code that reads it. */
type ReadField = Field & { readonly read: string };

interface Syntax {
  readonly spell: (name: string) => string;
  readonly object: (fields: readonly ReadField[]) => string;
  readonly declare: (name: string) => string;
}

const pythonDefaults = { str: '""', int: "0", bool: "False" };

const executor = "src/runtime/executor/mesosc_rollout";

const recordTypes = {
  "src/compiler/record/record.ts": ["ServiceRecord", "BundleRecord"],
  "src/compiler/record/stored.ts": ["LineFormat", "LineFields", "EndedService"],
};

const inputTypes = {
  "src/operations/deploy/executor-project.ts": ["PlanFile"],
  "src/operations/backup/restore/project.ts": ["RestoreFile"],
  "src/operations/preflight/requirement-json.ts": ["RequirementJson"],
  "src/operations/deploy/protocol.ts": [
    "StartMessage",
    "ReplyMessage",
    "RunRequest",
    "UploadRequest",
    "ReviewEvent",
    "ActionEvent",
    "EndEvent",
  ],
};

/** The base classes of those in plan.py. All other objects stay dictionaries. */
const dataclasses = ["PlannedStep", "PlannedGroup", "PlanFile"];

/** The keys of a step that plan.py converts itself. They keep the names that released versions wrote. */
const converted = ["needs", "isWhole"];

/** The enums that the executor refers to by name. */
const namedEnums = [
  "PlannedStepAction",
  "PlannedStepWait",
  "StartMessageOperation",
  "ActionEventPhase",
  "EndEventOutcome",
];

/** The reader in fields.ts for each tag that narrows the type of a field. */
const constraints: Partial<Record<string, string>> = {
  "minLength 1": "requiredString",
  "minimum 1": "readPositive",
  "format date": "readDate",
};

const program = programOf(Object.keys({ ...recordTypes, ...inputTypes }));
const checker = program.getTypeChecker();

const snake = (name: string): string => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
const quoted = (words: readonly string[]): string => words.map((word) => JSON.stringify(word)).join(", ");

function exported(path: string, name: string): ts.Symbol {
  const file = program.getSourceFiles().find(({ fileName }) => fileName.endsWith(`/${path}`));
  const module = file && checker.getSymbolAtLocation(file);
  const symbol = module && checker.tryGetMemberInModuleExports(name, module);
  if (symbol === undefined) throw new Error(`${path} doesn't export ${name}`);
  return symbol;
}

/** The types and their named parts (objects, enums and unions), each after its own parts. */
function definitionsOf(types: Readonly<Record<string, readonly string[]>>): readonly Definition[] {
  const shapes = Object.entries(types).flatMap(([path, names]) =>
    names.map((name) => shapeOf(checker.getDeclaredTypeOfSymbol(exported(path, name)), name)),
  );
  const definitions = new Map<string, Definition>();
  for (const shape of shapes.flatMap(withParts).filter((each) => "name" in each)) {
    const earlier = definitions.get(shape.name) ?? shape;
    if (JSON.stringify(earlier) !== JSON.stringify(shape)) throw new Error(`two types are named ${shape.name}`);
    definitions.set(shape.name, shape);
  }
  return [...definitions.values()];
}

function withParts(shape: Shape): readonly Shape[] {
  return [...partsOf(shape).flatMap(withParts), shape];
}

function partsOf(shape: Shape): readonly Shape[] {
  if (shape.kind === "object") return shape.fields.map((field) => field.shape);
  if (shape.kind === "union") return shape.members;
  return "item" in shape ? [shape.item] : [];
}

/** An anonymous type is named after its `place`. */
function shapeOf(type: ts.Type, place: string): Shape {
  const name = type.aliasSymbol?.name ?? (type.isClassOrInterface() ? type.symbol.name : place);
  // `JSON.stringify` omits undefined, and a `Secret` is stored as a `SecretDigest`.
  const members = membersOf(type).filter((each) => !isUndefined(each) && each.getSymbol()?.name !== "Secret");
  const all = (flags: ts.TypeFlags): boolean => members.every((each) => each.flags & flags);
  if (all(ts.TypeFlags.String)) return { kind: "scalar", reader: "readString", python: "str" };
  if (all(ts.TypeFlags.Number)) return { kind: "scalar", reader: "readInteger", python: "int" };
  if (all(ts.TypeFlags.BooleanLiteral)) return { kind: "scalar", reader: "readBoolean", python: "bool" };
  if (members.every((each) => each.isStringLiteral()))
    return { kind: "enum", name, words: members.map(({ value }) => value).sort() };
  if (members.length > 1) return unionShape(name, members);
  if (type.isUnion() && members[0] !== undefined) return shapeOf(members[0], place);
  if (name === "SecretDigest") return { kind: "scalar", reader: "readSecret" };
  const element = checker.isArrayType(type) ? type.getNumberIndexType() : undefined;
  if (element !== undefined) return { kind: "list", item: shapeOf(element, place) };
  const item = mapItemOf(type);
  if (item !== undefined) return { kind: "map", item: shapeOf(item, place) };
  if (!all(ts.TypeFlags.Object) || type.isClass() || type.getProperties().length === 0)
    throw new Error(`${place} has the unsupported type ${checker.typeToString(type)}`);
  return { kind: "object", name, fields: type.getProperties().map((property) => fieldOf(property, name)) };
}

const membersOf = (type: ts.Type): readonly ts.Type[] => (type.isUnion() ? type.types : [type]);
const isUndefined = (type: ts.Type): boolean => (type.flags & ts.TypeFlags.Undefined) !== 0;

/** A `Record` is a map even if it lists its keys, because later versions can add more. Such keys have no declaration. */
function mapItemOf(type: ts.Type): ts.Type | undefined {
  const [first] = type.getProperties();
  return first && !first.declarations?.length ? checker.getTypeOfSymbol(first) : type.getStringIndexType();
}

function fieldOf(property: ts.Symbol, owner: string): Field {
  const [key, type] = [property.name, checker.getTypeOfSymbol(property)];
  let shape = shapeOf(type, owner + key.charAt(0).toUpperCase() + key.slice(1));
  let fallback: string | undefined;
  for (const tag of property.getJsDocTags()) {
    const text = ts.displayPartsToString(tag.text);
    const reader = constraints[`${tag.name} ${text}`];
    if (tag.name === "default") fallback = text;
    else if (reader !== undefined && shape.kind === "scalar") shape = { ...shape, reader };
    else if (tag.name !== "open") throw new Error(`${owner}.${key} has the unsupported tag @${tag.name} ${text}`);
  }
  return { key, shape, fallback, isOptional: fallback !== undefined || membersOf(type).some(isUndefined) };
}

function unionShape(name: string, types: readonly ts.Type[]): Shape {
  const members = types.map((type) => shapeOf(type, name)).sort((a, b) => (selectorOf(a) < selectorOf(b) ? -1 : 1));
  const selectors = new Set(members.map(selectorOf));
  if (selectors.has("") || selectors.size < members.length || !selectors.has("string"))
    throw new Error(`${name} must be a union of a string, at most one list, and objects with different first fields`);
  return { kind: "union", name, members };
}

/** Identifies a member of a union; see `stringOr` in fields.ts. Empty if nothing does. */
function selectorOf(shape: Shape): string {
  if (shape.kind === "object") return shape.fields.find(({ isOptional }) => !isOptional)?.key ?? "";
  if (shape.kind === "scalar") return { readString: "string", readSecret: "secret" }[shape.reader] ?? "";
  return shape.kind === "list" ? "list" : "";
}

/** fields.ts and fields.py have the same functions, so the two readers differ only in syntax. */
function readers(definitions: readonly Definition[], { spell, object, declare }: Syntax): string {
  const call = (name: string, argument: string): string => `fields.${spell(name)}(${argument})`;
  const use = (shape: Shape): string => {
    if ("name" in shape) return spell(`read${shape.name}`);
    return shape.kind === "scalar" ? `fields.${spell(shape.reader)}` : call(`${shape.kind}Of`, use(shape.item));
  };
  const define = (shape: Definition): string => {
    if (shape.kind === "enum") return call("oneOf", quoted(shape.words));
    if (shape.kind === "object")
      return call("objectOf", object(shape.fields.map((field) => ({ ...field, read: use(field.shape) }))));
    const others = shape.members.filter((member) => selectorOf(member) !== "string");
    return call("stringOr", entries(others.map((member) => ({ key: selectorOf(member), read: use(member) }))));
  };
  return definitions.map((shape) => `${declare(shape.name)}${use(shape)} = ${define(shape)}\n`).join("\n");
}

const entries = (fields: readonly Pick<ReadField, "key" | "read">[]): string =>
  `{\n${fields.map(({ key, read }) => `    "${key}": ${read},\n`).join("")}}`;

function typescriptReaders(definitions: readonly Definition[]): string {
  const whenMissing = ({ key, read, isOptional, fallback }: ReadField): Pick<ReadField, "key" | "read"> => {
    if (fallback !== undefined) return { key, read: `fields.withDefault(${read}, ${fallback})` };
    return { key, read: isOptional ? `fields.optional(${read})` : read };
  };
  const syntax: Syntax = {
    spell: (name) => name,
    object: (fields) => entries(fields.map(whenMissing)),
    declare: (name) => (Object.values(recordTypes).flat().includes(name) ? "export const " : "const "),
  };
  return `// Reads stored records. Generated from their types by \`npm run generate\`.
import * as fields from "./fields.ts";

${readers(definitions, syntax)}`;
}

function pythonReaders(definitions: readonly Definition[]): string {
  const required = (fields: readonly Field[]): readonly string[] =>
    fields.filter(({ isOptional }) => !isOptional).map(({ key }) => key);
  const syntax: Syntax = {
    spell: snake,
    object: (fields) => `${entries(fields)}, required=[${quoted(required(fields))}]`,
    declare: () => "",
  };
  const constant = (name: string): string =>
    checker.typeToString(checker.getTypeOfSymbol(exported("src/compiler/record/stored.ts", name)));
  return `"""Validates stored records. Generated from the types in src/compiler/record by \`npm run generate\`."""

from . import fields

FORMATS = {"service": ${constant("recordFormat")}, "bundle": ${constant("bundleFormat")}}

# fmt: off
${readers(definitions, syntax)}`;
}

function pythonType(shape: Shape): string {
  if (shape.kind === "list") return `list[${pythonType(shape.item)}]`;
  if (shape.kind === "map") return `dict[str, ${pythonType(shape.item)}]`;
  if (shape.kind === "enum" && !namedEnums.includes(shape.name)) return `Literal[${quoted(shape.words)}]`;
  if (shape.kind === "enum" || shape.kind === "object") return shape.name;
  if (shape.kind === "scalar" && shape.python !== undefined) return shape.python;
  throw new Error(`${JSON.stringify(shape)} is supported only in records`);
}

/** The type of a field, and a default for the steps and groups that the executor creates itself. */
function dataclassField(shape: Shape): string {
  // The executor has more actions than the planner, and a subclass can only narrow a type.
  if (shape.kind === "enum" && shape.name === "PlannedStepAction") return "str";
  if (shape.kind === "enum") return `${pythonType(shape)} = "${shape.words[0]}"`;
  if (shape.kind === "list") return `tuple[${pythonType(shape.item)}, ...] = ()`;
  if (shape.kind === "scalar" && shape.python !== undefined) return `${shape.python} = ${pythonDefaults[shape.python]}`;
  if (shape.kind !== "map") throw new Error(`${pythonType(shape)} can't be a field of a dataclass`);
  const { item } = shape;
  const value = item.kind === "list" ? `Sequence[${pythonType(item.item)}]` : pythonType(item);
  return `Mapping[str, ${value}] = frozendict()`;
}

function pythonList(start: string, words: readonly string[], end: string): string {
  const line = `${start}${quoted(words)}${end}\n`;
  if (line.length <= 140) return line;
  const wrapped = `${quoted(words)}, `.replaceAll(/(.{1,116},) /g, "    $1\n");
  return `${start}\n${wrapped}${end}\n`;
}

function pythonClass({ name, fields }: ObjectShape): string {
  if (dataclasses.includes(name)) {
    const copied = fields.filter(({ key }) => !converted.includes(key));
    const body = copied.map(({ key, shape }) => `    ${snake(key)}: ${dataclassField(shape)}\n`);
    return `@dataclass(frozen=True)\nclass ${name}:\n${body.join("")}`;
  }
  const body = fields.map(
    ({ key, shape, isOptional }) =>
      `    ${key}: ${isOptional ? `NotRequired[${pythonType(shape)}]` : pythonType(shape)}\n`,
  );
  return `class ${name}(TypedDict):\n${body.join("")}`;
}

function pythonTypes(definitions: readonly Definition[]): string {
  const sources = Object.entries(inputTypes).map(([path, names]) => `${names.join(", ")}: ${path}\n`);
  const enums = definitions.filter((each) => each.kind === "enum").filter(({ name }) => namedEnums.includes(name));
  const objects = definitions.filter((each) => each.kind === "object");
  const optional = objects
    .filter(({ name }) => dataclasses.includes(name))
    .flatMap(({ fields }) => fields.filter(({ isOptional }) => isOptional).map(({ key }) => key));
  return `"""The JSON that the compiler writes for the executor. Generated by \`npm run generate\` from these documented types:

${sources.join("")}"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Literal, NotRequired, TypedDict

# fmt: off
${enums.map(({ name, words }) => pythonList(`type ${name} = Literal[`, words, "]")).join("")}
${pythonList("OPTIONAL_IN_PLAN = {", optional, "}")}

${objects.map(pythonClass).join("\n\n")}`;
}

export const formatFiles = {
  "src/compiler/record/readers.generated.ts": () => typescriptReaders(definitionsOf(recordTypes)),
  [`${executor}/inputs/readers_generated.py`]: () => pythonReaders(definitionsOf(recordTypes)),
  [`${executor}/inputs/types_generated.py`]: () => pythonTypes(definitionsOf(inputTypes)),
};
