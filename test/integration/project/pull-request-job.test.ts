// Runs the jobs for pull requests in docs/pipelines.md, in a fresh clone of a repository with two environments.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { mesosc } from "../../helpers/cli.ts";
import { temporaryFolder } from "../../helpers/folder.ts";
import { lacks } from "../../helpers/needs.ts";
import { runPullRequestJob, type System } from "../../helpers/pull-request-job.ts";

const prod = `cluster prod { os = ubuntu26.04  firewall = none }

node zk[1..3] at 10.0.0.[11..13]

ensemble main on zk* {
  maxClientCnxns = 60
}
`;

const staging = `include "prod.mesos"

amend cluster staging
amend node zk[1..3] at 10.1.0.[11..13]
`;

const update = ["compile", ".", "--format", "snapshot"];
const format = ["fmt", "."];
const newIds = "  ids = { zk1: 3, zk2: 2, zk3: 1 }\n";

/** Commits both environments with their snapshots, and proposes an edit, after which the author runs `commands`. */
async function propose(system: System, file: string, from: string, to: string, ...commands: (readonly string[])[]) {
  const folder = temporaryFolder({ "prod.mesos": prod, "staging.mesos": staging });
  const identity = ["-c", "user.name=A", "-c", "user.email=a@lab.test", "-c", "commit.gpgsign=false"];
  const git = (...words: string[]): void => void execFileSync("git", [...identity, ...words], { cwd: folder });
  expect(await mesosc(update, { folder })).toMatchObject({ exitCode: 0 });
  git("init", "--quiet", "--initial-branch", "main");
  git("add", ".");
  git("commit", "--quiet", "--message", "First");
  git("switch", "--quiet", "--create", "change");
  writeFileSync(join(folder, file), readFileSync(join(folder, file), "utf8").replace(from, to));
  for (const words of commands) expect(await mesosc(words, { folder })).toMatchObject({ exitCode: 0 });
  git("commit", "--quiet", "--all", "--message", "Second");

  const { passed, log, comments } = await runPullRequestJob(folder, { system });
  expect(comments, log).toHaveLength(1);
  const [, ofProd = "", ofStaging = ""] = comments.join("").split(/^## `\w+\.mesos`$/m);
  return { passed, log, ofProd, ofStaging };
}

describe.skipIf(lacks("git")).each(["github", "gitlab"] as const)("the job on %s", (system) => {
  test("passes for a harmless edit, and posts both plans", async () => {
    const { passed, log, ofProd, ofStaging } = await propose(system, "prod.mesos", "= 60", "= 100", update);
    expect(passed, log).toBe(true);
    for (const plan of [ofProd, ofStaging]) expect(plan).toContain("maxClientCnxns");
  });

  test("fails for an outdated snapshot", async () => {
    const { passed, log, ofProd } = await propose(system, "prod.mesos", "= 60", "= 100");
    expect(passed).toBe(false);
    expect(log).toMatch(/^prod\.snap is out of date[^]*^staging\.snap is out of date/m);
    expect(ofProd).toContain("maxClientCnxns");
  });

  test("fails for a blocked edit, and posts the blocked plans", async () => {
    const { passed, ofProd, ofStaging } = await propose(system, "prod.mesos", "  max", `${newIds}  max`, format);
    expect(passed).toBe(false);
    for (const plan of [ofProd, ofStaging]) expect(plan).toContain("### Blocked");
  });

  test.each(["prod", "staging"])("fails for a blocked edit of %s after --undeployed", async (name) => {
    const [file, hosts] = [`${name}.mesos`, "[11..13]"];
    const undeployed = ["compile", file, "-o", `${name}.snap`, "--undeployed"];
    const { passed, log, ofProd, ofStaging } = await propose(system, file, hosts, "[13,12,11]", undeployed);
    expect(passed).toBe(false);
    expect(log).toContain("prod.snap is up to date\nstaging.snap is up to date\n");
    expect([ofProd, ofStaging].map((plan) => plan.includes("### Blocked"))).toEqual([name === "prod", name !== "prod"]);
  });

  test("passes for a blocked edit with an `allow` comment", async () => {
    const allowed = `  # mesosc: allow myid-changed the ensemble is rebuilt\n${newIds}  max`;
    const { passed, log, ofProd } = await propose(system, "prod.mesos", "  max", allowed, format, update);
    expect(passed, log).toBe(true);
    expect(ofProd).not.toContain("### Blocked");
  });

  test("fails for a syntax error, and says which plan is missing", async () => {
    const { passed, ofProd, ofStaging } = await propose(system, "staging.mesos", "at 10", "at at 10");
    expect(passed).toBe(false);
    expect(ofProd).toContain("no changes");
    expect(ofStaging.trim()).toBe("An error prevents this plan. See the log of the job.");
  });
});
