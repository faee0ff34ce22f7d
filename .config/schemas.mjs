// Makes JSON Schemas of types. Comments become descriptions; tags such as `@pattern` become keywords.
import { join } from "node:path";
import { createFormatter, createParser, DEFAULT_CONFIG, SchemaGenerator } from "ts-json-schema-generator";
import ts from "typescript";

const root = join(import.meta.dirname, "..");

const config = { ...DEFAULT_CONFIG, topRef: false, sortProps: false };

/** What src/compiler/targets/validate/schema-errors.ts adds to JSON Schema. Other programs read the schemas of the output, and don't know these. */
const ownKeywords = ["expects", "refersTo", "keysReferTo"];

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
    ofOutput: (name) => withWholeNumbers(generate(name, { ...config, expose: "none", additionalProperties: true })),
    ofTargetFile: (name) => withSchemaKey(generate(name, { ...config, extraTags: ownKeywords })),
  };
}

/** An object with known keys can name its schema, for editors. */
function withSchemaKey(schema) {
  if (schema.properties === undefined) return schema;
  return { ...schema, properties: { $schema: { type: "string" }, ...schema.properties } };
}

/** All numbers in what commands print are whole. */
function withWholeNumbers(schema) {
  const whole = (type) => (type === "number" ? "integer" : type);
  return JSON.parse(JSON.stringify(schema), (key, value) => {
    if (key !== "type") return value;
    return Array.isArray(value) ? value.map(whole) : whole(value);
  });
}
