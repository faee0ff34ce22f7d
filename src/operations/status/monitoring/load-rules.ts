// The alerts for the conditions that `mesosc status` finds in the counters of ZooKeeper servers, with the same thresholds.
import type { Member } from "../../../compiler/model/cluster.ts";
import { effectiveValue, numericValue } from "../../../compiler/model/member-settings.ts";
import { maxBufferOf } from "../../../compiler/model/java/jvm-limits.ts";
import * as codes from "../counter-codes.ts";
import type { CounterThresholds, LoadSeries } from "../../../compiler/targets/target.ts";
import {
  alertNode,
  endpointNames,
  endpointSeries,
  ifFresh,
  labelsOf,
  nodeMatchers,
  perNaming,
  perThreshold,
  type Alert,
  type RuleContext,
} from "./rule.ts";
import { series, type Source } from "./series.ts";

interface Endpoint {
  readonly context: RuleContext;
  readonly names: LoadSeries;
  readonly thresholds: CounterThresholds;
}

interface Condition {
  readonly alert: string;
  readonly finding: typeof codes.requestBacklog;
  /** The output of `status` that has the finding. It is used unless the servers' endpoint has the metrics. */
  readonly source: Source;
  /** Whether the alert also fires for a number that covers the whole time since the server's start. */
  readonly includesPast?: true;
  readonly queryEndpoint?: (endpoint: Endpoint) => string;
  readonly description: string;
}

const conditions: readonly Condition[] = [
  {
    alert: "ZooKeeperRequestBacklog",
    finding: codes.requestBacklog,
    source: "services",
    queryEndpoint: (endpoint) => `${select(endpoint, "outstanding")} >= ${endpoint.thresholds.outstandingRequests}`,
    description: "Latency increases for all clients. Slow down the client that sends the most.",
  },
  {
    alert: "ZooKeeperConstantGarbageCollection",
    finding: codes.gcConstant,
    source: "hosts",
    queryEndpoint: queryCollection,
    description: "The server is paused for most of the time. Raise `jvm { heap }`.",
  },
  {
    alert: "ZooKeeperHeapNearlyFull",
    finding: codes.heapFull,
    source: "hosts",
    queryEndpoint: queryHeap,
    description: "The server stalls or crashes when its znodes and watches no longer fit. Raise `jvm { heap }`.",
  },
  {
    alert: "ZooKeeperTooManyWatches",
    finding: codes.watchesExcessive,
    source: "services",
    queryEndpoint: (endpoint) => `${select(endpoint, "watches")} >= ${endpoint.thresholds.watches}`,
    description: "Each watch takes heap until its client disconnects. Restart the client that leaks them.",
  },
  {
    alert: "ZooKeeperLargeResponse",
    finding: codes.responseLarge,
    source: "services",
    includesPast: true,
    queryEndpoint: queryResponses,
    description: "A client disconnects if a response exceeds its `jute.maxbuffer`. Split the znode.",
  },
  {
    alert: "ZooKeeperServerSlow",
    finding: codes.serverSlow,
    source: "services",
    queryEndpoint: queryLatency,
    description: "Its latency is higher than that of its peers. Check its network, disk and CPU.",
  },
  {
    alert: "ZooKeeperDiskNearlyFull",
    finding: codes.diskFilling,
    source: "hosts",
    description: "The server fails when it can't write. Enlarge the disk, or delete other files from it.",
  },
];

/**
 * With `metrics = true`, an alert with a `queryEndpoint` queries the servers' own Prometheus endpoint, once for each set of metric
 * names that their versions use (`perNaming`). Other alerts read the output of `mesosc status` while it is recent:
 *
 *     max by (node) ((mesosc_zookeeper_threshold_reached{cluster="zk",role="main",code="disk-filling",past="false"})
 *     and on (job, instance) time() - mesosc_status_timestamp_seconds{cluster="zk",source="hosts"} < 3600)
 *
 * The source `hosts` is `status --ssh`, and `services` is a plain `status`.
 */
export function* loadRules(context: RuleContext): Iterable<Alert> {
  const { cluster, role } = context;
  const thresholds = role.target.status.counters?.thresholds;
  if (thresholds === undefined) return;
  const names = endpointNames(role) && role.target.status.metrics?.loadSeries;
  const hasPeers = role.members.filter(({ observer }) => !observer).length > 1;
  for (const { alert, finding, source, includesPast, queryEndpoint, description } of conditions) {
    if (finding === codes.serverSlow && !hasPeers) continue;
    const labels = { ...labelsOf(context), code: finding.code, ...(includesPast ? {} : { past: "false" }) };
    const reported = ifFresh(series("mesosc_zookeeper_threshold_reached", labels), cluster, source);
    const query = (named: RuleContext): string =>
      (names && queryEndpoint?.({ context: named, names, thresholds })) ?? reported;
    yield {
      alert,
      expr: `max by (node) (${perNaming(context, query)})`,
      for: "5m",
      severity: finding.severity === "error" ? "critical" : "warning",
      summary: `${finding.title} on ${alertNode}`,
      description: `${description} \`mesosc status --ssh --sudo\` has the details.`,
    };
  }
}

function select({ context, names }: Endpoint, name: keyof LoadSeries, ...matchers: readonly string[]): string {
  return endpointSeries(context, names[name], ...matchers);
}

/** The cycles of ZGC and Shenandoah run beside the application. */
function queryCollection(endpoint: Endpoint): string {
  const time = select(endpoint, "collectionTime", 'gc!~"ZGC|.* Cycles"');
  return `100 * sum by (node) (rate(${time}[5m])) >= ${endpoint.thresholds.collectionPercent}`;
}

/** Until the old generation is collected, most of its contents may be garbage. */
function queryHeap(endpoint: Endpoint): string {
  const pool = 'pool=~".*(Old|Tenured) Gen"';
  const share = `min_over_time(${select(endpoint, "poolUsed", pool)}[5m]) / ${select(endpoint, "poolCapacity", pool)}`;
  const collections = select(endpoint, "collections", 'gc=~"G1 Old Generation|.*MarkSweep.*"');
  return `100 * ${share} >= ${endpoint.thresholds.heapPercent}\nand on (node) increase(${collections}[5m]) > 0`;
}

/** If the limit of a server is unknown, its threshold is infinite, so the alert never fires for it. */
function queryResponses(endpoint: Endpoint): string {
  const { context, thresholds } = endpoint;
  const option = context.role.target.status.counters?.responseLimit ?? "";
  const findThreshold = (member: Member): number => {
    const limit = maxBufferOf(member) ?? numericValue(effectiveValue(member, option)) ?? Infinity;
    return Math.ceil((limit * thresholds.responsePercent) / 100);
  };
  return perThreshold(context.role.members, findThreshold, (members, threshold) => {
    const largest = select(endpoint, "largestResponse", ...nodeMatchers(context, members));
    return `${largest} >= ${threshold === Infinity ? "Inf" : threshold}`;
  });
}

/** Compares the slowest voter with the second slowest. Observers are often far from the voters on purpose. */
function queryLatency(endpoint: Endpoint): string {
  const { context, thresholds } = endpoint;
  const { milliseconds, factor, overallRequests } = thresholds.latency;
  const voters = context.role.members.filter(({ observer }) => !observer);
  const grow = (name: keyof LoadSeries): string =>
    `increase(${select(endpoint, name, ...nodeMatchers(context, voters))}[5m])`;
  const mean = `${grow("writeTime")} / (${grow("writes")} >= ${overallRequests})`;
  return `topk(1, ${mean}) >= ${milliseconds}\n>= ${factor} * scalar(min(topk(2, ${mean})))`;
}
