// Describes each error of a schema validation in a sentence.
import type { ErrorObject } from "ajv";
import { listOf } from "../../catalog/condition.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import type { TargetInvalid } from "../codes.ts";
import { listText, pathText, spanAt, type JsonPath, type ParsedJson } from "../parse-json.ts";

/** Returns at most one error for each path. */
export function describeErrors(errors: readonly ErrorObject[], json: ParsedJson) {
  const found = new Map<string, PathError>();
  for (const error of withoutOtherBranches(errors)) {
    const explained = explain(error, pathOf(error.instancePath, json.value));
    const key = explained === undefined ? "" : `${explained.part} ${pathText(explained.path)}`;
    if (explained !== undefined && !found.has(key)) found.set(key, explained);
  }
  return [...found.values()].map(({ path, part, data }) => ({ span: spanAt(json, path, part), data }));
}

/**
 * ajv reports a failed `anyOf` along with the errors of each branch. If exactly one branch has the value's type, keeps
 * that branch's errors. Otherwise, keeps the `anyOf` error.
 */
function withoutOtherBranches(errors: readonly ErrorObject[]): readonly ErrorObject[] {
  const dropped = new Set<ErrorObject>();
  for (const choice of errors.filter(({ keyword }) => keyword === "anyOf")) {
    const here = errors.filter((error) => error !== choice && error.instancePath === choice.instancePath);
    const inside = errors.filter((error) => error.instancePath.startsWith(`${choice.instancePath}/`));
    const wrongTypeBranches = new Set(
      here.filter(({ keyword }) => keyword === "type").map(({ parentSchema }) => parentSchema),
    );
    const isClear = listOf(choice.schema).length - wrongTypeBranches.size === 1;
    const others = isClear
      ? [choice, ...here.filter(({ parentSchema }) => wrongTypeBranches.has(parentSchema))]
      : [...here, ...inside];
    for (const error of others) dropped.add(error);
  }
  return errors.filter((error) => !dropped.has(error));
}

/** A JSON pointer as a path, with numbers for indices. */
export function pathOf(pointer: string, root: unknown): JsonPath {
  const path: (string | number)[] = [];
  let value = root;
  for (const step of pointer.split("/").slice(1)) {
    const name = step.replaceAll("~1", "/").replaceAll("~0", "~");
    path.push(Array.isArray(value) ? Number(name) : name);
    value = typeof value === "object" && value !== null ? Reflect.get(value, name) : undefined;
  }
  return path;
}

interface PathError {
  readonly path: JsonPath;
  readonly part: "key" | "value";
  readonly data: TargetInvalid;
}

function errorAt(
  path: JsonPath,
  problem: string,
  more: Omit<TargetInvalid, "problem"> = {},
  part: PathError["part"] = "value",
): PathError {
  return { path, part, data: { problem, ...more } };
}

function explain(error: ErrorObject, path: JsonPath): PathError | undefined {
  const { keyword, params, data } = error;
  const place = pathText(path);
  const forPlace = path.length === 0 ? "" : ` for ${place}`;
  switch (keyword) {
    case "required": {
      const name = String(params["missingProperty"]);
      return errorAt([...path, name], `${place} is missing ${JSON.stringify(name)}`, { label: "incomplete" });
    }
    case "additionalProperties": {
      const key = String(params["additionalProperty"]);
      const known = Object.keys(propertiesOf(error));
      const where = path.length === 0 ? "" : ` in ${place}`;
      const available = listText(known.filter((name) => name !== "$schema"));
      const problem = `unknown key ${JSON.stringify(key)}${where}; available keys: ${available}`;
      return errorAt([...path, key], problem, { label: "unknown key", nearest: nearest(key, known) }, "key");
    }
    case "propertyNames": {
      const name = String(params["propertyName"]);
      const problem = `${JSON.stringify(name)} in ${place} must contain only letters and digits`;
      return errorAt([...path, name], problem, {}, "key");
    }
    case "const":
    case "enum": {
      const known = listOf<unknown>(params["allowedValues"] ?? params["allowedValue"]).map(String);
      const suggestion = typeof data === "string" ? nearest(data, known) : undefined;
      const problem = `expected one of ${listText(known)}${forPlace}, found ${valueText(data)}`;
      return errorAt(path, problem, { nearest: suggestion });
    }
    case "uniqueItems": {
      const item = Array.isArray(data) ? valueText(data[Number(params["j"])]) : "item";
      return errorAt([...path, Number(params["i"])], `duplicate ${item} in ${place}`);
    }
    default:
      if (error.propertyName !== undefined) return undefined;
      return errorAt(path, `expected ${expectedValue(error)}${forPlace}, found ${valueText(data)}`);
  }
}

function propertiesOf(error: ErrorObject): object {
  const properties: unknown = error.parentSchema?.["properties"];
  return typeof properties === "object" && properties !== null ? properties : {};
}

const typeWords: Readonly<Record<string, string>> = {
  string: "a string",
  boolean: "true or false",
  number: "a number",
  integer: "a whole number",
  array: "a list",
  object: "an object",
  null: "null",
};

function expectedValue(error: ErrorObject): string {
  const expects: unknown = error.parentSchema?.["expects"];
  if (typeof expects === "string") return expects;
  if (error.keyword === "minItems") return "at least one item";
  const type: unknown = error.parentSchema?.["type"];
  const types = Array.isArray(type) ? type : [type];
  return types.map((name) => typeWords[String(name)] ?? String(name)).join(" or ");
}

function valueText(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? "an empty list" : "a list";
  if (typeof value === "object" && value !== null) return "an object";
  return JSON.stringify(value);
}
