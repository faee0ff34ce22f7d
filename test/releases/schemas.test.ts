// The JSON Schemas of the previous release accept today's output.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Ajv } from "ajv";
import { Ajv2020 } from "ajv/dist/2020.js";
import { beforeAll, expect, test } from "vitest";
import { mesosc } from "../helpers/cli.ts";
import { temporaryFolder } from "../helpers/folder.ts";
import { clusters, environment, project, withTls } from "./record/projects.ts";
import { previous, root } from "./releases.ts";
import { schemaGaps, type Schema } from "./schema-gaps.ts";

const three = "cluster c { os = debian12 }\nnode z[1..3] at 10.0.0.[1..3]\nensemble main on z*\n";
const files = {
  ...project,
  ...clusters,
  "tls.mesos": withTls,
  "three.mesos": three,
  "replaced.mesos": three.replaceAll("[1..3]", "[1,2,4]").replace("z*", "z* { ids = { z1: 1, z2: 2, z4: 4 } }"),
  "grown.mesos": clusters["clients.mesos"].replace("[1..3]", "[1..5]").replace("[11..13]", "[11..15]"),
};

/** Each schema, with commands whose output it describes. The other commands need hosts. */
const commands: Readonly<Record<string, readonly string[]>> = {
  "diagnostics.json": ["check bad.mesos --format json", "check warn.mesos --format json"],
  "plan.json": [
    "plan replaced.mesos --from three --format json",
    "plan grown.mesos --from clients --format json",
    "plan secrets.mesos --from cluster --format json",
  ],
  "ports.json": ["ports clients.mesos --format json"],
  "certs.json": ["certs tls.mesos --format json"],
  "export.json": ["export secrets.mesos"],
};
const outputs = new Map<string, unknown>();

beforeAll(async () => {
  let remove = (): void => undefined;
  const options = { folder: temporaryFolder(files, (each) => (remove = each)), environment };
  for (const name of ["three", "clients", "cluster"]) await mesosc(["compile", `${name}.mesos`, "-o", name], options);
  for (const line of Object.values(commands).flat())
    outputs.set(line, JSON.parse((await mesosc(line.split(" "), options)).results));
  remove();
});

type Recorded = Schema & { readonly $schema: string };

/** What today's schema describes, and the old one rejects. */
function describedGaps(name: string, old: Schema): readonly string[] {
  const path = join(root, "dist/schemas", name);
  if (!existsSync(path)) return ["is removed"];
  const current = JSON.parse(readFileSync(path, "utf8")) as Schema;
  if (name !== "settings.json") return schemaGaps(old, current);
  // Users write the settings, so today's schema is the reader, and may have more keys.
  return schemaGaps(current, old).filter((gap) => !gap.endsWith(" is removed"));
}

/** What the old schema rejects in the output of real commands, in the words of `schemaGaps`. */
function observedGaps(name: string, old: Recorded): readonly string[] {
  const lines = commands[name] ?? [];
  if (lines.length === 0) return [];
  const options = { strict: false, allErrors: true, verbose: true, meta: false, validateSchema: false };
  const validate = new (old.$schema.includes("2020") ? Ajv2020 : Ajv)(options).compile(old);
  const errors = lines.flatMap((line) => (validate(outputs.get(line)) ? [] : (validate.errors ?? [])));
  return errors.map(({ instancePath, keyword, message, params, data }) => {
    const path = instancePath.replaceAll(/\/\d+/g, "[]").replaceAll("/", ".");
    if (keyword === "additionalProperties") return `${path}.${String(params["additionalProperty"])} is new`;
    return `${path} ${keyword === "enum" ? `can be ${JSON.stringify(data)}` : message}`;
  });
}

test("the schemas of the previous release accept today's output", () => {
  const schemas = previous.json("schemas.json") as readonly (readonly [string, Recorded])[];
  expect(schemas.map(([name]) => name)).toContain("diagnostics.json");
  const findings = schemas.flatMap(([name, old]) =>
    [...describedGaps(name, old), ...observedGaps(name, old)].map((gap) => `${name} ${gap}`),
  );
  previous.expectOnlyExceptions("schemas", findings);
});

test("a list that can grow accepts a new value, and other lists don't", () => {
  const schema = JSON.parse(readFileSync(join(root, "dist/schemas/plan.json"), "utf8")) as Schema;
  const validate = new Ajv({ allowUnionTypes: true }).compile(schema);
  const plan = outputs.get(commands["plan.json"]?.[0] ?? "") as { readonly steps: readonly object[] };
  expect(plan.steps).toContainEqual(expect.objectContaining({ action: "extend", line: "server.4=10.0.0.4:2888:3888" }));
  const withStep = (change: object) => validate({ ...plan, steps: [{ ...plan.steps[0], ...change }] });
  expect([withStep({ action: "new" }), withStep({ wait: "new" })]).toEqual([true, false]);
});

test.each<[Schema, Schema, string]>([
  [{ enum: ["a"] }, { anyOf: [{ enum: ["a", "b"] }, { type: "string" }] }, '.key can be "b"'],
  [{ enum: ["a"] }, { type: "string" }, ".key can be string"],
  [{ type: "string" }, { type: ["string", "null"] }, ".key can be null"],
  [{ type: "array", items: { type: "integer" } }, { type: "array", items: { type: "number" } }, ".key[] can be number"],
  [{ type: "object", properties: { a: {} } }, { type: "object" }, ".key.a is removed"],
  [{ type: "object", additionalProperties: false }, { type: "object", properties: { a: {} } }, ".key.a is new"],
  [
    { type: "object", properties: { a: {} }, required: ["a"] },
    { type: "object", properties: { a: {} } },
    ".key.a can be missing",
  ],
])("the comparison of schemas finds %j → %j", (old, current, gap) => {
  const wrapped = (key: Schema): Schema => ({ type: "object", properties: { key } });
  expect(schemaGaps(wrapped(old), wrapped(current))).toEqual([gap]);
});
