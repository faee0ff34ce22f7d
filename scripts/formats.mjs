// Generates both readers of the state file, and the executor's types for its other input, from the TypeScript types.
// docs/internals/records.md describes how to change a format.
import ts from "typescript";
import { programOf } from "./schemas.mjs";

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
const constraints = { "minLength 1": "requiredString", "minimum 1": "readPositive", "format date": "readDate" };

const program = programOf(Object.keys({ ...recordTypes, ...inputTypes }));
const checker = program.getTypeChecker();

const snake = (name) => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
const quoted = (words) => words.map((word) => JSON.stringify(word)).join(", ");

function exported(path, name) {
  const file = program.getSourceFiles().find(({ fileName }) => fileName.endsWith(`/${path}`));
  const symbol = file && checker.tryGetMemberInModuleExports(name, checker.getSymbolAtLocation(file));
  if (symbol === undefined) throw new Error(`${path} doesn't export ${name}`);
  return symbol;
}

/** The types and their named parts (objects, enums and unions), each after its own parts. */
function definitionsOf(types) {
  const shapes = Object.entries(types).flatMap(([path, names]) =>
    names.map((name) => shapeOf(checker.getDeclaredTypeOfSymbol(exported(path, name)), name)),
  );
  const definitions = new Map();
  for (const shape of shapes.flatMap(withParts).filter(({ name }) => name !== undefined)) {
    const earlier = definitions.get(shape.name) ?? shape;
    if (JSON.stringify(earlier) !== JSON.stringify(shape)) throw new Error(`two types are named ${shape.name}`);
    definitions.set(shape.name, shape);
  }
  return [...definitions.values()];
}

function withParts(shape) {
  const parts = shape.fields?.map((field) => field.shape) ?? shape.members ?? (shape.item ? [shape.item] : []);
  return [...parts.flatMap(withParts), shape];
}

/** The JSON that a type is serialized as. An anonymous type is named after its `place`. */
function shapeOf(type, place) {
  const name = type.aliasSymbol?.name ?? (type.isClassOrInterface() ? type.symbol.name : place);
  // `JSON.stringify` omits undefined, and a `Secret` is stored as a `SecretDigest`.
  const members = membersOf(type).filter((each) => !isUndefined(each) && each.symbol?.name !== "Secret");
  const all = (flags) => members.every((each) => each.flags & flags);
  if (all(ts.TypeFlags.String)) return { kind: "scalar", reader: "readString", python: "str" };
  if (all(ts.TypeFlags.Number)) return { kind: "scalar", reader: "readInteger", python: "int" };
  if (all(ts.TypeFlags.BooleanLiteral)) return { kind: "scalar", reader: "readBoolean", python: "bool" };
  if (all(ts.TypeFlags.StringLiteral)) return { kind: "enum", name, words: members.map(({ value }) => value).sort() };
  if (members.length > 1) return unionShape(name, members);
  if (type.isUnion()) return shapeOf(members[0], place);
  if (name === "SecretDigest") return { kind: "scalar", reader: "readSecret" };
  if (checker.isArrayType(type)) return { kind: "list", item: shapeOf(type.getNumberIndexType(), place) };
  const item = mapItemOf(type);
  if (item !== undefined) return { kind: "map", item: shapeOf(item, place) };
  if (!all(ts.TypeFlags.Object) || type.isClass() || type.getProperties().length === 0)
    throw new Error(`${place} has the unsupported type ${checker.typeToString(type)}`);
  return { kind: "object", name, fields: type.getProperties().map((property) => fieldOf(property, name)) };
}

const membersOf = (type) => (type.isUnion() ? type.types : [type]);
const isUndefined = (type) => (type.flags & ts.TypeFlags.Undefined) !== 0;

/** A `Record` is a map even if it lists its keys, because later versions can add more. Such keys have no declaration. */
function mapItemOf(type) {
  const [first] = type.getProperties();
  return first && !first.declarations?.length ? checker.getTypeOfSymbol(first) : type.getStringIndexType();
}

function fieldOf(property, owner) {
  const [key, type] = [property.name, checker.getTypeOfSymbol(property)];
  const shape = shapeOf(type, owner + key[0].toUpperCase() + key.slice(1));
  let fallback;
  for (const tag of property.getJsDocTags()) {
    const text = ts.displayPartsToString(tag.text);
    if (tag.name === "default") fallback = text;
    else if (`${tag.name} ${text}` in constraints) shape.reader = constraints[`${tag.name} ${text}`];
    else if (tag.name !== "open") throw new Error(`${owner}.${key} has the unsupported tag @${tag.name} ${text}`);
  }
  return { key, shape, fallback, isOptional: fallback !== undefined || membersOf(type).some(isUndefined) };
}

function unionShape(name, types) {
  const members = types.map((type) => shapeOf(type, name)).sort((a, b) => (selectorOf(a) < selectorOf(b) ? -1 : 1));
  const selectors = new Set(members.map(selectorOf));
  if (selectors.has(undefined) || selectors.size < members.length || !selectors.has("string"))
    throw new Error(`${name} must be a union of a string, at most one list, and objects with different first fields`);
  return { kind: "union", name, members };
}

/** Identifies a member of a union; see `stringOr` in fields.ts. */
function selectorOf({ kind, reader, fields }) {
  if (kind === "object") return fields.find(({ isOptional }) => !isOptional)?.key;
  return kind === "list" ? "list" : { readString: "string", readSecret: "secret" }[reader];
}

/** fields.ts and fields.py have the same functions, so the two readers differ only in syntax. */
function readers(definitions, { spell, object, declare }) {
  const call = (name, argument) => `fields.${spell(name)}(${argument})`;
  const use = ({ kind, name, reader, item }) => {
    if (name !== undefined) return spell(`read${name}`);
    return item === undefined ? `fields.${spell(reader)}` : call(`${kind}Of`, use(item));
  };
  const define = ({ kind, words, members, fields }) => {
    if (kind === "enum") return call("oneOf", quoted(words));
    if (kind === "object")
      return call("objectOf", object(fields.map((field) => ({ ...field, read: use(field.shape) }))));
    const others = members.filter((member) => selectorOf(member) !== "string");
    return call("stringOr", entries(others.map((member) => ({ key: selectorOf(member), read: use(member) }))));
  };
  return definitions.map((shape) => `${declare(shape.name)}${use(shape)} = ${define(shape)}\n`).join("\n");
}

const entries = (fields) => `{\n${fields.map(({ key, read }) => `    "${key}": ${read},\n`).join("")}}`;

function typescriptReaders(definitions) {
  const whenMissing = ({ key, read, isOptional, fallback }) => {
    if (fallback !== undefined) return { key, read: `fields.withDefault(${read}, ${fallback})` };
    return { key, read: isOptional ? `fields.optional(${read})` : read };
  };
  const syntax = {
    spell: (name) => name,
    object: (fields) => entries(fields.map(whenMissing)),
    declare: (name) => (Object.values(recordTypes).flat().includes(name) ? "export const " : "const "),
  };
  return `// Reads stored records. Generated from their types by \`npm run generate\`.
import * as fields from "./fields.ts";

${readers(definitions, syntax)}`;
}

function pythonReaders(definitions) {
  const required = (fields) => fields.filter(({ isOptional }) => !isOptional).map(({ key }) => key);
  const syntax = {
    spell: snake,
    object: (fields) => `${entries(fields)}, required=[${quoted(required(fields))}]`,
    declare: () => "",
  };
  const constant = (name) => checker.getTypeOfSymbol(exported("src/compiler/record/stored.ts", name)).value;
  return `"""Validates stored records. Generated from the types in src/compiler/record by \`npm run generate\`."""

from . import fields

FORMATS = {"service": ${constant("recordFormat")}, "bundle": ${constant("bundleFormat")}}

# fmt: off
${readers(definitions, syntax)}`;
}

function pythonType({ kind, name, item, python, reader, words }) {
  if (kind === "list") return `list[${pythonType(item)}]`;
  if (kind === "map") return `dict[str, ${pythonType(item)}]`;
  if (kind === "enum" && !namedEnums.includes(name)) return `Literal[${quoted(words)}]`;
  if (kind === "enum" || kind === "object") return name;
  if (python === undefined) throw new Error(`${name ?? reader} is supported only in records`);
  return python;
}

/** The type of a field, and a default for the steps and groups that the executor creates itself. */
function dataclassField(shape) {
  const { kind, name, item, python, words } = shape;
  // The executor has more actions than the planner, and a subclass can only narrow a type.
  if (name === "PlannedStepAction") return "str";
  if (kind === "enum") return `${pythonType(shape)} = "${words[0]}"`;
  if (kind === "list") return `tuple[${pythonType(item)}, ...] = ()`;
  if (kind === "scalar") return `${python} = ${{ str: '""', int: "0", bool: "False" }[python]}`;
  if (kind !== "map") throw new Error(`${name} can't be a field of a dataclass`);
  const value = item.kind === "list" ? `Sequence[${pythonType(item.item)}]` : pythonType(item);
  return `Mapping[str, ${value}] = field(default_factory=dict)`;
}

function pythonList(start, words, end) {
  const line = `${start}${quoted(words)}${end}\n`;
  if (line.length <= 140) return line;
  const wrapped = `${quoted(words)}, `.replaceAll(/(.{1,116},) /g, "    $1\n");
  return `${start}\n${wrapped}${end}\n`;
}

function pythonClass({ name, fields }) {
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

function pythonTypes(definitions) {
  const sources = Object.entries(inputTypes).map(([path, names]) => `${names.join(", ")}: ${path}\n`);
  const enums = definitions.filter(({ name }) => namedEnums.includes(name));
  const optional = definitions
    .filter(({ name }) => dataclasses.includes(name))
    .flatMap(({ fields }) => fields.filter(({ isOptional }) => isOptional).map(({ key }) => key));
  return `"""The JSON that the compiler writes for the executor. Generated by \`npm run generate\` from these documented types:

${sources.join("")}"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Literal, TypedDict

if TYPE_CHECKING:
    from typing_extensions import NotRequired

# fmt: off
${enums.map(({ name, words }) => pythonList(`${name} = Literal[`, words, "]")).join("")}
${pythonList("OPTIONAL_IN_PLAN = {", optional, "}")}

${definitions
  .filter(({ kind }) => kind === "object")
  .map(pythonClass)
  .join("\n\n")}`;
}

export const formatFiles = {
  "src/compiler/record/readers.generated.ts": () => typescriptReaders(definitionsOf(recordTypes)),
  [`${executor}/inputs/readers_generated.py`]: () => pythonReaders(definitionsOf(recordTypes)),
  [`${executor}/inputs/types_generated.py`]: () => pythonTypes(definitionsOf(inputTypes)),
};
