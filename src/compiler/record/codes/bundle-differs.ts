// bundle-differs: node-level files on a host that differ from the generated ones, or aren't in effect.
import { declare } from "../../diagnostics/code.ts";

export default declare<{
  /** The name of the bundle. `status` prints it where other problems have their service. */
  readonly service: string;
  readonly node: string;
  readonly problem: string;
}>({
  code: "bundle-differs",
  severity: "warning",
  title: "node-level files out of sync",
  why: `Some generated files belong to the node instead of a daemon, such as the backup script and its timer. On this host, they are missing, were edited, aren't in effect, or are no longer in the cluster file. A daemon can be healthy in the meantime, so backups may have stopped unnoticed.

Roll out the cluster file. The playbook corrects these files without restarting a service.`,
  bad: "ensemble main on a*",
  good: ["a*", "a*  # mesosc: allow bundle-differs a1 pauses its backups during a disk replacement"],
  message: ({ service, node, problem }) => `${service} on ${node}: ${problem}`,
  label: ({ problem }) => problem,
});
