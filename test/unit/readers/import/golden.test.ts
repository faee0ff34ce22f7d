// Golden tests of `mesosc import` on realistic configurations. `UPDATE=1` rewrites the expected output.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import fastGlob from "fast-glob";
import { describe, expect, test } from "vitest";
import { inVersionRange } from "../../../../src/compiler/catalog/version.ts";
import { currentVersion } from "../../../../src/compiler/checks/versions/lifecycle.ts";
import { linkedBuiltinTargets } from "../../../../src/compiler/workspace/workspace.ts";
import type { PlanJson } from "../../../../src/operations/plan/output/plan-json.ts";
import { mesosc } from "../../../helpers/cli.ts";
import { temporaryFolder } from "../../../helpers/folder.ts";
import { readGoldenCase } from "../../../helpers/golden-case.ts";
import { inputTitle, writeInput } from "./hosts.ts";

/**
 * A fixture has the hosts' files: `-- m1 m2 /etc/mesos/zk --`, or `-- m1 /etc/x -> /y --` for a link. `{node}` in a file is the
 * node's name, and a path that ends with a slash is an empty directory. The output is `-- cluster.mesos --`, and `-- terminal --`
 * with the exit code. A version that import must guess appears as `{newest mesos tarball}`: the recommended or latest one
 * with that packaging.
 */
const placeholder = /\{newest \S+ \w+\}/g;
const folder = join(import.meta.dirname, "../../../../fixtures/imports");
const cases = fastGlob.sync("*.golden", { cwd: folder }).sort();

describe.each(cases)("%s", (name) => {
  const path = join(folder, name);
  const written = readFileSync(path, "utf8");
  const { question, parts } = readGoldenCase(written);
  test(question.trim(), async () => {
    const home = temporaryFolder();
    const nodes = join(home, "nodes");
    for (const part of parts) writeInput(nodes, part);
    const { exitCode, messages } = await mesosc(["import", "nodes", "-o", "cluster.mesos"], { folder: home });
    await expectSafe(home, messages);
    const outputs: Readonly<Record<string, string>> = {
      "cluster.mesos": readFileSync(join(home, "cluster.mesos"), "utf8"),
      terminal: `${messages}exit code ${String(exitCode)}\n`,
    };
    const inputs = parts
      .filter(({ title }) => inputTitle.test(title))
      .map(({ title, text }) => `-- ${title} --\n${text}`);
    const output = Object.entries(outputs).map(([title, text]) => `-- ${title} --\n${text}`);
    const actual = [question, ...inputs, ...output].join("");
    if (process.env["UPDATE"] === "1") writeFileSync(path, withPlaceholders(actual, written));
    else expect(actual).toBe(written.replaceAll(placeholder, releaseFor));
  });
});

function releaseFor(text: string): string {
  const [, program, packaging = ""] = text.slice(1, -1).split(" ");
  const target = [...linkedBuiltinTargets().daemons.values()].find((each) => each.program === program);
  const layouts = target?.packagings[packaging] ?? [];
  const releases = target?.releases.filter((release) => layouts.some((each) => inVersionRange(each, release))) ?? [];
  return (target && currentVersion({ ...target, releases, testedReleases: [] })) ?? releases.at(-1) ?? text;
}

/** Preserves a fixture's placeholders when it is rewritten. */
function withPlaceholders(actual: string, written: string): string {
  let updated = actual;
  for (const [text] of written.matchAll(placeholder)) updated = updated.replaceAll(releaseFor(text), text);
  return updated;
}

/**
 * Asserts that the state file contains no secrets, and that the plan for the new cluster file has no unexpected blockers and
 * changes no option or variable, unless the import's report warns of a difference.
 */
async function expectSafe(home: string, report: string): Promise<void> {
  const copy = readFileSync(join(home, "out.deployed"), "utf8");
  const secrets = fastGlob
    .sync("secrets/*", { cwd: home })
    .map((path) => readFileSync(join(home, path), "utf8").trim());
  expect(secrets.filter((secret) => copy.includes(secret))).toEqual([]);
  const plan = await mesosc(["plan", "cluster.mesos", "--format", "json"], { folder: home });
  // Planning and compiling fail until the user replaces an invalid setting.
  if (readFileSync(join(home, "cluster.mesos"), "utf8").includes("replace this invalid setting"))
    expect(plan.exitCode).toBe(1);
  else {
    const { decisions, changes } = JSON.parse(plan.results) as PlanJson;
    const names = changes.flatMap(({ differences }) => differences.map(({ name }) => name));
    const changed = names.filter((name) => !/^(?:service|packaging|init)$/.test(name));
    if (!report.includes("the first rollout applies these differences")) expect(changed).toEqual([]);
    // Expected blockers: agents move out of their containers, and two agents that shared a task location get separate ones.
    const known = /containers that are already running$|executors and their tasks stop with the agent's container/;
    expect(decisions.filter(({ message }) => !known.test(message))).toEqual([]);
  }
}
