// Everything written for released versions of mesosc still works: cluster files, command lines, targets and settings.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { describe as inWords } from "../../../src/compiler/diagnostics/describe.ts";
import { mesosc } from "../../helpers/cli.ts";
import { analysisOf, type Given } from "../../helpers/analyze.ts";
import { contentsOf, temporaryFolder } from "../../helpers/folder.ts";

const released = join(import.meta.dirname, "../../../fixtures/released");

/** The files that the commands use. */
const good = `cluster c { os = debian12 }
node m[1..3] at 10.0.0.[1..3]
ensemble main on m[1..3]
masters on m[1..3]
`;
const bad = good.replace("cluster c", "cluster b").replace(/masters.*/, "masters on m[1..3] { quorum = 1  prot = 3 }");
const unwise = `let release = 1.9.0
cluster w { os = debian12  versions { mesos = $release } }
node m1 at 10.0.0.1
ensemble main on m1
masters on m1 # mesosc: allow masters-single a test
`;
const project = {
  "good.mesos": good,
  "warn.mesos": unwise,
  "bad.mesos": bad,
  "ugly.mesos": "cluster c{os=debian12}\n",
  "s/warn.mesos": unwise,
  "s/attic/bad.mesos": bad,
  "s/mesosc.json":
    '{ "severities": { "framework-single": "off", "ensemble-single": "error" }, "exclude": ["attic/**"] }',
};

interface ClusterFiles {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  readonly given?: Given;
}

/** Errors that cannot be allowed, in clusters that never worked. */
const corrected = [
  // Masters in a different region from the leader exit.
  /^masters-regions:/,
  // The daemon cannot be started.
  /^value-too-long:/,
  // The agent exits.
  /^option-required: `(?:csi_plugin_config_dir|image_providers = docker)` requires/,
];

describe.each(["fdad47d", "dbf0407"])("input written for %s", (release) => {
  const read = (name: string): Buffer => readFileSync(join(released, release, name));

  test("cluster files that it accepted have no errors, or only errors that can be allowed", () => {
    const lines = gunzipSync(read("clusters.jsonl.gz")).toString().trim().split("\n");
    const refused = lines.flatMap((line) => {
      const { name, files, given } = JSON.parse(line) as ClusterFiles;
      return analysisOf(files, given)
        .diagnostics.filter(({ code }) => code.severity === "error" && code.allowable === false)
        .map((diagnostic) => `${diagnostic.code.code}: ${inWords(diagnostic).message}`)
        .filter((words) => !corrected.some((known) => known.test(words)))
        .map((words) => `${name}: ${words}`);
    });
    expect(lines.length).toBeGreaterThan(200);
    expect(refused).toEqual([]);
  });

  test("command lines have the same exit codes, and their JSON has the same keys", async () => {
    const folder = temporaryFolder(project);
    const commands = JSON.parse(read("commands.json").toString()) as readonly {
      readonly words: readonly string[];
      readonly exitCode: number;
      readonly keys?: readonly string[];
    }[];
    expect(commands.length).toBeGreaterThan(0);
    // Sequential, because some commands read what others write.
    for (const { words, exitCode, keys } of commands) {
      // In these versions, omitting the cluster file was an error. It defaults to the one in the directory.
      if (exitCode === 2 && words.length === 1) continue;
      // The default output directory is `out/`. This runs elsewhere, because later commands expect no `out/`.
      if (exitCode === 2 && words.join(" ") === "compile good.mesos") {
        expect(await mesosc(words, { folder: temporaryFolder(project) })).toMatchObject({ exitCode: 0 });
        continue;
      }
      const outcome = await mesosc(words, { folder, input: "cluster c{os=debian12}\n" });
      expect(outcome.exitCode, `${words.join(" ")}\n${outcome.messages}`).toBe(exitCode);
      if (keys !== undefined)
        expect(keysIn(JSON.parse(outcome.results)), words.join(" ")).toEqual(expect.arrayContaining([...keys]));
    }
  });
});

test("a custom framework copied from the Marathon target of fdad47d still compiles", async () => {
  const folder = temporaryFolder({
    "c.mesos": `${good}framework relay on m1 { task_launch_timeout = 5000  killsPerBatch = 7 }
framework relay as old on m2 { version = 1.4.13  killsPerBatch = 7 }
`,
  });
  const own = ["--targets", join(released, "fdad47d/targets")];
  const compiled = await mesosc(["compile", "c.mesos", "-o", "out", ...own], { folder });
  expect(compiled).toMatchObject({ exitCode: 0 });
  const files = contentsOf(join(folder, "out"));
  expect(files["m1/etc/default/marathon"]).toContain("TASK_LAUNCH_TIMEOUT");
  const plan = async () => (await mesosc(["plan", "c.mesos", "--from", "out", ...own], { folder })).results;
  expect(await plan()).toMatch(/^no changes/);
  // Its files resemble Marathon's, and manifests of earlier versions have no records.
  const manifest = join(folder, "out/mesosc.json");
  for (const key of ["programs", "fixed"]) {
    writeFileSync(manifest, readFileSync(manifest, "utf8").replaceAll(`"${key}":`, '"unknown":'));
    expect(await plan()).toMatch(/^no changes/);
  }
});

/** The paths of all keys: `diagnostics`, `diagnostics[].code`. */
function keysIn(value: unknown, path = ""): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => keysIn(item, `${path}[]`));
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, item]) => {
    const own = path === "" ? key : `${path}.${key}`;
    return [own, ...keysIn(item, own)];
  });
}
