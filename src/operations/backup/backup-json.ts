// A backup in the JSON output of commands.
import type { BackupMetadata } from "./metadata.ts";

export interface BackupJson extends Pick<
  BackupMetadata,
  "time" | "daemon" | "cluster" | "ensemble" | "node" | "reason"
> {
  /** The operand of `mesosc restore`: a path, or `NODE:PATH`. */
  readonly archive: string;
  readonly bytes: number;
  /** Negative if a clock is wrong. */
  readonly ageSeconds: number;
  /** The version of the daemon that wrote the data. */
  readonly version: string;
  /** The last transaction ID; null for a replicated log. */
  readonly zxid: string | null;
  /** Whether the server was stopped or had no quorum, so the backup may lack writes from before its `time`. */
  readonly stale: boolean;
  /** Whether the ensemble's only voter was stopped, which corrupt data may have caused. */
  readonly stopped: boolean;
  /** Whether ZooKeeper could load the backup up to its `zxid`. Only then is the backup verified. */
  readonly loadable: "yes" | "no" | "unknown";
  /** Whether the data differs from the leader's at that time. Either can be wrong, so `loadable` is then `unknown`. */
  readonly disagrees: boolean;
  /** Why `loadable` isn't `yes`; otherwise null. */
  readonly loadProblem: string | null;
}

const withoutCheck = "replicated logs have no load check";
export const beforeChecks = "saved without a load check";

/** `now` is in milliseconds since 1970. */
export function backupJson(archive: string, bytes: number, metadata: BackupMetadata, now: number): BackupJson {
  const {
    time,
    daemon,
    cluster,
    ensemble,
    node,
    version,
    zxid = null,
    reason,
    stale = false,
    stopped = false,
  } = metadata;
  const ageSeconds = Math.round((now - Date.parse(time)) / 1000);
  const facts = { archive, bytes, time, ageSeconds, daemon, cluster, ensemble, node, version, zxid, reason };
  const { loadable = "unknown", loadProblem = zxid === null ? withoutCheck : beforeChecks } = metadata;
  return {
    ...facts,
    stale,
    stopped,
    loadable: loadable === "disagrees" ? "unknown" : loadable,
    disagrees: loadable === "disagrees",
    loadProblem: loadable === "yes" ? null : loadProblem,
  };
}
