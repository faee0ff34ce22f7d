// `npm run traces -- COMMIT` records the simulation's traces at that commit and in the checkout, and compares them.
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const root = join(import.meta.dirname, "../..");
const output = join(root, "out/traces");

/** The regressions, the tables of short cases, and the samples of one seed. */
const files =
  "regressions rollout-answers diverged init-limit relocation rollout mesos-rollout restore maintenance sequences";

const git = (...words: readonly string[]): string => execFileSync("git", words, { cwd: root, encoding: "utf8" }).trim();

/** Returns whether the tests have passed. Without that, the traces may be incomplete. */
function record(checkout: string, directory: string, tests: readonly string[]): boolean {
  rmSync(directory, { recursive: true, force: true });
  mkdirSync(directory, { recursive: true });
  const words = ["run", "simulation", "--", ...tests.map((name) => `simulation/${name}.test`)];
  const env = { ...process.env, TRACES: directory };
  return spawnSync("npm", words, { cwd: checkout, env, stdio: "inherit" }).status === 0;
}

/** Keeps the traces for the next comparison. */
function tracesAt(commit: string, tests: readonly string[]): string | undefined {
  const directory = join(output, [commit, process.env["FUZZ"] ?? [], tests].flat().join("-"));
  if (existsSync(directory)) return directory;
  const checkout = mkdtempSync(join(tmpdir(), "mesosc-traces-"));
  try {
    git("clone", "--quiet", "--no-checkout", root, checkout);
    git("-C", checkout, "checkout", "--quiet", "--detach", commit);
    symlinkSync(join(root, "node_modules"), join(checkout, "node_modules"));
    if (!record(checkout, `${directory}.partial`, tests)) return undefined;
    renameSync(`${directory}.partial`, directory);
    return directory;
  } finally {
    rmSync(checkout, { recursive: true, force: true });
  }
}

function compare(revision: string, tests: readonly string[]): boolean {
  const earlier = tracesAt(git("rev-parse", "--short", `${revision}^{commit}`), tests);
  if (earlier === undefined) return false;
  const current = join(output, "checkout");
  const hasPassed = record(root, current, tests);
  const isSame = spawnSync("diff", ["--recursive", "--brief", earlier, current], { stdio: "inherit" }).status === 0;
  const count = readdirSync(current).length;
  console.log(isSame ? `All ${count} traces are identical.` : `For the details, run: diff -ru ${earlier} ${current}`);
  return hasPassed && isSame && count > 0;
}

const [revision, ...chosen] = process.argv.slice(2);
if (revision === undefined) console.error("Usage: npm run traces -- COMMIT [TEST…]");
process.exitCode = revision !== undefined && compare(revision, chosen.length > 0 ? chosen : files.split(" ")) ? 0 : 1;
