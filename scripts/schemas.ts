// Makes JSON Schemas of types. Comments become descriptions; tags such as `@pattern` become keywords.
import { join } from "node:path";
import {
  createFormatter,
  createParser,
  DEFAULT_CONFIG,
  SchemaGenerator,
  type CompletedConfig,
  type Schema,
} from "ts-json-schema-generator";
import ts from "typescript";

const root = join(import.meta.dirname, "..");

const config = { ...DEFAULT_CONFIG, topRef: false, sortProps: false };

/** What src/compiler/targets/validate/validate-json.ts adds to JSON Schema. Other programs read the schemas of the output, and don't know these. */
const ownKeywords = ["expects", "refersTo", "keysReferTo"];

const forOutput = {
  expose: "none",
  additionalProperties: true,
  extraTags: ["open"],
} satisfies Partial<CompletedConfig>;

export function programOf(files: readonly string[]): ts.Program {
  return ts.createProgram(
    files.map((file) => join(root, file)),
    {
      strict: true,
      module: ts.ModuleKind.NodeNext,
      lib: ["lib.es2025.d.ts"],
      types: [],
      allowImportingTsExtensions: true,
      noEmit: true,
    },
  );
}

/** Reads the files, and returns functions that make the schema of a type in them. */
export function schemasIn(
  files: readonly string[],
): Readonly<Record<"ofOutput" | "ofTargetFile", (name: string) => Schema>> {
  const program = programOf(files);
  const generate = (name: string, settings: CompletedConfig): Schema =>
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
function withSchemaKey(schema: Schema): Schema {
  if (schema.properties === undefined) return schema;
  return { ...schema, properties: { $schema: { type: "string" }, ...schema.properties } };
}

/** A list of values with the tag `@open` can grow, so its schema also accepts other strings. */
function withOpenLists(schema: Schema): Schema {
  return JSON.parse(JSON.stringify(schema), (_, value: (Schema & { open?: unknown }) | null) => {
    if (value?.open !== true) return value;
    const description = `${value.description ?? ""} Later versions can add values.`.trim();
    return { description, anyOf: [{ type: value.type, enum: value.enum }, { type: "string" }] };
  }) as Schema;
}

/** All numbers in what commands print are whole. */
function withWholeNumbers(schema: Schema): Schema {
  const whole = (type: unknown): unknown => (type === "number" ? "integer" : type);
  return JSON.parse(JSON.stringify(schema), (key, value: unknown) => {
    if (key !== "type") return value;
    return Array.isArray(value) ? value.map(whole) : whole(value);
  }) as Schema;
}
