// Parses a JSON file of a target and validates it against its schema.
import clientSchema from "../../../targets/schemas/client.json" with { type: "json" };
import initSchema from "../../../targets/schemas/init.json" with { type: "json" };
import messagesSchema from "../../../targets/schemas/messages.json" with { type: "json" };
import optionsSchema from "../../../targets/schemas/options.json" with { type: "json" };
import platformSchema from "../../../targets/schemas/platform.json" with { type: "json" };
import programSchema from "../../../targets/schemas/program.json" with { type: "json" };
import shapesSchema from "../../../targets/schemas/shapes.json" with { type: "json" };
import { diagnose, type Diagnostic } from "../diagnostics/code.ts";
import type { Source } from "../text/source.ts";
import { targetInvalid, type TargetInvalid } from "./codes.ts";
import { parseJson, spanAt, type JsonPath, type ParsedJson } from "./parse-json.ts";
import { validateJson, type SchemaReference } from "./validate/validate-json.ts";
import type { SchemaTypes } from "./target-files.ts";

const schemas: Readonly<Record<keyof SchemaTypes, object>> = {
  program: programSchema,
  options: optionsSchema,
  init: initSchema,
  platform: platformSchema,
  shapes: shapesSchema,
  client: clientSchema,
  messages: messagesSchema,
};

/** A valid file, and the names that it refers to. */
export interface TargetFile<Value = unknown> {
  readonly json: ParsedJson<Value>;
  readonly references: readonly SchemaReference[];
}

/** Yields the errors of a file, and returns the file if there are none. */
export function* readTargetFile<Name extends keyof SchemaTypes>(
  source: Source,
  schemaFor: Name | ((value: unknown) => Name),
): Generator<Diagnostic, TargetFile<SchemaTypes[Name]> | undefined> {
  const parsed = parseJson(source);
  if ("problem" in parsed) {
    yield diagnose(targetInvalid, parsed.span, { problem: parsed.problem });
    return undefined;
  }
  const name = typeof schemaFor === "string" ? schemaFor : schemaFor(parsed.value);
  const { errors, references } = validateJson(schemas[name], parsed);
  for (const { span, data } of errors) yield diagnose(targetInvalid, span, data);
  return errors.length > 0 ? undefined : { json: parsed as ParsedJson<SchemaTypes[Name]>, references };
}

/** An error in a file that matches its schema, such as an unknown name. */
export function targetError(json: ParsedJson, path: JsonPath, data: TargetInvalid, part?: "key" | "value"): Diagnostic {
  return diagnose(targetInvalid, spanAt(json, path, part), data);
}

export function alreadyExists(
  json: ParsedJson,
  path: JsonPath,
  thing: "target" | "shape",
  name: string,
  part?: "key",
): Diagnostic {
  const problem = `${thing} ${JSON.stringify(name)} already exists`;
  return targetError(json, path, { problem, label: "already exists" }, part);
}
