// backup-failed: a server whose last scheduled backup failed.
import { declare } from "../../diagnostics/code.ts";

export default declare<{
  readonly service: string;
  readonly node: string;
  /** The script's message. */
  readonly error: string;
}>({
  code: "backup-failed",
  severity: "error",
  title: "failed backup",
  why: `The last scheduled run of the backup script failed. The usual causes are a full disk, a missing mount, a server that is stopped or has no quorum, and a failing \`after\` command. A run that saves no archive deletes none, so the older backups remain. If only \`after\` failed, the new archive exists, but may not have left the host.

Correct the cause, and run \`/etc/mesosc/zookeeper-backup.sh run\` on the host as root. The error is reported until a run succeeds.`,
  bad: 'ensemble main on a* { backup { to = "/backup" } }',
  good: ["} }", "} }  # mesosc: allow backup-failed a1 gets a new disk"],
  message: ({ service, node, error }) => `the last backup of ${service} on ${node} failed: ${error}`,
  label: ({ error }) => `the last backup failed: ${error}`,
});
