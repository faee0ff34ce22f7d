// `mesosc client-config --for prometheus`: prints scrape targets or alert rules.
import type { CheckedCluster } from "../../../../compiler/model/cluster.ts";
import { alertRules } from "../../../../operations/status/monitoring/alert-rules.ts";
import { scrapeConfig } from "../../../../operations/status/monitoring/scrape-config.ts";
import type { Flags } from "../../flags.ts";
import { UsageError, type ExitCode, type Shell } from "../../../../operations/shell.ts";

/** Not a ZooKeeper client: Prometheus scrapes the metrics of all services. */
export const monitor = "prometheus";

/** Call this for every other client. */
export function rejectPrometheusFlags(flags: Flags): void {
  if (flags["alerts"] === true) throw new UsageError("--alerts applies only to Prometheus", `use --for ${monitor}`);
}

export function printPrometheusConfig(
  shell: Shell,
  cluster: CheckedCluster,
  ensembleOperand: string | undefined,
  flags: Flags,
): ExitCode {
  if (ensembleOperand !== undefined)
    throw new UsageError(`--for ${monitor} applies to the whole cluster`, "remove the ensemble argument");
  if (flags["part"] !== undefined) throw new UsageError("--part applies only to ZooKeeper clients", "remove --part");
  shell.results.write(flags["alerts"] === true ? alertRules(cluster) : scrapeConfig(cluster));
  return 0;
}
