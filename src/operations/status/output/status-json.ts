// The output of `mesosc status --format json`. `npm run generate` derives its JSON Schema from these types.
import { describe } from "../../../compiler/diagnostics/describe.ts";
import { fileRange, type FileRange } from "../../../compiler/diagnostics/file-range.ts";
import { withRemedy, type DifferenceData } from "../codes.ts";
import type { CounterData } from "../counter-codes.ts";
import { scheduleJson, type ScheduleJson } from "../../backup/backups-json.ts";
import { formatInstant } from "../../../support/instant.ts";
import { formatName } from "../problems/certificate-problems.ts";
import {
  explainUncheckedDigests,
  explainUncheckedLog,
  findUnknownCounters,
  type UnknownCounter,
} from "../counters/unknown-counters.ts";
import { isKnownCertificate, type PresentedCertificate } from "../probe/presented-certificates.ts";
import {
  isHealthy,
  knownBackups,
  readThresholdViolation,
  runningVersion,
  type ClusterStatus,
  type Diagnosis,
  type Problem,
  type RecordedRun,
  type ServiceStatus,
  type Stop,
  type Unfinished,
  type WriteResult,
} from "../status.ts";
import { headline } from "./print-verdict.ts";
import { acceptsWrites, verdictOf, type Availability } from "../problems/verdict.ts";

export interface StatusJson {
  readonly cluster: string;
  readonly verdict: VerdictJson;
  /** One entry for each service that was checked, in node order. */
  readonly services: readonly ServiceJson[];
  readonly problems: readonly ProblemJson[];
  /** With `--ssh`: held locks, running commands, and runs that haven't finished. They don't affect the exit code. */
  readonly unfinished?: readonly Unfinished[];
  /** With `--history`: the runs that the hosts have recorded, oldest first. */
  readonly history?: readonly RecordedRun[];
}

interface VerdictJson extends Availability {
  /**
   * The first that applies. `down`: an ensemble, the masters or a framework isn't serving. `unknown`: it is unknown whether an
   * ensemble or the masters serve. `degraded`: a service is unhealthy, or writes through it time out. `warning`: there is any other finding
   * about the present.
   */
  readonly level: "down" | "unknown" | "degraded" | "warning" | "ok";
  /** The first line of the text output. */
  readonly message: string;
  /** The ensembles, masters and frameworks that were checked. */
  readonly roles: readonly RoleJson[];
}

interface RoleJson extends Availability {
  readonly role: string;
  /** `ensemble`, `masters` or `framework`. */
  readonly kind: string;
  /** Present only for an ensemble. True if a write has committed, false if writes have only timed out, and otherwise null. */
  readonly acceptsWrites?: boolean | null;
}

interface ServiceJson {
  readonly node: string;
  readonly service: string;
  readonly role: string;
  readonly address: string | null;
  readonly port: number | null;
  /**
   * `working`: healthy. `starting`: running but not ready. `closed`: running, but it rejects the health check. `strange`: a
   * different application responds. `down`: not running. `unknown`: it couldn't be queried, or only the files of its host were read.
   */
  readonly state: "working" | "starting" | "closed" | "strange" | "down" | "unknown";
  /** Null if the health check had no result, or didn't run. */
  readonly healthy: boolean | null;
  /** The running version; null if unknown. */
  readonly release: string | null;
  readonly leads: boolean;
  /** Whether a member of an ensemble serves clients on its own. Its state is then `starting`. */
  readonly standalone: boolean;
  /** Whether the agent is registered with the leading master; null for other services, or if unknown. */
  readonly registered: boolean | null;
  /** Whether the agent is being drained. */
  readonly draining: boolean;
  /** The number of client connections to a ZooKeeper server. */
  readonly connections: number | null;
  /** The last transaction ID (zxid) of a ZooKeeper server. Followers can lag behind the leader. */
  readonly transaction: string | null;
  /** The settings in the cluster file that the service doesn't report: options, `release`, `environment`, `jvm`, `backups`. */
  readonly notKnown: readonly string[];
  /** The scheduled backups of a ZooKeeper server. Present only if the collector has listed them. */
  readonly backup?: ScheduleJson;
  /** Present only if `mesosc stop` has taken the service out of service, and the files of its host were read. */
  readonly stopped?: Stop;
  /** Present only if `--ssh` could read the service's log. */
  readonly diagnosis?: Diagnosis;
  /** Whether a write through a ZooKeeper server commits. Absent if the server is unhealthy, and with `--from`. */
  readonly write?: WriteResult;
  /** The certificate at each TLS port. Present only if the service has such a port. */
  readonly certificates?: readonly CertificateJson[];
  /** The checks of a ZooKeeper server's counters that were skipped, and how to enable each. Present only if there are any. */
  readonly unknownCounters?: readonly UnknownCounter[];
  /** Present if the digest of a ZooKeeper server's data wasn't checked: how to enable that, or why it is impossible. */
  readonly uncheckedDigests?: string;
  /** Why a stalled transaction log could go unnoticed on this ZooKeeper server. Present only if it could. */
  readonly uncheckedLog?: string;
  /** With `--ssh`: the nodes of the masters to which this master's connection couldn't be tested. Present only if there are any. */
  readonly untestedPeers?: readonly string[];
  /** With `--ssh`: why it is unknown whether the running service can restart. Present only if that is unknown. */
  readonly uncheckedRestart?: string;
  readonly problems: readonly ProblemJson[];
}

interface CertificateJson {
  readonly port: number;
  /** The earliest expiry in the chain, in ISO 8601 format; null if unknown. */
  readonly expires: string | null;
  /** Whether the cluster file has the same certificate; null if they couldn't be compared. */
  readonly inSync: boolean | null;
  readonly subject?: string;
  readonly issuer?: string;
  /** SHA-256, as `openssl x509 -fingerprint -sha256` prints it. */
  readonly fingerprint?: string;
  /** Why the certificate couldn't be read. */
  readonly unknown?: string;
}

interface ProblemJson extends FileRange {
  /** `mesosc explain CODE` has details. */
  readonly code: string;
  readonly message: string;
  /** The setting that differs: the name of an option, or `release`. */
  readonly name?: string;
  /** The running value; null if it isn't set. Secrets are redacted. */
  readonly running?: string | null;
  /** The value in the cluster file; null if it isn't set. */
  readonly written?: string | null;
  /** Set if the files on the host have changed since the service started. */
  readonly when?: "until-restart" | "after-restart";
  /** Present if a counter has reached its threshold. */
  readonly counter?: CounterJson;
  /** The reason in the allow comment for the problem; null if there is none. */
  readonly accepted: string | null;
}

interface CounterJson {
  /** In the unit that the message states. */
  readonly value: number;
  readonly threshold: number;
  /** Whether the value covers the whole time since the server's start, so that the trouble may have stopped. */
  readonly mayBePast: boolean;
  readonly cause: string;
  readonly remedy: string;
}

export function statusJson(status: ClusterStatus): StatusJson {
  return {
    cluster: status.cluster.name,
    verdict: verdictJson(status),
    services: status.services.map((service) => serviceJson(service, status)),
    problems: status.problems.filter((problem) => problem.status === undefined).map(problemJson),
    ...(status.unfinished && { unfinished: status.unfinished }),
    ...(status.history && { history: status.history }),
  };
}

function verdictJson(status: ClusterStatus): VerdictJson {
  const verdict = verdictOf(status);
  return {
    level: verdict.level,
    message: headline(verdict, status),
    serving: verdict.serving,
    tolerates: verdict.tolerates,
    roles: verdict.roles.map(({ role, services, serving, tolerates }) => ({
      role: role.name,
      kind: role.kind,
      serving,
      tolerates,
      ...(role.kind === "ensemble" && { acceptsWrites: acceptsWrites(services) }),
    })),
  };
}

function serviceJson(status: ServiceStatus, { agents, problems, source }: ClusterStatus): ServiceJson {
  const { service, probe, notKnown, certificates = [], untestedPeers = [], uncheckedRestart } = status;
  const { node, desired, member, endpoint } = service;
  const { connections, transaction } = probe.facts;
  const backups = knownBackups(status);
  const unknownCounters = findUnknownCounters(status, source);
  const uncheckedDigests = explainUncheckedDigests(status);
  const uncheckedLog = explainUncheckedLog(status);
  return {
    node: node.name,
    service: desired.name,
    role: member.role.name,
    address: endpoint?.host ?? null,
    port: endpoint?.port ?? null,
    state: probe.state,
    healthy: isHealthy(status) ?? null,
    release: runningVersion(status) ?? null,
    leads: probe.leads,
    standalone: probe.isStandalone === true,
    connections: connections === undefined ? null : Number(connections),
    transaction: typeof transaction === "string" ? transaction : null,
    notKnown,
    ...(status.stop && { stopped: status.stop }),
    ...(status.diagnosis && { diagnosis: status.diagnosis }),
    ...(status.write && { write: status.write }),
    ...(backups && { backup: scheduleJson(backups) }),
    ...(certificates.length > 0 && { certificates: certificates.map(certificateJson) }),
    ...(unknownCounters.length > 0 && { unknownCounters }),
    ...(uncheckedDigests !== undefined && { uncheckedDigests }),
    ...(uncheckedLog !== undefined && { uncheckedLog }),
    ...(untestedPeers.length > 0 && { untestedPeers }),
    ...(uncheckedRestart !== undefined && { uncheckedRestart }),
    registered: agents === undefined || member.role.kind !== "agents" ? null : agents.has(status),
    draining: agents?.get(status)?.isDraining ?? false,
    problems: problems.filter((problem) => problem.status === status).map(problemJson),
  };
}

function certificateJson(certificate: PresentedCertificate): CertificateJson {
  const { port } = certificate.at;
  if (!isKnownCertificate(certificate)) return { port, expires: null, inSync: null, unknown: certificate.unknown };
  const { leaf, expires, isInSync } = certificate;
  return {
    port,
    expires: formatInstant(expires),
    inSync: isInSync ?? null,
    subject: formatName(leaf.subject),
    issuer: formatName(leaf.issuer),
    fingerprint: leaf.fingerprint256,
  };
}

function counterJson({ value, threshold, isPast = false, cause, remedy }: CounterData): CounterJson {
  return { value, threshold, mayBePast: isPast, cause, remedy };
}

function problemJson(problem: Problem): ProblemJson {
  const { diagnostic } = problem;
  const violation = readThresholdViolation(problem);
  const { code, message, help } = describe(diagnostic);
  const { name, running, written, when } = diagnostic.data as Partial<DifferenceData>;
  return {
    code,
    message: withRemedy(message, help),
    ...(name === undefined ? {} : { name, running: running ?? null, written: written ?? null }),
    ...(when === undefined ? {} : { when }),
    ...(violation && { counter: counterJson(violation) }),
    accepted: diagnostic.allowed ?? null,
    ...fileRange(diagnostic.span),
  };
}
