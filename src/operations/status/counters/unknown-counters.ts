// Finds the checks that a server's samples don't permit, and how to enable them.
import { isResponding, type ClusterStatus, type ServiceStatus } from "../status.ts";
import { hasValues, type Sample } from "./sample.ts";
import { findResponseLimit, nameWhitelist } from "./server-settings.ts";

export interface UnknownCounter {
  readonly subject: "backlog" | "latency" | "watches" | "response sizes" | "heap" | "disk space";
  /** How to enable it, or why that is impossible. */
  readonly remedy: string;
}

/** A server that has failed its health check is reported as such, and has no gaps of its own. */
export function findUnknownCounters(status: ServiceStatus, from: ClusterStatus["from"]): readonly UnknownCounter[] {
  const { counters, service } = status;
  if (counters === undefined || !isResponding(status)) return [];
  if (service.member.role.target.status.counters?.thresholds === undefined) return [];
  return [...findServerGaps(status, counters), ...findHostGaps(counters, from)];
}

function* findServerGaps(status: ServiceStatus, samples: readonly Sample[]): Iterable<UnknownCounter> {
  const needs = {
    backlog: "outstanding",
    latency: "latency",
    watches: "watches",
    "response sizes": "largestResponse",
  } as const;
  let remedy = "the server doesn't report that";
  if (samples.some(({ isRestricted }) => isRestricted)) remedy = `add \`mntr\` to ${nameWhitelist(status)}`;
  else if (samples.some(({ values }) => values.watches === undefined) || !samples.every(hasValues))
    remedy = "no response; raise `--timeout`";
  for (const [subject, name] of Object.entries(needs)) {
    if (samples.some(({ values }) => values[name] === undefined))
      yield { subject: subject as keyof typeof needs, remedy };
  }
  if (findResponseLimit(status) === undefined) yield { subject: "response sizes", remedy: "their limit is unknown" };
}

function* findHostGaps(samples: readonly Sample[], from: ClusterStatus["from"]): Iterable<UnknownCounter> {
  const hosts = samples.flatMap(({ host }) => host ?? []);
  if (hosts.length < samples.length) {
    const remedy = from === "both" ? "SSH failed" : "use `--ssh`";
    yield* [{ subject: "heap", remedy } as const, { subject: "disk space", remedy } as const];
    return;
  }
  const asRoot = hosts.every(({ isProcessVisible }) => isProcessVisible) ? undefined : "use `--sudo`";
  if (hosts.some(({ heap }) => heap === undefined))
    yield {
      subject: "heap",
      remedy: asRoot ?? "the JVM must write its hsperfdata file, and not use ZGC or Shenandoah",
    };
  if (hosts.some(({ disks, unreadDirectories }) => disks.length === 0 || unreadDirectories.length > 0))
    yield { subject: "disk space", remedy: asRoot ?? "a data directory can't be read" };
}
