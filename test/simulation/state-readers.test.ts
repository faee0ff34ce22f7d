// The compiler and the executor accept the same state files, and report the same line and reason for the others.
import { readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readState } from "../../src/compiler/emit/state-file.ts";
import type { ServiceRecord } from "../../src/compiler/record/record.ts";
import { Secret } from "../../src/support/secret.ts";
import { temporaryFolder } from "../helpers/folder.ts";
import { lacks } from "../helpers/needs.ts";
import { simulate } from "./driver.ts";
import { serviceLine } from "../../src/operations/state/lines.ts";

function fixtures(kind: "released" | "valid" | "invalid"): string[] {
  const folder = join(import.meta.dirname, "../../fixtures/state-files", kind);
  return readdirSync(folder).map((name) => join(folder, name));
}

const secret = new Secret("opensesame");

/** No real service has all fields. The type requires adding each new field here. */
const complete: Required<ServiceRecord> = {
  name: "zookeeper",
  program: "zookeeper",
  role: "main",
  instance: "main",
  release: "3.8.0",
  packaging: "custom",
  init: "systemd",
  user: "zookeeper",
  id: 1,
  switchedOff: "other",
  limits: { open_files: "16384" },
  options: {
    "server.1": { host: "z1", ports: "2888:3888", others: "z1b:2888:3888", client: "2181" },
    zk: { servers: ["z1:2181"], path: "/mesos", login: secret },
    repeated: ["plain", secret],
  },
  environment: { TOKEN: secret },
  launch: { main_class: "Main" },
  jvm: ["-Xmx1g", secret],
  peerCredentials: { presents: secret, accepts: [secret] },
  ca: "Z3h",
  files: "drifted",
  predecessor: { kind: "runit", name: "zk", image: "zk", entryPoint: "Main", configuration: "/c", bootFiles: ["/b"] },
  clients: [
    { name: "k", ensemble: "e", servers: [], path: "", tls: true, tlsVersions: [], user: "", timeout: 1, maxBuffer: 1 },
  ],
  access: { credentials: { kafka: secret } },
  ensembles: { zk: "main" },
  aliasedServers: ["z1:2181"],
  consents: ["state-moved:5d2c01ab"],
  references: { zk: "env:ZK" },
  joined: 1,
};
const line = serviceLine("c", { name: "z1", address: "10.0.0.1", unreached: "2026-12-21" }, complete, () => "k:d");
const withField = (key: string, json: string): string => `{"${key}":${json},${line.slice(1)}`;

/** Undefined removes the field. */
const replacements = [undefined, null, true, 0, 7, 1.5, "", "x", [], [1], {}, { x: 1 }, { secret: "x" }];

/** Copies of the value in which one field is replaced. Skips the fields in `seen`. */
function* mutations(value: unknown, path: string, seen: Set<string>): Iterable<unknown> {
  if (!seen.has(path)) yield* replacements;
  seen.add(path);
  if (typeof value !== "object" || value === null) return;
  for (const [key, item] of Object.entries(value)) {
    for (const each of mutations(item, `${path}.${key}`, seen))
      yield Array.isArray(value) ? value.with(Number(key), each) : { ...value, [key]: each };
  }
}

function written(texts: readonly string[]): string[] {
  const files = Object.fromEntries(texts.map((text, index) => [`${index}.deployed`, text]));
  const folder = temporaryFolder(files);
  return Object.keys(files).map((name) => join(folder, name));
}

/** The line and the reason, without the remedy. */
function reasonIn(message: string): string {
  return /\.deployed:(\d+: .*?)(?:\. [A-Z]|$)/m.exec(message)?.[1] ?? message;
}

/** The number of records, or the reason for rejecting the file. */
type Verdict = number | string;

function compilerVerdict(path: string): Verdict {
  try {
    return readState({ root: path.replace(/\.deployed$/, ""), shown: "out" }).length;
  } catch (error) {
    return reasonIn(String(error));
  }
}

async function executorVerdicts(paths: readonly string[]): Promise<Verdict[]> {
  const results = await simulate<Verdict[]>({ do: "read", paths });
  return results.map((result) => (typeof result === "string" ? reasonIn(result) : result));
}

async function commonVerdicts(paths: readonly string[]): Promise<Verdict[]> {
  const verdicts = await executorVerdicts(paths);
  for (const [index, path] of paths.entries())
    expect(verdicts[index], readFileSync(path, "utf8")).toBe(compilerVerdict(path));
  return verdicts;
}

describe.skipIf(lacks("python3"))("both readers of the state file", () => {
  test("accept the valid files, and those of released versions", async () => {
    for (const verdict of await commonVerdicts([...fixtures("valid"), ...fixtures("released")]))
      expect(verdict).toBeTypeOf("number");
  });

  test("report the line that each invalid file has in its name", async () => {
    const paths = fixtures("invalid");
    const numbers = (await commonVerdicts(paths)).map((verdict) => /^(\d+): /.exec(String(verdict))?.[1]);
    expect(numbers).toEqual(paths.map((path) => /line-(\d+)\.deployed$/.exec(path)?.[1]));
  });

  test("agree on every mutation of every field", async () => {
    const released = fixtures("released").flatMap((path) => readFileSync(path, "utf8").trim().split("\n"));
    const ended = { node: "z1", ended: "2026-12-21", service: { name: "zookeeper", program: "x", instance: "x" } };
    const seen = new Set<string>();
    const mutated = [line, ...released].flatMap((each) => [...mutations(JSON.parse(each), "", seen)]);
    mutated.push(...mutations(ended, "ended", seen));
    const verdicts = await commonVerdicts(written(mutated.map((each) => JSON.stringify(each ?? null))));
    expect(verdicts).toContain(1);
    expect(verdicts).toContain("1: the state file is damaged: `service.clients[0].tls` must be true or false");
  });

  test("agree on which lines describe the same service", async () => {
    const first = { node: "x", address: "x", service: { name: "zookeeper", program: "zookeeper", instance: "" } };
    const pairs = [...mutations(first, "", new Set()), { ...first, node: "renamed" }].map((second) => [first, second]);
    await commonVerdicts(written(pairs.map((pair) => pair.map((each) => JSON.stringify(each)).join("\n"))));
  });

  test("agree where the JSON parsers, numbers and strings of their languages differ", async () => {
    const numbers = ["1.0", "1e0", "-0", "1e400", "9".repeat(5000), "NaN", "-Infinity", "true"];
    const texts = [
      ...numbers.flatMap((json) => [
        line.replace('"id":1', `"id":${json}`),
        withField("new", json),
        `${withField("new", "1")}\n${withField("new", json)}`,
      ]),
      ...['"٢٠٢٦-١٢-٢١"', '"2026-12-21\\n"'].map((json) => withField("ended", json)),
      ...["\uFEFF\uFEFF", " \uFEFF", "\t", "\f", "\u00A0", "\r\r\n"].map((prefix) => prefix + line),
      ...['"x"', "1"].map((json) => line.replace('"options":{', `"options":{"__proto__":${json},`)),
      withField("new", '"\\ud800"'),
    ];
    await commonVerdicts(written(texts));
  });

  test("reject a broken symbolic link", async () => {
    const path = join(temporaryFolder(), "out.deployed");
    symlinkSync("nowhere", path);
    for (const verdict of [compilerVerdict(path), ...(await executorVerdicts([path]))])
      expect(verdict).toContain("it is a broken symbolic link");
  });
});
