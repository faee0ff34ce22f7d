// service-down: a service that is stopped or unhealthy.
import { declare } from "../../diagnostics/code.ts";

export default declare<{
  readonly service: string;
  readonly node: string;
  /** Undefined if the service responded, or wasn't probed. */
  readonly at: string | undefined;
  readonly why: string;
}>({
  code: "service-down",
  severity: "error",
  title: "stopped or unhealthy service",
  why: `\`mesosc status\` probes each service at the address and port in the cluster file. The host refuses the connection, a different application responds on its port, or the service reports that it is unhealthy because it is still starting or can't reach its peers.

With \`--from\`, this error means that the service's process is missing, or that no files were collected from its host.

A service that can't be reached is reported as \`status-unknown\` instead. A comment that allows \`service-down\` also allows that.

For details, run \`systemctl status SERVICE\` on the host and read the service's log.

If the log shows that a ZooKeeper server can't load its data, and a majority of the servers is healthy, run the playbook with \`-e mesosc_resync=NODE:SERVICE\`. The server then copies the data from the leader. docs/restore.md covers the other cases, including an interrupted restore.`,
  bad: `
node m[1..3] at 10.0.0.[1..3]
node a[1..2] at 10.0.1.[1..2]
agents on a*`,
  good: ["a[1..2] at 10.0.1.[1..2]", "a[1..2] at 10.0.1.[1..2]  # mesosc: allow service-down a2 gets a new disk"],
  message: ({ service, node, at, why }) =>
    `${service} on ${node}${at === undefined ? "" : ` is unavailable at ${at}`}: ${why}`,
  label: ({ at, why }) => (at === undefined ? why : `${why} at port ${at.replace(/^.*:/, "")}`),
});
