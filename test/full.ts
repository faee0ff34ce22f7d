// `.ci/full` runs its parts one after another, and ends with a table of their results.
import { spawnSync } from "node:child_process";
import { randomInt } from "node:crypto";
import { mkdirSync, rmSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";
import { isPassed, readResult, summaryOf, type PartResult } from "./helpers/part-results.ts";
import { parts, type Part } from "./levels.ts";

const output = join(import.meta.dirname, "../out/full");

function runPart(part: Part, seed: string): PartResult {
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
  const { status } = spawnSync("npx", vitest, { env, stdio: ["ignore", "inherit", "inherit"] });
  return readResult(report, { name: part.name, exitCode: status, minutes: (Date.now() - start) / 60_000 });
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

function main(names: readonly string[]): number {
  if (names.includes("--list") || names.includes("--help")) {
    console.log(`Usage: .ci/full [PART...]\n\n${listParts()}`);
    return 0;
  }
  const unknown = names.find((name) => !parts.some((part) => part.name === name));
  if (unknown !== undefined) {
    console.error(`There is no part named ${unknown}. The parts are:\n\n${listParts()}`);
    return 2;
  }
  const seed = process.env["FUZZ"] ?? String(randomInt(2, 1_000_000));
  const setting = `Seed ${seed}, on ${cpus().length} cores of ${cpus()[0]?.model}. To repeat a part: FUZZ=${seed} .ci/full PART`;
  console.log(setting);
  prepare();
  const selected = parts.filter(({ name }) => names.length === 0 || names.includes(name));
  const results = selected.map((part) => runPart(part, seed));
  console.log(`\n${summaryOf(results)}\n\n${setting}\nThe reports and the scenarios' logs are in out/full/.`);
  return results.every(isPassed) ? 0 : 1;
}

process.exitCode = main(process.argv.slice(2));
