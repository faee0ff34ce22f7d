// backup-overdue: a server that has missed its scheduled backup.
import { declare } from "../../diagnostics/code.ts";

export default declare<{
  readonly service: string;
  readonly node: string;
  /** `3h 5m ago`. Undefined if the server has no backup. */
  readonly last: string | undefined;
  /** `1h` */
  readonly every: string;
}>({
  code: "backup-overdue",
  severity: "error",
  title: "overdue backup",
  why: `The newest archive of this server is older than the schedule permits, so a restore would lose more writes than you planned for. A backup is overdue when it is late by a whole interval, but by at least 10 minutes and at most 2 hours.

If \`backup-failed\` is reported too, correct that first. Otherwise, the script isn't being started, or a run hangs. Check \`systemctl status zookeeper-backup.timer zookeeper-backup.service\`, or that cron is installed and running. To take a backup now, run \`/etc/mesosc/zookeeper-backup.sh run\` on the host as root.`,
  bad: 'ensemble main on a* { backup { to = "/backup" } }',
  good: ["} }", "} }  # mesosc: allow backup-overdue a1 gets a new disk"],
  message: ({ service, node, last, every }) =>
    `the backup of ${service} on ${node} is overdue: ${details(last, every)}`,
  label: ({ last, every }) => `backup overdue: ${details(last, every)}`,
});

function details(last: string | undefined, every: string): string {
  return `${last === undefined ? "there is none" : `the last was ${last}`}, but one is due every ${every}`;
}
