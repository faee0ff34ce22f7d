// The metadata of a backup, which is the first member of its archive.
import type { Version } from "../../compiler/catalog/version.ts";
import { findEarlierMismatch } from "../compat/backup/digest-verdicts.ts";

export const metadataMember = "backup.properties";

/** The only archive format that this version of mesosc reads. */
export const archiveFormat = "1";

export interface BackupMetadata {
  /** `zookeeper`, or `mesos-master` for a replicated log. */
  readonly daemon: string;
  readonly cluster: string;
  /** `masters` for a replicated log. */
  readonly ensemble: string;
  /** The node on which the backup was taken. */
  readonly node: string;
  /** The version of the daemon that wrote the data. */
  readonly version: Version;
  /** The last transaction ID, such as `0x10000004e`. Undefined for the replicated log of a master. */
  readonly zxid: string | undefined;
  /** When the backup began, in UTC: `2026-12-27T01:02:03Z`. */
  readonly time: string;
  /** `scheduled`, `manual`, `upgrade`, `data-move` or `membership`. */
  readonly reason: string;
  /** Set if the server was stopped or had no quorum, so the backup may lack writes from before its `time`. */
  readonly stale?: true;
  /** Set if the ensemble's only voter was stopped, which corrupt data may have caused. */
  readonly stopped?: true;
  /** Whether ZooKeeper could load the backup. It `disagrees` if its data differs from a leader's. Not set if unknown. */
  readonly loadable?: "yes" | "no" | "disagrees";
  /** Why `loadable` isn't `yes`. */
  readonly loadProblem?: string;
}

const formats = {
  daemon: /./,
  cluster: /./,
  ensemble: /./,
  node: /./,
  version: /^\d+([.-]\d+)*$/,
  time: /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/,
  reason: /./,
} as const;

/** Ignores unknown keys. `problem` describes the first key that is missing or invalid. */
export function metadataFrom(properties: ReadonlyMap<string, string>): BackupMetadata | { readonly problem: string } {
  const value = (key: string): string => properties.get(key) ?? "";
  const invalid = (key: string): { readonly problem: string } => ({
    problem: value(key) === "" ? `\`${key}\` is missing` : `\`${key}=${value(key)}\` is invalid`,
  });
  for (const [key, format] of Object.entries(formats)) {
    if (!format.test(value(key))) return invalid(key);
  }
  if (Number.isNaN(Date.parse(value("time")))) return invalid("time");
  if (!/^(0x[\da-f]{1,16})?$/.test(value("zxid"))) return invalid("zxid");
  // A removal has stopped a healthy server for this backup. The executor's backup_actions.py assigns the ID.
  const wasHealthy = /^last\.\d+$/.test(value("id"));
  return {
    daemon: value("daemon"),
    cluster: value("cluster"),
    ensemble: value("ensemble"),
    node: value("node"),
    version: value("version"),
    zxid: value("zxid") || undefined,
    time: value("time"),
    reason: value("reason"),
    ...(value("stale") === "true" && !wasHealthy && { stale: true }),
    ...(value("stopped") === "true" && !wasHealthy && { stopped: true }),
    ...verdictFrom(properties),
  };
}

/** The result of the load check that an archive's properties record. */
export function verdictFrom(properties: ReadonlyMap<string, string>): Pick<BackupMetadata, "loadable" | "loadProblem"> {
  const loadProblem = properties.get("load_problem");
  const mismatch = findEarlierMismatch(loadProblem);
  if (mismatch !== undefined) return { loadable: "disagrees", loadProblem: mismatch };
  const loadable = (["yes", "no", "disagrees"] as const).find((each) => each === properties.get("loadable"));
  return { ...(loadable && { loadable }), ...(loadProblem && { loadProblem }) };
}
