// The command lines and the flags of the previous release still work.
import { expect, test } from "vitest";
import { commands } from "../../src/surfaces/cli/commands.generated.ts";
import { buildParser } from "../../src/surfaces/cli/parser.ts";
import type { CliContext } from "../../src/compiler/cli-context.ts";
import { mesosc } from "../helpers/cli.ts";
import { temporaryFolder } from "../helpers/folder.ts";
import { usageByCommand, type Flag, type Usage } from "./record/flags.ts";
import { keysIn, project } from "./record/projects.ts";
import { previous } from "./releases.ts";

test("command lines of the previous release keep their exit codes and JSON keys", async () => {
  const folder = temporaryFolder(project);
  const recorded = previous.json("commands.json") as readonly {
    readonly words: readonly string[];
    readonly exitCode: number;
    readonly keys?: readonly string[];
  }[];
  expect(recorded.length).toBeGreaterThan(10);
  const findings: string[] = [];
  // Sequential, because some commands read what others write.
  for (const { words, exitCode, keys = [] } of recorded) {
    const outcome = await mesosc(words, { folder, input: "cluster c{os=debian12}\n" });
    const found = new Set(keys.length > 0 ? keysIn(JSON.parse(outcome.results || "{}")) : []);
    if (outcome.exitCode !== exitCode)
      findings.push(`${words.join(" ")}: exits with ${outcome.exitCode}, not ${exitCode}`);
    findings.push(...keys.filter((key) => !found.has(key)).map((key) => `${words.join(" ")}: lacks ${key}`));
  }
  previous.expectOnlyExceptions("command lines", findings);
});

test("the commands and flags of the previous release are accepted", async () => {
  const loaded = await Promise.all([...commands.values()].map((load) => load()));
  const today = usageByCommand(buildParser(loaded, {} as CliContext, () => undefined));
  const recorded = previous.json("flags.json") as readonly (readonly [string, Usage])[];
  expect(recorded.map(([command]) => command)).toContain("compile");
  const findings = recorded.flatMap(([command, old]) => {
    const usage = today[command];
    return (usage === undefined ? ["is removed"] : usageGaps(old, usage)).map((gap) => `${command} ${gap}`);
  });
  previous.expectOnlyExceptions("flags", findings);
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
