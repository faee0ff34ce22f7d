// Validates JSON against a schema and describes each error in a sentence. This is the only module that uses ajv.
import { Ajv, type ErrorObject } from "ajv";
import { listOf } from "../../catalog/condition.ts";
import { nearest } from "../../diagnostics/nearest.ts";
import { memoize } from "../../../support/memoize.ts";
import type { TargetInvalid } from "../codes.ts";
import { listText, pathText, spanAt, type JsonPath, type ParsedJson } from "../parse-json.ts";

/** A string that is or contains a reference, as declared by `refersTo` or `keysReferTo` in the schema. */
export interface SchemaReference {
  readonly to: string;
  readonly text: string;
  readonly path: JsonPath;
  readonly part: "key" | "value";
}

/** Keyed by part and JSON pointer, because several branches of an `anyOf` can find the same reference. */
type Found = Map<string, SchemaReference>;

const validatorOf = memoize((schema: object) => {
  // With `verbose`, an error includes its schema, whose `expects` describes the valid values.
  const settings = { allErrors: true, verbose: true, strict: true, strictTypes: false, allowUnionTypes: true };
  const ajv = new Ajv({ ...settings, passContext: true });
  ajv.addKeyword({ keyword: "expects", schemaType: "string" });
  ajv.addKeyword({
    keyword: "refersTo",
    schemaType: "string",
    validate(this: Found, to: string, text: string, _schema, place) {
      const { instancePath = "", rootData } = place ?? {};
      this.set(`value ${instancePath}`, { to, text, part: "value", path: pathOf(instancePath, rootData) });
      return true;
    },
  });
  ajv.addKeyword({
    keyword: "keysReferTo",
    type: "object",
    schemaType: "string",
    validate(this: Found, to: string, value: object, _schema, place) {
      const { instancePath = "", rootData } = place ?? {};
      for (const text of Object.keys(value)) {
        const path = [...pathOf(instancePath, rootData), text];
        this.set(`key ${instancePath}/${text}`, { to, text, part: "key", path });
      }
      return true;
    },
  });
  return ajv.compile(schema);
});

/** Returns at most one error for each path, or the references if there are no errors. */
export function validateJson(schema: object, json: ParsedJson) {
  const validate = validatorOf(schema);
  const references: Found = new Map();
  if (validate.call(references, json.value)) return { errors: [], references: [...references.values()] };
  const found = new Map<string, PathError>();
  for (const error of withoutOtherBranches(validate.errors ?? [])) {
    const explained = explain(error, pathOf(error.instancePath, json.value));
    const key = explained === undefined ? "" : `${explained.part} ${pathText(explained.path)}`;
    if (explained !== undefined && !found.has(key)) found.set(key, explained);
  }
  return {
    errors: [...found.values()].map(({ path, part, data }) => ({ span: spanAt(json, path, part), data })),
    references: [],
  };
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
function pathOf(pointer: string, root: unknown): JsonPath {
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
