// Checks the scheduled backups of a server, with the listing that collect.sh adds to its copy of the host's files, in /mesosc.
import { diagnose, type Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { formatInterval, isOnlyVoter } from "../../../compiler/model/backup.ts";
import { backupFailed, backupOverdue, backupUnknown, backupUnverified, dataCorrupt } from "../codes.ts";
import type { NodeFiles } from "../../../readers/hosts/files/node-files.ts";
import { formatAgo } from "../../backup/amounts.ts";
import { beforeChecks } from "../../backup/backup-json.ts";
import { isOverdue, lastBackup, parseListing, type BackupListing, type UnknownListing } from "../../backup/listing.ts";
import type { ServiceStatus } from "../status.ts";

/** A service's archives and its last backup run. Undefined if the files are a plain copy, which collect.sh didn't make. */
export type CollectedBackups = (service: string) => BackupListing | UnknownListing | undefined;

export function collectedBackups(node: string, files: NodeFiles): CollectedBackups {
  if (!files.isDirectory("/mesosc")) return () => undefined;
  // collect.sh writes this file whenever it runs as root, and only root can list the archives.
  if (files.read("/mesosc/bundles") === undefined)
    return () => ({ unknown: "the collector didn't run as root (use --sudo), or is from an older version of mesosc" });
  // The closure keeps only the listings, so the host's other files can be freed.
  const listings = new Map(
    files
      .list("/mesosc/backups")
      .map((service) => [service, parseListing(node, files.read(`/mesosc/backups/${service}`) ?? "")]),
  );
  return (service) => listings.get(service) ?? { unknown: "the host has no backup script" };
}

/**
 * The failure of the last scheduled backup. If the server was only unavailable, a later archive, such as a manual one, ends it.
 * Any other failure remains, because it may affect only the scheduled runs: the user's `after` command can fail, for example.
 */
function currentFailure(
  listing: BackupListing,
  node: string,
): { readonly ago: string; readonly error: string } | undefined {
  if (listing.lastRun?.result !== "failed") return undefined;
  const { ageSeconds, wasUnavailable, error = "no reason was recorded" } = listing.lastRun;
  const ago = formatAgo(Math.max(0, ageSeconds));
  if (!wasUnavailable) return { ago, error };
  if ((lastBackup(listing)?.ageSeconds ?? Infinity) < ageSeconds) return undefined;
  const command = `mesosc backups --take --node ${node}`;
  return { ago, error: `the server was unavailable at the time; once it is healthy, run \`${command}\`` };
}

export function* backupProblems({ service, backups, hasLoggedCorruption }: ServiceStatus): Iterable<Diagnostic> {
  const { node, desired, member } = service;
  if (backups === undefined || member.backup === undefined) return;
  const { span } = member.backup;
  const names = { service: desired.name, node: node.name };
  if ("unknown" in backups) {
    yield diagnose(backupUnknown, span, { ...names, why: backups.unknown });
    return;
  }
  const last = lastBackup(backups);
  // If the server's own log shows the corruption, inspect-hosts.ts already reports `data-corrupt`. `beforeChecks` is the
  // `loadProblem` of an archive whose script never checked whether ZooKeeper can load it, so no check has failed.
  if (backups.corruption !== undefined && !hasLoggedCorruption)
    yield diagnose(dataCorrupt, span, { ...names, why: backups.corruption, isOnlyVoter: isOnlyVoter(member) });
  else if (last?.loadProblem && last.loadProblem !== beforeChecks)
    yield diagnose(backupUnverified, span, { ...names, why: last.loadProblem });
  const failure = currentFailure(backups, node.name);
  if (failure !== undefined) yield diagnose(backupFailed, span, { ...names, ...failure });
  if (isOverdue(backups)) {
    const every = formatInterval(backups.everySeconds);
    yield diagnose(backupOverdue, span, { ...names, last: last && formatAgo(last.ageSeconds), every });
  }
}
