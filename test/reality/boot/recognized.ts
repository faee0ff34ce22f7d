// The check after a successful rollout: mesosc recognizes its own work on the booted hosts.
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { runInBash, type Session } from "../../kit/console.ts";
import { secondsHere } from "../../kit/patience.ts";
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
  await expectSuccess(session, "status", file, "--timeout", String(Math.ceil(secondsHere(10))));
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

/** Runs the collector on each host. Returns a new directory with the archives in `nodes/`. */
async function collect(session: Session, hosts: Readonly<Record<string, Node>>): Promise<string> {
  const directory = mkdtempSync(join(session.folder, "collected-"));
  mkdirSync(join(directory, "nodes"));
  const script = join(directory, "collect.sh");
  writeFileSync(script, await runInBash("mesosc import --collector", session));
  for (const [name, host] of Object.entries(hosts)) {
    const archive = join(directory, "nodes", `${name}.tar`);
    const command = `${host.enter().map(quote).join(" ")} sh -s <${quote(script)} >${quote(archive)} || echo failed`;
    expect(await runInBash(command, { folder: session.folder })).not.toContain("failed");
  }
  return directory;
}

function quote(word: string): string {
  return `'${word.replaceAll("'", "'\\''")}'`;
}
