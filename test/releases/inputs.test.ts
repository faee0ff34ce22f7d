// Everything written for a release still works: cluster files, command lines, flags, targets and settings.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { describe as inWords } from "../../src/compiler/diagnostics/describe.ts";
import { commands } from "../../src/surfaces/cli/commands.generated.ts";
import { buildParser } from "../../src/surfaces/cli/parser.ts";
import type { CliContext } from "../../src/compiler/cli-context.ts";
import { analysisOf, type Given } from "../helpers/analyze.ts";
import { mesosc } from "../helpers/cli.ts";
import { contentsOf, temporaryFolder } from "../helpers/folder.ts";
import { usageByCommand, type Flag, type Usage } from "./record/flags.ts";
import { good, keysIn, project } from "./record/projects.ts";
import { releaseOf, releasesWith } from "./releases.ts";

interface ClusterFiles {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  readonly given?: Given;
}

test.each(releasesWith("clusters.jsonl.gz"))(
  "cluster files of %s have only errors that can be allowed",
  (_, release) => {
    const lines = gunzipSync(readFileSync(join(release.folder, "clusters.jsonl.gz")))
      .toString()
      .trim()
      .split("\n");
    const refused = lines.flatMap((line) => {
      const { name, files, given } = JSON.parse(line) as ClusterFiles;
      return analysisOf(files, given)
        .diagnostics.filter(({ code }) => code.severity === "error" && code.allowable === false)
        .map((diagnostic) => `${diagnostic.code.code}: ${inWords(diagnostic).message} (${name})`);
    });
    expect(lines.length).toBeGreaterThan(200);
    release.expectOnlyExceptions("cluster files", refused);
  },
);

test.each(releasesWith("commands.json"))(
  "command lines of %s keep their exit codes and JSON keys",
  async (_, release) => {
    const folder = temporaryFolder(project);
    const recorded = release.json("commands.json") as readonly {
      readonly words: readonly string[];
      readonly exitCode: number;
      readonly keys?: readonly string[];
    }[];
    expect(recorded.length).toBeGreaterThan(10);
    const findings: string[] = [];
    // Sequential, because some commands read what others write.
    for (const { words, exitCode, keys = [] } of recorded) {
      // This was a usage error, so later commands expect no `out/`.
      const isLoneCompile = exitCode === 2 && words.join(" ") === "compile good.mesos";
      const place = isLoneCompile ? temporaryFolder(project) : folder;
      const outcome = await mesosc(words, { folder: place, input: "cluster c{os=debian12}\n" });
      const found = new Set(keys.length > 0 ? keysIn(JSON.parse(outcome.results || "{}")) : []);
      if (outcome.exitCode !== exitCode)
        findings.push(`${words.join(" ")}: exits with ${outcome.exitCode}, not ${exitCode}`);
      findings.push(...keys.filter((key) => !found.has(key)).map((key) => `${words.join(" ")}: lacks ${key}`));
    }
    release.expectOnlyExceptions("command lines", findings);
  },
);

test.each(releasesWith("flags.json"))("the commands and flags of %s are accepted", async (_, release) => {
  const loaded = await Promise.all([...commands.values()].map((load) => load()));
  const today = usageByCommand(buildParser(loaded, {} as CliContext, () => undefined));
  const recorded = release.json("flags.json") as readonly (readonly [string, Usage])[];
  expect(recorded.map(([command]) => command)).toContain("compile");
  const findings = recorded.flatMap(([command, old]) => {
    const usage = today[command];
    return (usage === undefined ? ["is removed"] : usageGaps(old, usage)).map((gap) => `${command} ${gap}`);
  });
  release.expectOnlyExceptions("flags", findings);
});

function usageGaps(old: Usage, { operands, flags }: Usage): readonly string[] {
  const gaps: string[] = [];
  if (operands.min > old.operands.min) gaps.push("requires more operands");
  if ((operands.max ?? Infinity) < (old.operands.max ?? Infinity)) gaps.push("accepts fewer operands");
  for (const [name, { isMandatory }] of Object.entries(flags))
    if (isMandatory && !old.flags[name]?.isMandatory) gaps.push(`${name} is mandatory`);
  for (const [name, before] of Object.entries(old.flags)) {
    const flag = flags[name];
    gaps.push(...(flag === undefined ? ["is removed"] : flagGaps(before, flag, old)).map((gap) => `${name} ${gap}`));
  }
  return gaps;
}

function flagGaps(
  old: Flag,
  { value, isVariadic, choices, conflicts = [] }: Flag,
  { flags }: Usage,
): readonly string[] {
  const gaps: string[] = [];
  const isRelaxed = old.value === "required" && value === "optional";
  if ((value !== old.value && !isRelaxed) || isVariadic !== old.isVariadic)
    gaps.push("takes a different number of values");
  for (const choice of old.choices ?? ["other values"])
    if (choices?.includes(choice) === false) gaps.push(`rejects ${choice}`);
  for (const other of conflicts)
    if (other in flags && old.conflicts?.includes(other) !== true) gaps.push(`conflicts with ${other}`);
  return gaps;
}

test("a custom framework copied from the Marathon target of 0.1.0 still compiles", async () => {
  const folder = temporaryFolder({
    "c.mesos": `${good}framework relay on m1 { task_launch_timeout = 5000  killsPerBatch = 7 }
framework relay as old on m2 { version = 1.4.13  killsPerBatch = 7 }
`,
  });
  const own = ["--targets", join(releaseOf("0.1.0").folder, "targets")];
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
