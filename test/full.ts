// `.ci/full` runs its parts, and ends with a table of their results.
import { spawn, spawnSync } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, rmSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";
import { Command } from "commander";
import { Slots } from "../src/support/slots.ts";
import { isPassed, readResult, summaryOf, type PartResult } from "./helpers/part-results.ts";
import { parts, type Part } from "./levels.ts";

const output = join(import.meta.dirname, "../out/full");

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
    NO_SKIP: "1",
    SCENARIO_OUTPUT: folder,
    TEST_REPORT: report,
  };
  console.log(`\n== ${part.name}: ${part.contents}\n`);
  const start = Date.now();
  const vitest = ["vitest", "run", "--config", ".config/vitest.config.ts", "--mode", `full-${part.name}`];
  const log = hasLog ? openSync(join(folder, "output.log"), "w") : "inherit";
  const child = spawn("npx", vitest, { env, stdio: ["ignore", log, log] });
  await once(child, "exit");
  if (log !== "inherit") closeSync(log);
  const minutes = (Date.now() - start) / 60_000;
  const result = readResult(report, { name: part.name, exitCode: child.exitCode, minutes });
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

function listParts(): string {
  const width = Math.max(...parts.map(({ name }) => name.length));
  return parts.map(({ name, contents }) => `${name.padEnd(width)}  ${contents}`).join("\n");
}

const program = new Command(".ci/full")
  .argument("[part...]", "the parts to run, in this order; by default, all")
  .option("--jobs <count>", "how many parts run at the same time", Number, 1)
  .option("--list", "describe the parts");

function partNamed(name: string): Part {
  const part = parts.find((each) => each.name === name);
  return part ?? program.error(`There is no part named ${name}. The parts are:\n\n${listParts()}`, { exitCode: 2 });
}

async function main(): Promise<number> {
  const { jobs, list } = program.parse().opts<{ jobs: number; list?: true }>();
  if (list) {
    console.log(listParts());
    return 0;
  }
  if (!Number.isInteger(jobs) || jobs < 1) program.error("--jobs requires a positive integer.", { exitCode: 2 });
  const selected = program.args.length === 0 ? parts : [...new Set(program.args)].map(partNamed);
  const seed = process.env["FUZZ"] ?? String(randomInt(2, 1_000_000));
  const setting = `Seed ${seed}, on ${cpus().length} cores of ${cpus()[0]?.model}. To repeat a part: FUZZ=${seed} .ci/full PART`;
  console.log(setting);
  prepare();
  const slots = new Slots(jobs);
  const results = await Promise.all(selected.map((part) => slots.run(() => runPart(part, seed, jobs > 1))));
  console.log(`\n${summaryOf(results)}\n\n${setting}\nThe reports and the logs are in out/full/.`);
  return results.every(isPassed) ? 0 : 1;
}

process.exitCode = await main();
