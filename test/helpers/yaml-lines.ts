// Locates a value of the built-in data in its YAML source.
import type { JsonPath } from "../../src/compiler/targets/parse-json.ts";
import { schemaName, wrappedSchemas } from "../../src/compiler/targets/parse-yaml.ts";
import { entryOf, parseYaml } from "../../src/readers/hosts/containers/compose/yaml.ts";
import { fromFile } from "../../src/readers/hosts/syntax/traced.ts";

/**
 * The line that defines the value at `path` in the equivalent JSON, following aliases and merge keys. If there is no such value, the
 * line of the closest enclosing one.
 */
export function yamlLineAt(text: string, path: JsonPath): number {
  const parsed = parseYaml(fromFile("", text));
  let parent: unknown = "fields" in parsed ? parsed.fields : undefined;
  let offset = text.search(/^[^#\s]/m);
  for (const step of [...wrappedSchemas.filter((name) => name === schemaName(text)), ...path]) {
    const { key, value, sourceText } = entryOf(parent, step);
    const { origin } = key ?? sourceText;
    if (origin?.kind !== "slice") break;
    [parent, offset] = [value, origin.start];
  }
  return text.slice(0, offset).split("\n").length;
}
