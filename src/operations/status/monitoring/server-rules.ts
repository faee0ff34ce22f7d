// The alerts on the disks, connections, elections, data and backups of ZooKeeper servers.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { backupOf, formatInterval } from "../../../compiler/model/backup.ts";
import type { Member } from "../../../compiler/model/cluster.ts";
import { applies } from "../../../compiler/model/conditions.ts";
import { effectiveValue, numericValue } from "../../../compiler/model/member-settings.ts";
import { limitsOf } from "../../../compiler/model/service-settings.ts";
import { serverTiming } from "../../../compiler/model/timing.ts";
import type { Measurement } from "../../../compiler/targets/target.ts";
import { overdueSeconds } from "../../backup/listing.ts";
import {
  alertNode,
  endpointNames,
  endpointSeries,
  ifFresh,
  labelsOf,
  nodeMatchers,
  perNaming,
  perThreshold,
  statusSeries,
  type Alert,
  type RuleContext,
} from "./rule.ts";
import { measurementMetrics, series } from "./series.ts";

export function* serverRules(context: RuleContext): Iterable<Alert> {
  const { cluster, role } = context;
  const hasEndpoint = endpointNames(role) !== undefined;
  const nearLimit = perThreshold(role.members, connectionLimit, (members, limit) => {
    const gauge = measured(context, "connections", members);
    return `max by (node) (${hasEndpoint ? gauge : ifFresh(gauge, cluster)}) > 0.8 * ${limit}`;
  });
  yield {
    alert: "ZooKeeperConnectionsNearLimit",
    expr: nearLimit,
    for: "5m",
    severity: "warning",
    summary: `${alertNode} has {{ $value }} connections, more than 80% of its limit`,
    description: "Look for a client that leaks connections, or raise `maxCnxns` and `service { open_files }`.",
  };
  const { counters } = role.target.status;
  if (hasEndpoint || role.members.some((member) => counters !== undefined && applies(counters, member)))
    yield* counterRules(context, hasEndpoint);
  yield* backupRules(context);
  yield {
    alert: "ZooKeeperDataCorrupt",
    expr: `max by (node) (${ifFresh(series("mesosc_zookeeper_data_corrupt", labelsOf(context)), cluster, "hosts")}) == 1`,
    for: "1m",
    severity: "critical",
    summary: `The data on ${alertNode} is corrupt`,
    description:
      "The server can't load all of its data after a restart. `mesosc status --ssh --sudo` prints the repair.",
  };
}

function* counterRules(context: RuleContext, hasEndpoint: boolean): Iterable<Alert> {
  const { members: all } = context.role;
  const slow = perThreshold(all, fsyncLimit, (members, limit) => {
    const time = `${hasEndpoint ? "" : "1000 * "}rate(${measured(context, "fsyncTime", members)}[5m])`;
    return `max by (node) (${time}\n/ rate(${measured(context, "fsyncs", members)}[5m])) > ${limit}`;
  });
  yield {
    alert: "ZooKeeperSlowFsync",
    expr: slow,
    for: "10m",
    severity: "warning",
    summary: `An fsync on ${alertNode} takes {{ $value | printf "%.0f" }} ms on average`,
    description: "Every write waits for the transaction log. Put `dataLogDir` on a faster or dedicated disk.",
  };
  yield {
    alert: "ZooKeeperConnectionsRejected",
    expr: `max by (node) (${increase(context, "rejections", "5m")}) > 0`,
    for: "10m",
    severity: "warning",
    summary: `${alertNode} keeps rejecting connections`,
    description: "One client address has reached `maxClientCnxns`, or the server has reached `maxCnxns`. See its log.",
  };
  if (all.length === 1) return;
  const mismatches = perNaming(context, (named) => measured(named, "digestMismatches", all));
  yield {
    alert: "ZooKeeperDigestMismatch",
    expr: `max by (node) (${hasEndpoint ? mismatches : ifFresh(mismatches, context.cluster)}) > 0`,
    for: "5m",
    // Bugs in ZooKeeper can cause a mismatch on all servers.
    severity: "warning",
    summary: `The data on ${alertNode} has differed from the leader's digest`,
    description:
      "A few mismatches are normal after a snapshot sync. `mesosc status` shows whether the data still differs.",
  };
  yield {
    alert: "ZooKeeperFrequentElections",
    // A rolling restart makes a server enter two elections: after its own restart, and after the leader's.
    expr: `max by (node) (${increase(context, "elections", "15m")}) > 5`,
    for: "5m",
    severity: "warning",
    summary: `${alertNode} entered more than 5 leader elections in 15 minutes`,
    description: "Each election disconnects the server's clients. Check the network, the disks and JVM pauses.",
  };
}

function* backupRules(context: RuleContext): Iterable<Alert> {
  const { cluster, role } = context;
  const intervals = new Set(role.members.flatMap((member) => backupOf(member, cluster)?.everySeconds ?? []));
  if (intervals.size === 0) return;
  const limits = [...intervals].map(
    (every) => `${formatInterval(overdueSeconds(every))} with \`every = ${formatInterval(every)}\``,
  );
  yield {
    alert: "ZooKeeperBackupOverdue",
    expr: `max by (node) (${ifFresh(series("mesosc_backup_overdue", labelsOf(context)), cluster, "hosts")}) == 1`,
    for: "1m",
    severity: "warning",
    summary: `The backup on ${alertNode} is overdue`,
    description: `A backup is overdue after ${formatList(limits)}. Run \`mesosc backups\`.`,
  };
}

function measured(context: RuleContext, measurement: Measurement, members: readonly Member[]): string {
  const name = endpointNames(context.role)?.[measurement];
  const matchers = nodeMatchers(context, members);
  if (name !== undefined) return endpointSeries(context, name, ...matchers);
  return statusSeries(context, measurementMetrics[measurement].name, ...matchers);
}

function increase(context: RuleContext, counter: Measurement, range: string): string {
  return perNaming(context, (named) => `increase(${measured(named, counter, context.role.members)}[${range}])`);
}

/** Each connection takes a file descriptor. */
function connectionLimit(member: Member): number {
  const limit = numericValue(effectiveValue(member, "maxCnxns")) ?? 0;
  return Math.min(limit > 0 ? limit : Infinity, limitsOf(member).openFiles);
}

/** In milliseconds: the operator's own threshold, or else 1% of the time after which the leader drops a follower. */
function fsyncLimit(member: Member): number {
  const configured = numericValue(member.settings.get("fsync.warningthresholdms")?.value) ?? 0;
  const { tickTime = 2000, syncLimit = 5 } = serverTiming(member) ?? {};
  return configured > 0 ? configured : (tickTime * syncLimit) / 100;
}
