// The names and labels that the scrape targets, the metrics of `status` and the alert rules share.
import type { Cluster, Role } from "../../../compiler/model/cluster.ts";
import { roleTitle } from "../../../compiler/model/role-title.ts";
import type { Measurement } from "../../../compiler/targets/target.ts";
import { groupBy } from "../../../support/group-by.ts";
import { memoize } from "../../../support/memoize.ts";

/** The metrics of `mesosc status --format prometheus`, in the order of its output. */
export const metricHelp = {
  mesosc_status_timestamp_seconds: "When mesosc printed these metrics.",
  mesosc_service_state: "Always 1. The label state has the result of the health check.",
  mesosc_service_healthy: "Whether the service passes its health check. Absent if unknown.",
  mesosc_service_leader: "Whether the service is the leader of its role. Absent if unknown.",
  mesosc_service_info: "Always 1. The label version has the running version.",
  mesosc_service_problems: "Problems of the service, such as drift, that no comment allows.",
  mesosc_problems: "Problems that no comment allows, by diagnostic code.",
  mesosc_role_services: "Services that the cluster file declares for the role.",
  mesosc_role_leaders: "Services of the role that report being the leader. Absent if unknown.",
  mesosc_agent_registered: "Whether the agent is registered with the leading master. Absent if unknown.",
  mesosc_agent_draining: "Whether the registered agent is draining or deactivated.",
  mesosc_zookeeper_write_committed: "Whether a write through the server committed in time. Absent if unknown.",
  mesosc_zookeeper_znodes: "Znodes on the server.",
  mesosc_zookeeper_connections: "Client connections to the server.",
  mesosc_zookeeper_rejected_connections_total: "Connections that the server rejected.",
  mesosc_zookeeper_elections_total: "Leader elections that the server entered.",
  mesosc_zookeeper_digest_mismatches_total: "Times that the server's data differed from the leader's digest.",
  mesosc_zookeeper_fsyncs_total: "Syncs of the transaction log.",
  mesosc_zookeeper_fsync_seconds_total: "Time spent syncing the transaction log.",
  mesosc_zookeeper_threshold_reached:
    "Always 1. The label code has the finding, and past whether its number covers the time since the server's start.",
  mesosc_certificate_expiry_timestamp_seconds:
    "The earliest expiry in the chain that a port presents. Absent if unknown.",
  mesosc_certificate_readable: "Whether the certificate of a TLS port could be read.",
  mesosc_zookeeper_data_corrupt:
    "Whether a backup, a failed start or a failed write shows that the server's data on disk is corrupt. Absent if unknown.",
  mesosc_backup_overdue: "Whether the scheduled backup is overdue. Absent if unknown.",
  mesosc_backup_failed: "Whether the last scheduled backup failed. Absent while a backup runs.",
  mesosc_backup_archives: "Backup archives on the server.",
  mesosc_backup_last_timestamp_seconds: "When the newest backup began.",
  mesosc_backup_last_verified: "Whether ZooKeeper could load the newest backup.",
  mesosc_backup_last_size_bytes: "Size of the newest backup.",
};

export type MetricName = keyof typeof metricHelp;

/** The metric of `status` for each measurement. Dividing a reported value by `divisor` yields the metric's unit. */
export const measurementMetrics: Readonly<Record<Measurement, { name: MetricName; divisor?: number }>> = {
  connections: { name: "mesosc_zookeeper_connections" },
  rejections: { name: "mesosc_zookeeper_rejected_connections_total" },
  elections: { name: "mesosc_zookeeper_elections_total" },
  digestMismatches: { name: "mesosc_zookeeper_digest_mismatches_total" },
  fsyncs: { name: "mesosc_zookeeper_fsyncs_total" },
  fsyncTime: { name: "mesosc_zookeeper_fsync_seconds_total", divisor: 1000 },
};

/** The label `source`, which lets the outputs of `status` and `status --ssh` share a textfile directory. */
export type Source = "services" | "hosts";

export type Labels = Readonly<Record<string, string>>;

/** `name{label="value"}`, as a sample or a selector. `matchers` are additional PromQL label matchers. */
export function series(name: string, labels: Labels, ...matchers: readonly string[]): string {
  const pairs = Object.entries(labels).map(([label, value]) => `${label}=${quoteLabel(value)}`);
  return `${name}{${[...pairs, ...matchers].join(",")}}`;
}

function quoteLabel(value: string): string {
  return `"${value.replace(/["\\]/g, "\\$&").replaceAll("\n", "\\n")}"`;
}

/** The label `role`. Roles of different kinds can have the same name. */
export function roleLabel(cluster: Cluster, role: Role): string {
  return ambiguousNames(cluster).has(role.name) ? roleTitle(role) : role.name;
}

const ambiguousNames = memoize(({ roles }: Cluster): ReadonlySet<string> => {
  const names = new Set<string>();
  for (const [name, namesakes] of groupBy(roles, (role) => role.name))
    if (namesakes.some(({ kind }) => kind !== namesakes[0].kind)) names.add(name);
  return names;
});

/** One role for each label: the unnamed `agents` blocks are merged. */
export function monitoredRoles(cluster: Cluster): readonly Role[] {
  const byLabel = groupBy(cluster.roles, (role) => roleLabel(cluster, role));
  return Array.from(byLabel.values(), (blocks) =>
    blocks.length === 1 ? blocks[0] : { ...blocks[0], members: blocks.flatMap(({ members }) => members) },
  );
}

export function jobName(cluster: Cluster, role: Role): string {
  return `${cluster.name}/${roleLabel(cluster, role)}`;
}
