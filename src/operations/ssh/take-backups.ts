// Takes a manual backup on the hosts, with the script that a rollout has deployed.
import { backupScriptPath } from "../../compiler/generate/backup.ts";
import type { Installation } from "../../compiler/generate/installation.ts";
import { quoteShell } from "../../compiler/generate/quote/shell.ts";
import { lastLine } from "./failure.ts";
import { destinationOf } from "./run-scripts.ts";
import type { Sessions } from "./sessions.ts";
import { parseListing } from "../backup/listing.ts";

export interface Attempt {
  readonly node: string;
  /** `NODE:PATH`, if the server has saved one. */
  readonly archive?: string;
  /** Why there is no verified backup. */
  readonly problem?: string;
  /** Whether the archive is complete, but differs from the leader's data. */
  readonly disagrees?: boolean;
}

/** As for a backup in a rollout. */
const seconds = 3600;

/** Tries the servers in turn, until one has a verified backup: each has all data, and the load check takes memory. */
export async function takeBackup(servers: readonly Installation[], sessions: Sessions): Promise<readonly Attempt[]> {
  const attempts: Attempt[] = [];
  for (const server of servers) {
    const attempt = { node: server.member.node.name, ...(await takeOn(server, sessions)) };
    attempts.push(attempt);
    if (attempt.problem === undefined) break;
  }
  return attempts;
}

async function takeOn({ member: { node }, layout }: Installation, sessions: Sessions): Promise<Omit<Attempt, "node">> {
  const path = quoteShell(backupScriptPath(layout.service.name));
  const script = `{ [ -e ${path} ] || { echo 'it has no backup script; run \`mesosc apply\` first' >&2; exit 1; }
output=$(MESOSC_BACKUP_PATIENCE=10 bash ${path} take manual) && tail -n 1 <<<"$output" && bash ${path} list; } </dev/null\n`;
  const result = await sessions.run({
    name: node.name,
    destination: destinationOf(node),
    seconds,
    input: [Buffer.from(script)],
  });
  if (result.kind === "failure") return { problem: result.reason };
  if (result.status !== 0)
    return { problem: lastLine(result.stderr)?.replace(/^mesosc: /, "") ?? "the script has failed" };
  const [file, ...rest] = result.stdout.toString().split("\n");
  const [archive, listing] = [`${node.name}:${file}`, parseListing(node.name, rest.join("\n"))];
  const backup = "unknown" in listing ? undefined : listing.backups.find((each) => each.archive === archive);
  if (backup?.loadable === "yes") return { archive };
  if (backup?.disagrees) return { archive, problem: backup.loadProblem ?? "", disagrees: true };
  return { archive, problem: `${archive} is not verified: ${backup?.loadProblem ?? "it can't be listed"}` };
}
