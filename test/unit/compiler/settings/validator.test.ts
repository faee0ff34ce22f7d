// mesosc.json has a generated validator, because loading ajv would slow down every command.
import { join } from "node:path";
import { buildSync } from "esbuild";
import { expect, test } from "vitest";
import schema from "../../../../src/compiler/settings/settings.schema.json" with { type: "json" };
import { validateSettings } from "../../../../src/compiler/settings/validator.generated.ts";
import { parseJson } from "../../../../src/compiler/targets/parse-json.ts";
import { describeErrors } from "../../../../src/compiler/targets/validate/schema-errors.ts";
import { validateJson } from "../../../../src/compiler/targets/validate/validate-json.ts";

test("the generated validator reports the same errors as ajv", () => {
  const values = [null, true, 1, "", "off", "of", "😀", [], {}];
  const members = values.flatMap((value) => [value, [value], { "a/~b": value }]);
  const keys = ["$schema", "severities", "exclude", "excludes"];
  for (const value of [...values, ...keys.flatMap((key) => members.map((member) => ({ [key]: member })))]) {
    const text = JSON.stringify(value);
    const json = parseJson({ uri: "mesosc.json", name: "mesosc.json", text });
    if ("problem" in json) throw new Error(json.problem);
    validateSettings(json.value);
    expect(describeErrors(validateSettings.errors ?? [], json), text).toEqual(validateJson(schema, json).errors);
  }
});

test("reading the settings doesn't load ajv", () => {
  const entryPoints = [join(import.meta.dirname, "../../../../src/compiler/settings/read-settings.ts")];
  const { metafile } = buildSync({ entryPoints, bundle: true, platform: "node", write: false, metafile: true });
  expect(Object.keys(metafile.inputs).filter((path) => path.includes("node_modules/ajv/"))).toEqual([]);
});
