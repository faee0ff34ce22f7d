// `.ci/full` runs its parts, and ends with a table of their results.
import { spawn, spawnSync } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, rmSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";
import pLimit from "p-limit";
import { Command, Option } from "commander";
import glob from "fast-glob";
import { isPassed, readResult, summaryOf, type PartResult } from "./helpers/part-results.ts";
import { parts, releaseCheck, type Part } from "./levels.ts";

const root = join(import.meta.dirname, "..");
const output = join(root, "out/full");

/** The output of parts that run at the same time would be interleaved, so each of them gets a log. */
async function runPart(part: Part, seed: string, hasLog: boolean): Promise<PartResult> {
  const folder = join(output, part.name);
  const report = join(folder, "results.json");
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const env = {
    ...process.env,
    ...part.environment,
    // An empty value selects the simulators.
    ...(part.usesRealMesos === true ? {} : { MESOSC_DAEMONS: "" }),
    FUZZ: part.isSeeded === true ? seed : undefined,
    // Vitest counts the tests that aren't samples as skipped.
    NO_SKIP: part.samples === undefined ? "1" : undefined,
    SCENARIO_OUTPUT: folder,
    TEST_REPORT: report,
  };
  console.log(`\n== ${part.name}: ${part.contents}\n`);
  const start = Date.now();
  const vitest = ["vitest", "run", "--config", "test/vitest.config.ts", "--mode", `full-${part.name}`];
  const log = hasLog ? openSync(join(folder, "output.log"), "w") : "inherit";
  const child = spawn("npx", vitest, { env, stdio: ["ignore", log, log] });
  await once(child, "exit");
  if (log !== "inherit") closeSync(log);
  const minutes = (Date.now() - start) / 60_000;
  const result = readResult(report, { name: part.name, exitCode: child.exitCode, minutes }, part.samples);
  console.log(summaryOf([result]));
  return result;
}

function prepare(): void {
  for (const script of ["build", "test:install"]) {
    const { status, stdout, stderr } = spawnSync("npm", ["run", script], { encoding: "utf8", maxBuffer: Infinity });
    if (status === 0) continue;
    console.error(`${stdout}${stderr}`);
    process.exit(1);
  }
}

function listParts(listed: readonly Part[]): string {
  const width = Math.max(...listed.map(({ name }) => name.length));
  const selector = (part: Part): string => (releaseCheck.includes(part) ? "release" : part.area ? "area" : "name");
  const row = (part: Part): string => `${part.name.padEnd(width)}  ${selector(part).padEnd(7)}  ${part.contents}`;
  return listed.map(row).join("\n");
}

interface Options {
  readonly all?: true;
  readonly since?: string;
  readonly jobs?: number;
  readonly list?: true;
}

const program = new Command(".ci/full")
  .argument("[part...]", "the parts to run, in this order; by default, the release check")
  .addOption(new Option("--all", "run all parts").conflicts("since"))
  .option("--since <commit>", "run the parts outside the release check whose areas have changed since this commit")
  .option("--jobs <count>", "how many parts run at the same time; by default 3, or 1 for named parts", Number)
  .option("--list", "describe the selected parts instead of running them; without a selection, all parts");

const refuse = (message: string): never => program.error(message, { exitCode: 2 });

function partNamed(name: string): Part {
  const part = parts.find((each) => each.name === name);
  return part ?? refuse(`There is no part named ${name}. The parts are:\n\n${listParts(parts)}`);
}

/** Includes deleted, uncommitted and untracked files. */
function hasChanged({ area, include }: Part, commit: string): boolean {
  if (area === undefined) return false;
  // Git doesn't expand braces.
  const paths = glob
    .generateTasks([...area, ...include])
    .flatMap(({ positive }) => positive.map((each) => `:(glob)${each}`));
  const queries = [
    ["diff", "--name-only", "--end-of-options", commit],
    ["ls-files", "--others", "--exclude-standard"],
  ];
  return queries.some((query) => {
    const { status, stdout, stderr } = spawnSync("git", [...query, "--", ...paths], { cwd: root, encoding: "utf8" });
    return status === 0 ? stdout !== "" : refuse(`Git can't list the changes since ${commit}. ${stderr ?? ""}`.trim());
  });
}

function select(names: readonly string[], { all, since, list }: Options): readonly Part[] {
  if (names.length > 0 && (all || since !== undefined)) refuse("Named parts can't be combined with --all or --since.");
  if (names.length > 0) return [...new Set(names)].map(partNamed);
  if (since !== undefined) return parts.filter((part) => hasChanged(part, since));
  return all || list ? parts : releaseCheck;
}

async function main(): Promise<number> {
  const options = program.parse().opts<Options>();
  const { jobs = program.args.length === 0 ? 3 : 1 } = options;
  if (!Number.isInteger(jobs) || jobs < 1) refuse("--jobs requires a positive integer.");
  const selected = select(program.args, options);
  if (options.list || selected.length === 0) {
    console.log(listParts(selected) || `No part's area has changed since ${options.since}.`);
    return 0;
  }
  // A fixed seed would try the same inputs before every release.
  const seed = process.env["FUZZ"] || String(randomInt(2, 1_000_000));
  const setting = `Seed ${seed}, on ${cpus().length} cores of ${cpus()[0]?.model}. To repeat a part: FUZZ=${seed} .ci/full PART`;
  console.log(setting);
  prepare();
  const limit = pLimit(jobs);
  const results = await Promise.all(selected.map((part) => limit(() => runPart(part, seed, jobs > 1))));
  console.log(`\n${summaryOf(results)}\n\n${setting}\nThe reports and the logs are in out/full/.`);
  return results.every(isPassed) ? 0 : 1;
}

process.exitCode = await main();
