// Validates JSON against a schema, and collects its references. This is the only module that loads ajv.
import { Ajv, type Options } from "ajv";
import { memoize } from "../../../support/memoize.ts";
import type { JsonPath, ParsedJson } from "../parse-json.ts";
import { describeErrors, pathOf } from "./schema-errors.ts";

/** With `verbose`, an error includes its schema, whose `expects` describes the valid values. */
export const ajvOptions: Options = {
  allErrors: true,
  verbose: true,
  strict: true,
  strictTypes: false,
  allowUnionTypes: true,
  keywords: [{ keyword: "expects", schemaType: "string" }],
};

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
  const ajv = new Ajv({ ...ajvOptions, passContext: true });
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
  return { errors: describeErrors(validate.errors ?? [], json), references: [] };
}
