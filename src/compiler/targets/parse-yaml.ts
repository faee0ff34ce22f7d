// Parses the YAML sources of the built-in data. docs/internals/new-releases.md describes the format.
import { CORE_SCHEMA, load, Type, YAMLException, type LoadOptions } from "js-yaml";
import { isObject } from "../../support/json.ts";

const mergeKey = new Type("tag:yaml.org,2002:merge", { kind: "scalar", resolve: (data) => data === "<<" });

/** YAML 1.2 with merge keys (`<<`). Without timestamps, so that every value is valid JSON. */
const schema = CORE_SCHEMA.extend({ implicit: [mergeKey] });

/** These files have their content under a key with the name of their schema, because it can't contain `definitions`. */
export const wrappedSchemas: readonly string[] = ["options", "messages", "shapes"];

/** Returns the content of the equivalent JSON file. Throws an error that starts with `FILE:LINE:` if the YAML is invalid. */
export function parseYaml(text: string, file: string, listener?: LoadOptions["listener"]): unknown {
  let document: unknown;
  try {
    document = load(text, listener === undefined ? { schema } : { schema, listener });
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    // An error about the whole file, such as a second document, has no position.
    const { line = 0 } = (error.mark as YAMLException["mark"] | undefined) ?? {};
    throw new Error(`${file}:${line + 1}: ${error.reason}`, { cause: error });
  }
  if (!isObject(document)) throw new Error(`${file}:1: expected a mapping`);
  const { definitions: _definitions, ...content } = document;
  const name = schemaName(text);
  if (name === undefined) return content;
  if (!wrappedSchemas.includes(name)) return { $schema: `../schemas/${name}.json`, ...content };
  if (Object.keys(content).join() !== name)
    throw new Error(`${file}:1: expected only the keys "definitions" and "${name}"`);
  return content[name];
}

/** The schema that the first line declares for editors. */
export function schemaName(text: string): string | undefined {
  return /^# yaml-language-server: \$schema=.*\/(\w+)\.json/.exec(text)?.[1];
}
