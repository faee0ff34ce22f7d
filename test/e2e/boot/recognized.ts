// The check after a successful rollout: mesosc reports the booted hosts as in sync.
import { appendFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { runInBash, type Session } from "../../helpers/console.ts";
import { scaledSeconds } from "../../helpers/timeouts.ts";
import type { Node } from "./node.ts";

/**
 * `status` and `status --from` are clean, `plan` is empty, and `import` yields the same settings. `hosts` has all hosts of the cluster
 * file, by their node names. The output directory is `out/` in the session's directory.
 */
export async function expectRecognized(
  session: Session,
  hosts: Readonly<Record<string, Node>>,
  file = "prod.mesos",
): Promise<void> {
  await expectSuccess(session, "plan", file, "--from", "out/", "--check");
  await expectSuccess(session, "status", file, "--timeout", String(Math.ceil(scaledSeconds(10))));
  const directory = await collect(session, hosts);
  const [nodes, imported] = [join(directory, "nodes"), join(directory, "imported.mesos")];
  await expectSuccess(session, "status", file, "--from", nodes);
  await expectSuccess(session, "plan", file, "--from", nodes, "--check");
  await expectSuccess(session, "import", nodes, "-o", imported);
  // Two cluster files that are in sync with the same hosts have the same settings.
  await expectSuccess(session, "status", imported, "--from", nodes);
}

async function expectSuccess(session: Session, ...words: readonly string[]): Promise<void> {
  const output = await runInBash(`mesosc ${words.map(quote).join(" ")}; echo "exit code $?"`, session);
  expect.soft(/exit code \d+\n$/.exec(output)?.[0], `mesosc ${words.join(" ")}\n${output}`).toBe("exit code 0\n");
}

/** Runs the collector on each host. Returns a new directory with the unpacked archives in `nodes/`. */
async function collect(session: Session, hosts: Readonly<Record<string, Node>>): Promise<string> {
  const directory = mkdtempSync(join(session.folder, "collected-"));
  const script = join(directory, "collect.sh");
  writeFileSync(script, await runInBash("mesosc import --collector", session));
  for (const [name, host] of Object.entries(hosts)) {
    const tree = join(directory, "nodes", name);
    mkdirSync(tree, { recursive: true });
    const collector = `${host.enter().map(quote).join(" ")} env -u TMPDIR sh -s <${quote(script)}`;
    const command = `set -o pipefail; ${collector} | tar -xpf - -C ${quote(tree)}; echo "exit code $?"`;
    expect(await runInBash(command, { folder: session.folder })).toMatch(/exit code 0\n$/);
    await hideTestSetup(join(tree, "mesosc"), host);
    appendFileSync(join(tree, "mesosc/packages"), frameworkPackages(session, name));
  }
  return directory;
}

/** Corrects the collected facts in which a test host differs from a real one. */
async function hideTestSetup(facts: string, host: Node): Promise<void> {
  // The hosts' systemd gives all services options that make Java start faster.
  const { stdout } = await host.run("systemd-run", "--quiet", "--pipe", "printenv", "JAVA_TOOL_OPTIONS");
  for (const process of readdirSync(join(facts, "environments"))) {
    const path = join(facts, "environments", process);
    writeFileSync(path, readFileSync(path, "latin1").replace(`JAVA_TOOL_OPTIONS=${stdout.trim()}\0`, ""), "latin1");
  }
  // The simulators are Node.js processes, which the collector doesn't find, so only their files are compared.
  const hasSimulators = (await host.run("pgrep", "--full", "^[^ ]*/node ")).status === 0;
  if (hasSimulators) writeFileSync(join(facts, "programs"), "zookeeper\n");
}

/** The hosts' package databases don't list the frameworks, so their versions come from the state file. */
function frameworkPackages({ folder }: Session, node: string): string {
  const lines = readFileSync(join(folder, "out.deployed"), "utf8").trim().split("\n");
  return lines
    .map((line) => JSON.parse(line) as { node: string; service?: { program: string; release?: string } })
    .flatMap((line) => (line.node === node ? (line.service ?? []) : []))
    .filter(({ program }) => ["marathon", "chronos"].includes(program))
    .map((service) => `${service.program} ${service.release ?? ""}\n`)
    .join("");
}

function quote(word: string): string {
  return `'${word.replaceAll("'", "'\\''")}'`;
}
