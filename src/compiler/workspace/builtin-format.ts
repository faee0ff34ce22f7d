// The format of the built-in data when mesosc runs from its sources.
// The build compiles the YAML to JSON and replaces this module (scripts/targets.ts), so the bundles parse no YAML.
import { parseYaml } from "../targets/parse-yaml.ts";
import type { DataFormat } from "../targets/read-folder.ts";

/** JSON by YAML source. Tests read the built-in targets many times in one process. */
const compiled = new Map<string, string>();

export const builtinFormat: DataFormat = {
  extension: ".yaml",
  toJson(text, file) {
    const json = compiled.get(text) ?? JSON.stringify(parseYaml(text, file));
    compiled.set(text, json);
    return json;
  },
};
