// Runs the job for pull requests in docs/pipelines.md as a CI runner does: in a fresh clone, with its conditions and shell flags.
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { load } from "js-yaml";
import { currentRun } from "./test-run.ts";

const root = join(import.meta.dirname, "../..");

export type System = "github" | "gitlab";

export interface JobOptions {
  /** GitHub by default. */
  readonly system?: System;
  /** A built checkout of mesosc, which has the page and the program. By default, this one. */
  readonly release?: string;
  /** The reader's cluster files, which replace those that the page plans. */
  readonly clusterFiles?: readonly string[];
  /** The branch to merge into, `main` by default. */
  readonly base?: string;
}

export interface JobResult {
  readonly passed: boolean;
  /** Each step that ran, followed by its output. */
  readonly log: string;
  readonly comments: readonly string[];
}

interface Step {
  readonly run: string;
  readonly if?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** The steps that run commands. The runner's checkout is an action, which `runPullRequestJob` imitates. */
export function stepsOfJob(system: System, release = root): readonly Step[] {
  const page = readFileSync(join(release, "docs/pipelines.md"), "utf8");
  const file = system === "github" ? ".github/workflows/check.yml" : ".gitlab-ci.yml";
  const yaml = load(page.slice(page.indexOf(`# ${file}\n`)).split("\n```", 1)[0] ?? "");
  if (system === "gitlab") return (yaml as { check: { script: string[] } }).check.script.map((run) => ({ run }));
  const { steps } = (yaml as { jobs: { check: { steps: Partial<Step>[] } } }).jobs.check;
  return steps.filter((step): step is Step => step.run !== undefined);
}

/** The pull request proposes the commit that is checked out in `repository`. */
export async function runPullRequestJob(repository: string, options: JobOptions = {}): Promise<JobResult> {
  const { system = "github", release = root, clusterFiles, base = "main" } = options;
  const runner = mkdtempSync(join(currentRun().folders[1], "runner-"));
  try {
    const environment = setUpRunner(runner, release, base);
    const checkout = join(runner, "checkout");
    const clone = await run(["git", "clone", "--quiet", repository, checkout], runner, environment);
    if (!clone.passed) throw new Error(clone.output);

    const steps = stepsOfJob(system, release).map((step) => withClusterFiles(step, clusterFiles));
    let [passed, log] = [true, ""];
    for (const step of system === "github" ? steps : [inOneShell(steps)]) {
      if (!shouldRun(step, passed)) continue;
      const script = expand(step.run);
      const own = Object.fromEntries(Object.entries(step.env ?? {}).map(([name, value]) => [name, expand(value)]));
      // GitHub's default shell has no `pipefail`.
      const shell = system === "github" ? ["bash", "-e"] : ["bash", "-e", "-o", "pipefail"];
      const result = await run([...shell, "-c", `exec 2>&1\n${script}`], checkout, { ...environment, ...own });
      passed &&= result.passed;
      log += `$ ${script.trim()}\n${result.output}`;
    }
    const folder = join(runner, "comments");
    return { passed, log, comments: readdirSync(folder).map((name) => readFileSync(join(folder, name), "utf8")) };
  } finally {
    rmSync(runner, { recursive: true, force: true });
  }
}

/** Creates the programs that would use the network, and returns the job's variables. */
function setUpRunner(runner: string, release: string, base: string): NodeJS.ProcessEnv {
  const [bin, comments] = [join(runner, "bin"), join(runner, "comments")];
  // Both services reject an empty comment.
  const post = (file: string): string => `test -s "${file}" && cp "${file}" "$(mktemp "${comments}/XXXXXX")"`;
  const programs = {
    // git-install.test.ts runs the installation.
    npm: 'test "$1" = install',
    mesosc: `exec "${process.execPath}" "${release}/dist/mesosc.js" "$@"`,
    gh: `test "$1 $2 $3 $GH_TOKEN" = "pr comment 12 token" || exit 2
while test "$1" != --body-file; do shift || exit 2; done
${post("$2")}`,
    curl: `while test "$1" != --data-urlencode; do shift || exit 2; done\n${post("${2#body@}")}`,
  };
  for (const folder of [bin, comments]) mkdirSync(folder);
  for (const [name, script] of Object.entries(programs))
    writeFileSync(join(bin, name), `#!/bin/bash\n${script}\n`, { mode: 0o755 });
  return {
    ...process.env,
    PATH: `${bin}:${process.env["PATH"] ?? ""}`,
    NO_COLOR: "1",
    GITHUB_BASE_REF: base,
    CI_MERGE_REQUEST_TARGET_BRANCH_NAME: base,
  };
}

function withClusterFiles(step: Step, files: readonly string[] | undefined): Step {
  if (files === undefined) return step;
  return { ...step, run: step.run.replace(/\w+\.mesos(?: \w+\.mesos)*/, () => files.join(" ")) };
}

/** GitLab runs all lines in one shell, and stops at the first one that fails. */
function inOneShell(steps: readonly Step[]): Step {
  return { run: steps.map((step) => `${step.run}\n(exit $?) || exit`).join("\n") };
}

function shouldRun({ if: condition = "success()" }: Step, hasPassed: boolean): boolean {
  const expression = condition.replace(/^\$\{\{ (.*) \}\}$/, "$1");
  if (expression === "success()") return hasPassed;
  if (expression === "failure()") return !hasPassed;
  if (expression === "always()" || expression === "!cancelled()") return true;
  throw new Error(`unknown condition: ${condition}`);
}

const contexts = new Map([
  ["vars.MESOSC_URL", "mesosc"],
  ["github.token", "token"],
  ["github.event.number", "12"],
]);

function expand(text: string): string {
  return text.replaceAll(/\$\{\{ (.*?) \}\}/g, (_, name: string) => {
    const value = contexts.get(name);
    if (value === undefined) throw new Error(`unknown expression: ${name}`);
    return value;
  });
}

function run(
  [program = "", ...words]: readonly string[],
  cwd: string,
  env: NodeJS.ProcessEnv,
): Promise<{ readonly passed: boolean; readonly output: string }> {
  return new Promise((resolve) => {
    execFile(program, words, { cwd, env, maxBuffer: 1 << 26 }, (error, stdout, stderr) =>
      resolve({ passed: error === null, output: stdout + stderr }),
    );
  });
}
