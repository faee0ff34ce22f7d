// Makes JSON Schemas of types. Comments become descriptions; tags such as `@pattern` become keywords.
import { join } from "node:path";
import { createFormatter, createParser, DEFAULT_CONFIG, SchemaGenerator } from "ts-json-schema-generator";
import ts from "typescript";

const root = join(import.meta.dirname, "..");

const config = { ...DEFAULT_CONFIG, topRef: false, sortProps: false };

/** What src/compiler/targets/validate/validate-json.ts adds to JSON Schema. Other programs read the schemas of the output, and don't know these. */
const ownKeywords = ["expects", "refersTo", "keysReferTo"];

const forOutput = { expose: "none", additionalProperties: true, extraTags: ["open"] };

export function programOf(files) {
  return ts.createProgram(
    files.map((file) => join(root, file)),
    {
      strict: true,
      module: ts.ModuleKind.NodeNext,
      lib: ["lib.es2022.d.ts"],
      types: [],
      allowImportingTsExtensions: true,
      noEmit: true,
    },
  );
}

/** Reads the files, and returns functions that make the schema of a type in them. */
export function schemasIn(files) {
  const program = programOf(files);
  const generate = (name, settings) =>
    new SchemaGenerator(program, createParser(program, settings), createFormatter(settings), settings).createSchema(
      name,
    );
  return {
    // Later versions add keys to their output, which must stay valid.
    ofOutput: (name) => withOpenLists(withWholeNumbers(generate(name, { ...config, ...forOutput }))),
    ofTargetFile: (name) => withSchemaKey(generate(name, { ...config, extraTags: ownKeywords })),
  };
}

/** An object with known keys can name its schema, for editors. */
function withSchemaKey(schema) {
  if (schema.properties === undefined) return schema;
  return { ...schema, properties: { $schema: { type: "string" }, ...schema.properties } };
}

/** A list of values with the tag `@open` can grow, so its schema also accepts other strings. */
function withOpenLists(schema) {
  return JSON.parse(JSON.stringify(schema), (_, value) => {
    if (value?.open !== true) return value;
    const description = `${value.description ?? ""} Later versions can add values.`.trim();
    return { description, anyOf: [{ type: value.type, enum: value.enum }, { type: "string" }] };
  });
}

/** All numbers in what commands print are whole. */
function withWholeNumbers(schema) {
  const whole = (type) => (type === "number" ? "integer" : type);
  return JSON.parse(JSON.stringify(schema), (key, value) => {
    if (key !== "type") return value;
    return Array.isArray(value) ? value.map(whole) : whole(value);
  });
}
