// The backup settings of a service.
import type { BackupSettings, Cluster, Member } from "./cluster.ts";
import { effectiveText } from "./member-settings.ts";
import { stateDirectoriesOf } from "./state-directories.ts";
import { usesEnsemble } from "./clients/zk-uses.ts";

export type { BackupSettings };

const [minute, hour, day] = [60, 3600, 86_400];

/**
 * The intervals that cron repeats evenly, in seconds and in ascending order. Its minutes start again each hour, and its
 * hours each day. Timers are limited to the same intervals, so that a cluster file means the same on every init system.
 */
export const backupIntervals: readonly number[] = [
  ...[1, 2, 3, 4, 5, 6, 10, 12, 15, 20, 30].map((count) => count * minute),
  ...[1, 2, 3, 4, 6, 8, 12].map((count) => count * hour),
  day,
  7 * day,
];

/** Formats a whole number of minutes as in a cluster file: `15m`, `1h`, `7d`. */
export function formatInterval(seconds: number): string {
  if (seconds % day === 0) return `${seconds / day}d`;
  return seconds % hour === 0 ? `${seconds / hour}h` : `${seconds / minute}m`;
}

/**
 * The settings under which a service's data is saved. A master has those of the ensemble that it uses: of the server on
 * its own node, or else of the first server that has any. A master that keeps its registry in memory has nothing to save,
 * and neither has an observer that writes no transaction logs.
 */
export function backupOf(member: Member, cluster: Cluster): BackupSettings | undefined {
  if (member.role.kind !== "masters") return keepsLogs(member) ? member.backup : undefined;
  if (stateDirectoriesOf(member).length === 0) return undefined;
  const servers = cluster.ensembles
    .filter((ensemble) => usesEnsemble(member.role, ensemble, cluster))
    .flatMap(({ members }) => members.filter(({ backup }) => backup !== undefined));
  return (servers.find(({ node }) => node === member.node) ?? servers[0])?.backup;
}

export function isOnlyVoter(member: Member): boolean {
  const { role, observer } = member;
  return role.kind === "ensemble" && !observer && role.servers.filter((server) => !server.observer).length === 1;
}

export function keepsLogs(server: Member): boolean {
  return !server.observer || effectiveText(server, "syncEnabled") === "true";
}
