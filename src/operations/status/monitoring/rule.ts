// Prometheus rules, and the PromQL that selects the metrics of a role.
import { entryForVersion } from "../../../compiler/catalog/version.ts";
import type { Cluster, Member, Role } from "../../../compiler/model/cluster.ts";
import { metricsPortOf } from "../../../compiler/model/network/metrics.ts";
import type { MetricRenames, MetricsFacts } from "../../../compiler/targets/target.ts";
import { groupBy } from "../../../support/group-by.ts";
import { jobName, roleLabel, series, type Labels, type MetricName, type Source } from "./series.ts";

export interface Alert {
  readonly alert: string;
  readonly expr: string;
  readonly for: string;
  readonly severity: "critical" | "warning";
  readonly summary: string;
  /** The consequence, and what to do. */
  readonly description: string;
}

export interface RecordingRule {
  readonly record: string;
  readonly expr: string;
  readonly labels?: Labels;
}

export type Rule = Alert | RecordingRule;

export interface RuleContext {
  readonly cluster: Cluster;
  readonly role: Role;
  /** The names that the endpoint uses instead of those in the target's `series` and `loadSeries`. */
  readonly renamed?: MetricRenames["names"] | undefined;
}

/** The command that prints the metrics of each source, and the age at which the rules ignore its output. */
export const sources: Readonly<Record<Source, { command: string; schedule: string; maxSeconds: number }>> = {
  services: { command: "mesosc status --format prometheus", schedule: "every minute", maxSeconds: 300 },
  hosts: { command: "mesosc status --format prometheus --ssh --sudo", schedule: "every 15 minutes", maxSeconds: 3600 },
};

/** Prometheus replaces this with the node of an alert. */
export const alertNode = "{{ $labels.node }}";

export function labelsOf({ cluster, role }: RuleContext): Labels {
  return { cluster: cluster.name, role: roleLabel(cluster, role) };
}

/** The metric names of the role's own endpoint. Unless every member has one, the rules use the metrics of `status`. */
export function endpointNames({ members, target }: Role): MetricsFacts["series"] {
  return members.every((member) => metricsPortOf(member) !== undefined) ? target.status.metrics?.series : undefined;
}

/** Targets without the label `node` can't be told apart, so they count as missing. */
export function endpointSeries(
  { cluster, role, renamed }: RuleContext,
  name: string,
  ...matchers: readonly string[]
): string {
  return series(
    renamed?.[name] ?? name,
    { job: jobName(cluster, role) },
    ...(matchers.length === 0 ? ['node!=""'] : matchers),
  );
}

/**
 * Builds an expression with the metric names of the members' version. If some members run 3.9 and others 3.10, the result is
 * `… looking_count{…} … or … looking_count_total{…} …`. One selector for both names would fail after an upgrade, because
 * `increase` rejects two series that differ only in their names.
 */
export function perNaming(context: RuleContext, expression: (context: RuleContext) => string): string {
  const { members, target } = context.role;
  const renames = target.status.metrics?.renames ?? [];
  const namings = new Set(members.map(({ version }) => entryForVersion(renames, version)?.names));
  const expressions = new Set(Array.from(namings, (renamed) => expression({ ...context, renamed })));
  return [...expressions].join("\nor ");
}

export function statusSeries(context: RuleContext, name: MetricName, ...matchers: readonly string[]): string {
  return series(name, { ...labelsOf(context), source: "services" }, ...matchers);
}

/** Has a sample for each exporter with recent output of `status`. */
export function freshOutput({ name }: Cluster, source: Source): string {
  return `time() - ${series("mesosc_status_timestamp_seconds", { cluster: name, source })} < ${sources[source].maxSeconds}`;
}

/** Has a sample if only old output is served. An optional source that was never set up has none. */
export function endedOutput({ name }: Cluster, source: Source): string {
  return `time() - max(${series("mesosc_status_timestamp_seconds", { cluster: name, source })}) >= ${sources[source].maxSeconds}`;
}

/** The textfile collector serves an old file forever, so its samples count only while the file is recent. */
export function ifFresh(expr: string, cluster: Cluster, source: Source = "services"): string {
  return `(${expr})\nand on (job, instance) ${freshOutput(cluster, source)}`;
}

/** The matcher for some of the role's members; none for all of them. Only `.` is special in a node's name. */
export function nodeMatchers({ role }: RuleContext, members: readonly Member[]): readonly string[] {
  if (members.length === role.members.length) return [];
  return [`node=~"${members.map(({ node }) => node.name.replaceAll(".", "[.]")).join("|")}"`];
}

/** Combines the conditions of members whose thresholds differ. */
export function perThreshold(
  members: readonly Member[],
  thresholdOf: (member: Member) => number,
  condition: (members: readonly Member[], threshold: number) => string,
): string {
  return Array.from(groupBy(members, thresholdOf), ([threshold, group]) => condition(group, threshold)).join("\nor ");
}
