// Compiles the schema of mesosc.json to a standalone validator. Loading ajv instead would slow down `check` by a third.
import { readFileSync } from "node:fs";
import { Ajv, type SchemaObject } from "ajv";
import standaloneCode from "ajv/dist/standalone/index.js";
import { ajvOptions } from "../src/compiler/targets/validate/validate-json.ts";

function printValidator(): string {
  const path = new URL("../src/compiler/settings/settings.schema.json", import.meta.url);
  const { $id: _, ...schema } = JSON.parse(readFileSync(path, "utf8")) as SchemaObject;
  // With `unicode`, `minLength` would import a function from ajv. The option is deprecated, which ajv would log.
  const ajv = new Ajv({ ...ajvOptions, unicode: false, logger: false, code: { source: true, esm: true } });
  const code = standaloneCode
    .default(ajv, ajv.compile(schema))
    .replace(
      /^"use strict";export const validate = (\w+);export default \w+;/,
      "export const validateSettings: ValidateFunction = $1;",
    );
  return `// Validates a mesosc.json. Generated from settings.schema.json by \`npm run generate\`.
// @ts-nocheck
import type { ValidateFunction } from "ajv";

${code}`;
}

export const settingsValidatorFiles = { "src/compiler/settings/validator.generated.ts": printValidator };
