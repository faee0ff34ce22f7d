// backup-unknown: a server whose backups couldn't be listed.
import { declare } from "../../diagnostics/code.ts";

export default declare<{
  readonly service: string;
  readonly node: string;
  readonly why: string;
}>({
  code: "backup-unknown",
  severity: "warning",
  title: "unknown backup status",
  why: `The collector couldn't list this server's archives, so mesosc can't verify that its backups are current. The message names the cause.

Only root can read the archives, so use \`--sudo\`. If the backup directory is on a file system that isn't mounted or doesn't respond, the scheduled backups are probably failing too.`,
  bad: 'ensemble main on a* { backup { to = "/backup" } }',
  good: ["} }", "} }  # mesosc: allow backup-unknown this check runs without root"],
  message: ({ service, node, why }) => `the backups of ${service} on ${node} are unknown: ${why}`,
  label: ({ why }) => `backups unknown: ${why}`,
});
