// The status of a running cluster.
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import type { Cluster } from "../../compiler/model/cluster.ts";
import type { Change } from "../../readers/records/compare-settings.ts";
import { counterCodes, type CounterData } from "./counter-codes.ts";
import { dataDiverged, type DefaultVariable, type DivergenceData } from "./codes.ts";
import type { ServiceRecord } from "../../compiler/record/record.ts";
import type { BackupListing, UnknownListing } from "../backup/listing.ts";
import type { SettingName } from "../../readers/records/setting-name.ts";
import type { Samples } from "./probe/counter-sample.ts";
import type { PresentedCertificate } from "./probe/presented-certificates.ts";
import type { ProbeResult } from "./probe/probe-result.ts";
import type { LiveService } from "./probe/service.ts";
import type { TlsDifference } from "./probe/tls-mode.ts";

export interface ServiceStatus {
  readonly service: LiveService;
  readonly probe: ProbeResult;
  /** The running configuration. Unknown settings have the values of the cluster file. */
  readonly record: ServiceRecord;
  /** The settings in the cluster file that the service doesn't report. */
  readonly notKnown: readonly string[];
  /** In each change, `before` is the running value and `after` is the desired value. */
  readonly changes: readonly Change[];
  /** The differences that would remain after a restart. Undefined without collected files, or if the service is disabled. */
  readonly next?: readonly Change[] | undefined;
  /** The running settings that come from systemd's own environment. `next` has only the service's files, so it lacks them. */
  readonly inherited?: readonly InheritedSetting[] | undefined;
  /** Undefined unless the service has scheduled backups, and the collector ran on its host. */
  readonly backups?: BackupListing | UnknownListing | undefined;
  /** Set for a ZooKeeper server that is down, and has logged that its data is corrupt. */
  readonly hasLoggedCorruption?: boolean;
  /** The files that differ from the last rollout. Undefined without collected files. */
  readonly drifted?: readonly string[] | undefined;
  /** Whether its files have changed since its process read them, so that `record` may not have the running values. */
  readonly hasUnloadedFiles?: boolean;
  /** One entry for each TLS port. */
  readonly certificates?: readonly PresentedCertificate[];
  readonly tlsDifference?: TlsDifference | undefined;
  readonly stop?: Stop | undefined;
  /** Set if the servers had different data at that stop: whether this one was the known culprit, or else its side. */
  readonly divergedAs?: "culprit" | "leader" | "follower" | undefined;
  /** Why the files of its host weren't collected. */
  readonly collectionFailure?: string | undefined;
  /** Undefined if its target has no counters, or it is down. */
  readonly counters?: Samples;
  /** Whether its counters show that it no longer writes its transaction log, so that its vote doesn't count. */
  readonly isLogStalled?: boolean;
  /** Undefined if its target has no counters, or it is down. */
  readonly logWrites?: LogWrites;
  /** With `--ssh`: whether a master doesn't count toward the quorum, because connections to or from its peers fail. */
  readonly isCutOff?: boolean;
  /** With `--ssh`: the nodes of the healthy masters to which this master's connection couldn't be tested. */
  readonly untestedPeers?: readonly string[];
  /** With `--ssh`: whether it is running, but would fail at its next restart or election. */
  readonly failsRestart?: boolean;
  /** With `--ssh`: why that is unknown. */
  readonly uncheckedRestart?: string | undefined;
  /** Only with `--ssh`. */
  readonly diagnosis?: Diagnosis;
  /** Undefined unless it is a server of an ensemble, and may be healthy. */
  readonly write?: WriteResult | undefined;
}

export interface InheritedSetting extends SettingName {
  readonly variable: DefaultVariable;
}

/** Whether a server's process has failed to write its transaction log. `suspected` is an unrecoverable error of unknown cause. */
export type LogWrites = "failed" | "suspected" | "intact" | "unknown";

/** The outcome of a client's request that requires a commit. */
export interface WriteResult {
  /** False if the request has timed out; null if it couldn't be sent, or proves nothing. */
  readonly isCommitted: boolean | null;
  /** Why `isCommitted` is null. */
  readonly unknown?: string;
}

/** What the service's host shows about its last runs. */
export interface Diagnosis {
  /** Null if it isn't running, or the init system doesn't report its process. */
  readonly uptimeSeconds: number | null;
  /** In the last 24 hours; at most 100. */
  readonly crashes: number;
  /** The other exits in that time: those that a run of mesosc has caused, and normal reactions to an election. */
  readonly expectedExits: number;
  /** The end of the last run of a service that is down, or else its last recent crash. */
  readonly ended: RunEnd | null;
  /** The first error of that run, or of the current one. Secrets are hidden. */
  readonly error: string | null;
  /** A clause, or `unknown`. Null if it is healthy and hasn't crashed, or if mesosc has stopped it, removed it or never started it. */
  readonly cause: string | null;
  /** Null if there is nothing to do on this host, or the fault has been repaired. */
  readonly remedy: string | null;
  /** Whether the cause is that of a crash from which the service has recovered. */
  readonly isPast: boolean;
  /** Whether its data is known to be missing or unreadable. */
  readonly hasLostData: boolean;
  /** The command that shows its log on the host. */
  readonly log: string;
  /** The most telling of the warnings and errors of its last five minutes, even if it is healthy. Present trouble has precedence. */
  readonly logged?: LoggedError;
}

/** Entries of a log that differ only in their numbers. Secrets are hidden. */
export interface LoggedError {
  /** The latest entry, without its time and its thread. */
  readonly line: string;
  readonly exception: string | null;
  /** A flood of messages makes this a lower limit. */
  readonly count: number;
  /** The age of the first entry, rounded up. */
  readonly minutes: number;
  /** The age of the latest entry. */
  readonly ageSeconds: number;
  /** A clause, or `unknown`. */
  readonly cause: string;
  /** Null for past trouble. */
  readonly remedy: string | null;
  /** Whether the service has stopped logging it. */
  readonly isPast: boolean;
}

export interface RunEnd {
  /** `status`, `signal`, `oom` or `stopped`; `started` if nothing has recorded the end. */
  readonly kind: string;
  /** `exited with status 1` */
  readonly how: string;
  readonly ageSeconds: number | null;
  readonly isCrash: boolean;
}

/** A rollout, restore or maintenance that has changed a host. */
export interface RecordedRun {
  /** Its start, in ISO 8601 format. */
  readonly time: string;
  /** `USER@HOST` */
  readonly by: string;
  readonly commit: string | null;
  /** Whether it was `mesosc restart`, `stop` or `start`. */
  readonly isMaintenance: boolean;
  /** `finished`, `paused`, `failed`, `undone` by a rollback, or `started` if it hasn't ended. */
  readonly result: string;
  /** The changed settings, with one item for each service. mesosc 0.6 didn't record them. */
  readonly changes: readonly string[];
  readonly steps: string;
}

export interface HistoryEntry {
  readonly run: RecordedRun;
  /** `restore`, `restart`, `stop` or `start`. Empty for a rollout, and in the records of 0.6. */
  readonly command: string;
  /** In seconds since 1970. Undefined if the run hasn't ended, and in the records of 0.7 and earlier. */
  readonly ended: number | undefined;
  /** The steps that a paused or failed run has left. Empty if they weren't recorded. */
  readonly remaining: string;
  /** The services of its steps. Undefined in the records of 0.7 and earlier. */
  readonly services: readonly string[] | undefined;
}

export interface Unfinished {
  readonly kind: "lock" | "command" | "run";
  readonly message: string;
}

/** Who has run `mesosc stop`. A field that wasn't given or recorded is null. */
export interface Stop {
  readonly by: string | null;
  /** In ISO 8601 format. */
  readonly time: string | null;
  readonly reason: string | null;
}

/** A difference from the cluster file, or a health problem. */
export interface Problem {
  /** Undefined for a problem of the cluster as a whole. */
  readonly status?: ServiceStatus;
  /** Points to the relevant part of the cluster file. `allowed` is the reason in the comment that allows the problem. */
  readonly diagnostic: Diagnostic;
}

export interface ClusterStatus {
  readonly cluster: Cluster;
  /** `--from` reads only the files of the hosts, and `--ssh` uses both. */
  readonly source: "probes" | "files" | "both";
  /** In the order of the nodes. */
  readonly services: readonly ServiceStatus[];
  readonly problems: readonly Problem[];
  /** The agents registered with the leading master; undefined if it wasn't probed or doesn't report them. */
  readonly agents: ReadonlyMap<ServiceStatus, Registration> | undefined;
  /** With `--ssh`: why a reachable host has no diagnoses and no runs, by node. */
  readonly unreported?: ReadonlyMap<string, string>;
  readonly unfinished?: readonly Unfinished[];
  /** With `--ssh`: what shows whether the checkout is stale, by node. */
  readonly membership?: ReadonlyMap<string, readonly string[]>;
  /** If set, the cluster file is no basis for advice. */
  readonly isStale?: boolean;
  /** With `--history`; oldest first. */
  readonly history?: readonly RecordedRun[] | undefined;
}

/** Replaces each service with the one at its index, also where problems and registrations refer to it. */
export function withServices(status: ClusterStatus, services: readonly ServiceStatus[]): ClusterStatus {
  const replacements = new Map(status.services.map((each, index) => [each, services[index] ?? each]));
  const replaced = (each: ServiceStatus): ServiceStatus => replacements.get(each) ?? each;
  return {
    ...status,
    services,
    problems: status.problems.map((each) => (each.status ? { ...each, status: replaced(each.status) } : each)),
    agents: status.agents && new Map([...status.agents].map(([agent, each]) => [replaced(agent), each])),
  };
}

export interface Registration {
  /** Its tasks move to other agents, and it gets no new ones. */
  readonly isDraining: boolean;
}

/** Whether the service is healthy, or is running and rejects the health check. */
export function isResponding({ probe }: ServiceStatus): boolean {
  return probe.state === "working" || probe.state === "closed";
}

/** Whether the service could be the leader, because its health check had no result. */
export function hasUnknownRole({ probe }: ServiceStatus): boolean {
  return probe.state === "closed" || probe.state === "unknown";
}

/** Undefined if its health check had no result, or didn't run, as for a service without a port. */
export function isHealthy(status: ServiceStatus): boolean | undefined {
  const isWorking = status.probe.state === "working";
  return hasUnknownRole(status) || (isWorking && status.service.endpoint === undefined) ? undefined : isWorking;
}

/** Whether a running server may have writes in its memory that it couldn't load from its disk. */
export function hasDamagedLog({ logWrites }: ServiceStatus): boolean {
  return logWrites === "failed" || logWrites === "suspected";
}

/** Whether the service may be healthy now, but can't be relied on after a restart or an election. */
export function isAtRisk(status: ServiceStatus): boolean {
  const isCorrupt = isHealthy(status) !== false && knownBackups(status)?.corruption !== undefined;
  return status.failsRestart === true || hasDamagedLog(status) || isCorrupt;
}

/** The problems that no comment allows. */
export function unsuppressedProblems({ problems }: ClusterStatus): readonly Problem[] {
  return problems.filter(({ diagnostic }) => diagnostic.allowed === undefined);
}

/** Whether the problem is only a warning, which doesn't change the exit code and has its own alert. */
export function isNonFailing(problem: Problem): boolean {
  const { code, severity } = problem.diagnostic.code;
  if (readThresholdViolation(problem) !== undefined) return severity === "warning";
  return ["certificate-expiring", "certificate-unknown"].includes(code);
}

/** The details of a counter that has reached its threshold; undefined for other problems. */
export function readThresholdViolation({ diagnostic }: Problem): CounterData | undefined {
  return counterCodes.some(({ code }) => code === diagnostic.code.code) ? (diagnostic.data as CounterData) : undefined;
}

/** The servers that disagree with others now, and whether each is known to have the wrong data. Allow comments don't apply. */
export function divergedServices({ problems }: ClusterStatus): ReadonlyMap<ServiceStatus, boolean> {
  const diverged = new Map<ServiceStatus, boolean>();
  for (const { status, diagnostic } of problems) {
    if (status === undefined || diagnostic.code.code !== dataDiverged.code) continue;
    const { digests } = diagnostic.data as DivergenceData;
    diverged.set(status, digests === "culprit");
  }
  return diverged;
}

/** Undefined if neither the service nor its files report a version. */
export function runningVersion({ record, notKnown }: ServiceStatus): string | undefined {
  return notKnown.includes("release") ? undefined : record.release;
}

/** Undefined if the service has no scheduled backups, or they couldn't be listed. */
export function knownBackups({ backups }: ServiceStatus): BackupListing | undefined {
  return backups === undefined || "unknown" in backups ? undefined : backups;
}
