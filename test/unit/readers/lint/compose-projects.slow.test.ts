// Which files and services of a Compose project `mesosc check` compares, and which of Compose's own errors it reports.
import { expect, test } from "vitest";
import { acceptedKeys, rejectedKeys, serviceWithKeys } from "../../../helpers/compose-keys.ts";
import { checkFiles, mistakesIn, problemsIn, type Files } from "../../../helpers/daemon-files.ts";

const servers = "server.1=z1:2888:3888;2181 server.2=z2:2888:3888;2181 server.3=z3:2888:3888;2181";

/** One line. */
function service(name: string, id: number | string, keys = "", image = "zookeeper:3.9.4"): string {
  return `  ${name}: {image: "${image}", ${keys}environment: {ZOO_MY_ID: "${id}", ZOO_SERVERS: "${servers}"}}\n`;
}

const ensemble = (ids: readonly (number | string)[] = [1, 2, 3], keys = "", image?: string): string =>
  `services:\n${ids.map((id, index) => service(`z${index + 1}`, id, keys, image)).join("")}`;
const setId = (id: number): string => `services:\n  z3:\n    environment: {ZOO_MY_ID: ${id}}\n`;

async function findProblems(files: Files, words?: readonly string[]): Promise<readonly string[]> {
  return (await problemsIn(files, words)).filter((problem) => /^error|myid|compose-|mismatch|quorum/.test(problem));
}

test.each<[string, Files, string]>([
  ["an override", { "compose.yaml": ensemble(), "compose.override.yaml": setId(2) }, "compose.override.yaml:3"],
  ["an overlay", { "compose.yaml": ensemble(), "compose.prod.yaml": setId(2) }, "compose.prod.yaml:3"],
  ["an overlay with any name", { "base.yml": ensemble(), "prod.yml": setId(2), "dev.yml": setId(3) }, "prod.yml:3"],
  ["a second document", { "compose.yaml": `${ensemble()}---\n${setId(2)}` }, "compose.yaml:8"],
  [
    "`COMPOSE_FILE`",
    { ".env": "COMPOSE_FILE=a/b.yml:a/c.yml", "a/b.yml": ensemble(), "a/c.yml": setId(2) },
    "a/c.yml:3",
  ],
  [
    "an image in `.env`",
    { "compose.yaml": ensemble([1, 2, 2], "", "$IMAGE"), ".env": "IMAGE=zookeeper:3.9.4" },
    "compose.yaml:4",
  ],
  [
    "a file that only includes",
    { "compose.yaml": "include: [a/b.yml]", "a/b.yml": ensemble([1, 2, "$ID"]), ".env": "ID=2" },
    ".env:1",
  ],
  [
    "the `.env` of an included file",
    { "compose.yaml": "include: [a/b.yml]", "a/b.yml": ensemble([1, 2, "$ID"]), "a/.env": "ID=2" },
    "a/.env:1",
  ],
  [
    "one profile",
    { "compose.yaml": ensemble([1, 2, 2], "profiles: [a], ") + service("old", 1, "profiles: [b], ") },
    "compose.yaml:4",
  ],
  [
    "`COMPOSE_PROFILES`",
    {
      "compose.yaml": ensemble([1]) + service("z2", 2, "profiles: [a], ") + service("z3", 2, "profiles: [b], "),
      ".env": "COMPOSE_PROFILES=a,b",
    },
    "compose.yaml:4",
  ],
])("finds a repeated ID with %s", async (_, files, place) => {
  expect(await findProblems(files)).toEqual([`error myid-duplicate ${place}`]);
});

test("reads an overlay only if it is named, and then finds its base", async () => {
  const files = { "compose.yaml": ensemble(), "compose.prod.yaml": setId(2) };
  expect(await findProblems(files, ["compose.yaml"])).toEqual([]);
  for (const words of [Object.keys(files), ["compose.prod.yaml"]])
    expect(await findProblems(files, words)).toEqual(["error myid-duplicate compose.prod.yaml:3"]);
});

test("gives only a notice if an overlay fits several bases", async () => {
  const files = { "a.yml": ensemble(), "b.yml": ensemble(), "prod.yml": setId(2) };
  expect(await findProblems(files)).toEqual([]);
  expect(await mistakesIn(files)).toContain("information myid-duplicate prod.yml:3");
});

test("prints a mistake of the base once", async () => {
  const overlay = "services:\n  z1: {restart: always}\n";
  const files = { "compose.yaml": ensemble([1, 2, 2]), "compose.a.yaml": overlay, "compose.b.yaml": overlay };
  const { diagnostics } = await checkFiles(files);
  expect(diagnostics).toEqual((await checkFiles({ "compose.yaml": files["compose.yaml"] })).diagnostics);
});

test.each<[string, Files]>([
  [
    "alternative profiles",
    {
      "compose.yaml":
        ensemble([1, 2]) + service("z3", 3, "profiles: [a], ") + service("new", 3, "hostname: z3, profiles: [b], "),
    },
  ],
  ["an override that corrects the base", { "compose.yaml": ensemble([1, 2, 2]), "compose.override.yml": setId(3) }],
  ["a removed service", { "compose.yaml": `${ensemble()}${service("z4", 3)}---\nservices: {z4: !reset null}` }],
  [
    "an overlay that only changes the image",
    {
      "compose.yaml":
        "services: {z: {image: confluentinc/cp-zookeeper:7.4.0, environment: [ZOOKEEPER_CLIENT_PORT=2181]}}",
      "compose.new.yaml": "services: {z: {image: confluentinc/cp-zookeeper:7.5.0}}",
    },
  ],
  [
    "a variable of the shell in an `env_file`",
    {
      "compose.yaml": ensemble([1, 2]) + "  z3: {image: zookeeper:3.9.4, env_file: z.env}",
      "z.env": `ZOO_MY_ID=$ID\nZOO_SERVERS=${servers}`,
    },
  ],
  ["an unrelated invalid file", { "compose.yaml": ensemble(), "web/compose.yaml": "services:\n  a: [" }],
])("accepts %s", async (_, files) => {
  expect(await findProblems(files)).toEqual([]);
});

test("reports invalid YAML in an override", async () => {
  const files = { "compose.yaml": ensemble(), "compose.override.yaml": "services:\n  a: b: c\n" };
  expect(await findProblems(files)).toEqual(["error syntax-error compose.override.yaml:2"]);
});

test("lists the overlays beyond the limit as skipped", async () => {
  const overlays = Array.from({ length: 30 }, (_, index) => [`compose.${index}.yaml`, setId(3)] as const);
  const { skipped = [] } = await checkFiles({
    "compose.yaml": `${ensemble()}#${"x".repeat(100_000)}`,
    ...Object.fromEntries(overlays),
  });
  expect(skipped.length).toBeGreaterThan(15);
  expect(new Set(skipped.map(({ reason }) => reason))).toEqual(new Set(["partly-checked"]));
});

test.each(rejectedKeys)("reports that Compose rejects %j", async (keys, line) => {
  const problems = await findProblems({ "compose.yaml": serviceWithKeys(keys) });
  expect(problems.filter((each) => each.includes("compose-"))).toEqual([
    `error compose-invalid compose.yaml:${line + 3}`,
  ]);
});

test.each(acceptedKeys)("accepts %j, as Compose does", async (keys) => {
  expect(
    (await findProblems({ "compose.yaml": serviceWithKeys(keys) })).filter((each) => each.includes("compose-")),
  ).toEqual([]);
});

test("only warns about a missing declaration in a file that needs `--file`", async () => {
  expect(await findProblems({ "zk.yml": serviceWithKeys("networks: [back]") })).toEqual([
    "warning compose-invalid zk.yml:4",
  ]);
});

test("masks a password in a rejected item", async () => {
  const report = await checkFiles({ "compose.yaml": serviceWithKeys("environment:\n  - ZOO_PASSWORD=hunter2: x") });
  expect(JSON.stringify(report)).not.toContain("hunter2");
});

test.each([
  ["networks: [back], ", "networks:\n  back:\n"],
  ["volumes: ['logs:/logs'], ", "volumes:\n  logs:\n"],
])("an overlay without services can declare what %j refers to", async (keys, overlay) => {
  const files = { "compose.yaml": ensemble([1, 2, 3], keys), "compose.prod.yaml": overlay };
  for (const operand of [".", "compose.yaml"])
    expect((await findProblems(files, [operand])).filter((problem) => problem.startsWith("error"))).toEqual([]);
});
