// Determines why a service is unhealthy, has crashed or logs errors, from its host's report.
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { majority } from "../../compiler/model/voters.ts";
import { firstKnownMessage, messagesIn, remedyIn, type KnownMessage } from "../logs/known-messages.ts";
import { chooseApplyCommand } from "./apply-command.ts";
import { exitsOf, isOutOfMemory, type Announcements, type Exit } from "./exits.ts";
import type { HostReport } from "./host-report.ts";
import { troubleOf, type Situation, type Trouble } from "./logged-trouble.ts";
import { misplacedServer } from "./misplaced-servers.ts";
import { isCrashLoop, isRecurring, isStillRelevant } from "./past-trouble.ts";
import { isHealthy, type Diagnosis, type RunEnd, type ServiceStatus } from "./status.ts";
import { maskPasswords } from "../../support/plain-passwords.ts";

/** Older crashes of a healthy service aren't reported. */
export const recentHours = 24;
/** A service that restarts can be between its start and its process for this many seconds. */
const launchSeconds = 120;

type Finding = Pick<Diagnosis, "cause" | "remedy"> &
  Partial<Pick<Diagnosis, "error" | "hasLostData" | "ended" | "isPast">>;
type Facts = (keyword: string) => readonly string[];

/** What the rest of the cluster shows about a service. */
export interface Surroundings {
  /** The other members of its role. */
  readonly peers: readonly ServiceStatus[];
  readonly isUnregistered: boolean;
}

interface Evidence {
  readonly status: ServiceStatus;
  readonly peers: readonly ServiceStatus[];
  readonly facts: Facts;
  readonly situation: Situation;
  /** Oldest first. */
  readonly exits: readonly Exit[];
  /** The trouble that the running process is still logging. */
  readonly trouble: Trouble | undefined;
  /** The command that corrects drift in this situation. */
  readonly apply: string;
}

export function diagnosisOf(
  status: ServiceStatus,
  surroundings: Surroundings,
  report: HostReport,
  announced: Announcements,
): Diagnosis {
  const facts: Facts = (keyword) =>
    report.after("report", status.service.desired.name, keyword).map((line) => maskPasswords(line));
  const situation = describeSituation(status, surroundings, facts);
  const exits = exitsOf(status, report, announced).filter(
    ({ end }) => end.kind !== "started" || (end.ageSeconds ?? 0) > launchSeconds,
  );
  const recent = exits.filter(({ end }) => hasExited(end) && (end.ageSeconds ?? 0) < recentHours * 3600);
  const crashes = recent.filter(({ end }) => end.isCrash);
  const logged = status.probe.state === "down" ? undefined : troubleOf(status, report, announced, situation);
  const trouble = logged?.logged.isPast === false ? logged : undefined;
  const { peers } = surroundings;
  const apply = chooseApplyCommand(status, [status, ...peers]);
  const evidence = { status, peers, facts, situation, exits, trouble, apply };

  const exit = situation.isWorking ? crashes.at(-1) : findFatalExit(evidence);
  let finding: Finding | undefined;
  if (!isOutOfServiceOnPurpose(evidence, report))
    finding = situation.isWorking ? explainCrashes(evidence, crashes, report.now) : explainOutage(evidence, exit);
  return {
    uptimeSeconds: situation.uptimeSeconds,
    crashes: crashes.length,
    expectedExits: recent.length - crashes.length,
    ended: exit?.end ?? null,
    log: facts("log")[0] ?? "",
    error: null,
    hasLostData: false,
    ...(logged && { logged: logged.logged }),
    cause: null,
    remedy: null,
    isPast: false,
    ...finding,
  };
}

function describeSituation(status: ServiceStatus, { peers, isUnregistered }: Surroundings, facts: Facts): Situation {
  const [uptimeSeconds = null] = facts("uptime").map(Number);
  const hasHealthCheck = status.service.endpoint !== undefined;
  return {
    isWorking: hasHealthCheck ? isHealthy(status) === true : status.probe.state !== "down",
    isUnregistered,
    hasFailingPeer: peers.some((peer) => isHealthy(peer) !== true),
    hasStrugglingPeer: peers.some(isStruggling),
    uptimeSeconds,
  };
}

/** Whether mesosc has stopped the service, has removed it, or has never started it. */
function isOutOfServiceOnPurpose({ status, facts, exits }: Evidence, report: HostReport): boolean {
  const isAbsent = status.probe.state === "down" && status.next === undefined && facts("deployed").length === 0;
  const wasRemoved = report.after("fact", "ended", status.service.desired.name).length > 0;
  return (isAbsent && (wasRemoved || exits.length === 0)) || status.stop !== undefined || facts("paused").length > 0;
}

/** The exit from which an unhealthy service hasn't recovered. */
function findFatalExit({ status, situation, exits }: Evidence): Exit | undefined {
  const last = exits.at(-1);
  if (last === undefined || status.probe.state === "down") return last;
  return hasExited(last.end) && isCrashLoop(last.end.ageSeconds, situation) ? last : undefined;
}

/** Takes the most reliable evidence that names a cause. */
function explainOutage(evidence: Evidence, exit: Exit | undefined): Finding {
  const { status, apply } = evidence;
  // 1. A server that can't be with its peers logs many errors, and may exit, but neither is the cause.
  const isolation = explainIsolation(evidence);
  if (isolation !== undefined) return { ...isolation, ended: null };
  // 2. The state of the host is a fact, while a log only has symptoms.
  const onHost = explainByHost(evidence);
  if (onHost !== undefined) return onHost;
  // 3. The errors of a running process outweigh those of an earlier one, whose fault may have been repaired.
  const current = status.probe.state === "down" ? undefined : explainByCurrentLog(evidence);
  if (current !== undefined) return { ...withDrift(current, status, apply), ended: null };
  // 4. The last exit remains, or else the cause is unknown.
  return withDrift(explainExit(evidence, exit), status, apply);
}

function explainIsolation({ status, peers, facts, trouble }: Evidence): Finding | undefined {
  const misplaced = misplacedServer(status, peers, facts("deployed").length > 0);
  if (misplaced !== undefined) return misplaced;
  const waiting = missingPeers(status, peers, facts);
  // That the network fails is only a guess, which a specific message outranks.
  const isOutranked = waiting?.remedy !== null && trouble !== undefined && hasOwnCause(trouble);
  return isOutranked ? undefined : waiting;
}

function explainByHost({ status, facts, exits, apply }: Evidence): Finding | undefined {
  const lastErrors = (exits.findLast(({ end }) => hasExited(end))?.errors ?? []).filter((line) => !isWarning(line));
  return hostProblem(status, facts, lastErrors) ?? wrongId(status, apply);
}

function explainByCurrentLog(evidence: Evidence): Finding | undefined {
  return findingOf(evidence.trouble?.known) ?? loggedProblem(listRunErrors(evidence), evidence.status);
}

/** The first errors of the latest run, unless it has outlived them. A process outlives all its warnings. */
function listRunErrors({ status, facts, situation }: Evidence): readonly string[] {
  const isDown = status.probe.state === "down";
  return facts("error").filter((line) => !isWarning(line) && (isDown || isStillRelevant(line, situation)));
}

function explainExit(evidence: Evidence, exit: Exit | undefined): Finding {
  const { status, trouble } = evidence;
  const ended = exit?.end ?? null;
  const errors = errorsBefore(exit, listRunErrors(evidence));
  const isRunning = ended === null && status.probe.state !== "down";
  return (
    endProblem(ended, status) ??
    findingOf(exit?.byDesign) ??
    loggedProblem(errors, status, exit?.status) ??
    unknownProblem(ended, isRunning ? currentErrors(trouble, errors) : errors, status)
  );
}

/** The last crash of a service that is working again. `now` is the host's clock. */
function explainCrashes(evidence: Evidence, crashes: readonly Exit[], now: number): Finding | undefined {
  const last = crashes.at(-1);
  if (last === undefined) return undefined;
  // A restart doesn't repair a lack of memory, whatever has killed the process, or another service, but a later rollout can.
  const canRecur = last.end.kind !== "status" || last.errors.some(isOutOfMemory) || last.byDesign !== undefined;
  const wasChanged = now - Number(evidence.facts("deployed")[0]) < (last.end.ageSeconds ?? 0);
  const continues = canRecur && !wasChanged && isRecurring(crashes.flatMap(({ end }) => end.ageSeconds ?? []));
  const finding = explainExit(evidence, last);
  return continues ? finding : { ...finding, remedy: null, isPast: true };
}

/** A failed network also causes timeouts and broken connections, so those only confirm it. */
function hasOwnCause({ known, logged }: Trouble): boolean {
  return known !== undefined && !/timed out|refused|reset|No route to host/.test(logged.exception ?? "");
}

/** Whether it runs without being healthy, and its own host doesn't show why. */
function isStruggling({ probe, diagnosis }: ServiceStatus): boolean {
  return probe.state !== "down" && diagnosis?.cause === "unknown" && diagnosis.ended === null;
}

const hasExited = ({ kind }: RunEnd): boolean => kind !== "started" && kind !== "stopped";

/** In the formats of Java's loggers and of glog, whose date can include the year. */
const isWarning = (line: string): boolean => /(?:^|[ [])WARN[ \]]|^W\d{4,8} /.test(line) && !isOutOfMemory(line);

/** SIGKILL is unrelated to the log, except that Java sends it to itself when it runs out of memory. */
function errorsBefore(exit: Exit | undefined, runErrors: readonly string[]): readonly string[] {
  const logged = [...(exit?.errors ?? []), ...runErrors];
  return logged.filter((line) => (exit?.end.how === "killed by SIGKILL" ? isOutOfMemory(line) : !isWarning(line)));
}

/** Without trouble, the exceptions of a running service belong to routine warnings. */
function currentErrors(trouble: Trouble | undefined, errors: readonly string[]): readonly string[] {
  return trouble === undefined ? errors.filter((line) => !/^[\w.$]+Exception\b/.test(line)) : [trouble.logged.line];
}

function wrongId(
  { record: { id }, service: { desired }, drifted = [] }: ServiceStatus,
  apply: string,
): Finding | undefined {
  const file = drifted.find((path) => path.endsWith("/myid"));
  if (file === undefined || id === undefined || id === desired.id) return undefined;
  return { cause: `${file} has the ID ${id}, not ${desired.id}`, remedy: `Run \`${apply}\` to correct it` };
}

/** Drift doesn't prove a cause, but the usual remedies assume the generated files. */
function withDrift(finding: Finding, { drifted = [] }: ServiceStatus, apply: string): Finding {
  if (drifted.length === 0 || finding.cause === null) return finding;
  const first = `Run \`${apply}\` to undo the changes to ${formatList(drifted)}`;
  return { ...finding, remedy: finding.remedy === null ? first : `${first}. If that doesn't help: ${finding.remedy}` };
}

/** What the host itself shows is more reliable than a log, which a full disk also cuts off. */
function hostProblem(
  { service, hasLoggedCorruption }: ServiceStatus,
  facts: Facts,
  errors: readonly string[],
): Finding | undefined {
  const [[data, directory], [disk, mount]] = [firstWords(facts("data")), firstWords(facts("disk"))];
  const [[intruder], [suspended]] = [facts("intruder"), facts("suspended")];
  if (suspended !== undefined)
    return { cause: "a signal has suspended its process", remedy: `Run \`kill -CONT ${suspended}\` on its host` };
  if (data === "unmounted") return { cause: `${directory} is not mounted`, remedy: `Mount ${directory}` };
  if (disk === "full")
    return { cause: `the file system ${mount} is full`, remedy: `Free space on ${mount}, or enlarge it` };
  if (disk === "read-only")
    return {
      cause: `the file system ${mount} is read-only`,
      remedy: "Check `dmesg` for disk errors, and repair or remount it",
    };
  if (data === "lost")
    return {
      cause: `its data in ${directory} is missing`,
      remedy: "If a disk is only missing, put it back",
      hasLostData: true,
    };
  if (intruder !== undefined)
    return { cause: `its ${intruder}`, remedy: `Stop that process, or give ${service.desired.name} a different port` };
  if (hasLoggedCorruption === true) {
    const known = firstKnownMessage(errors, service.member.role.target);
    const damage = known?.facts.recovery === undefined ? undefined : known;
    return {
      cause: `it can't load its data${damage === undefined ? "" : `: ${damage.facts.cause}`}`,
      remedy: "Check the disk before you replace the data",
      error: damage?.line ?? errors[0] ?? null,
      hasLostData: true,
    };
  }
  return undefined;
}

/** The first word of the first line, and the rest. */
function firstWords([line = ""]: readonly string[]): readonly [string, string] {
  const [first = "", ...rest] = line.split(" ");
  return [first, rest.join(" ")];
}

/** A voter that waits for others logs many errors, none of which is the cause. */
function missingPeers({ probe }: ServiceStatus, peers: readonly ServiceStatus[], facts: Facts): Finding | undefined {
  const unreached = new Map(facts("unreached").map((line) => firstWords([line])));
  const missing = peers.filter(({ service }) => unreached.has(service.node.name));
  const { length: voters } = [...peers, undefined].filter((peer) => peer?.service.member.observer !== true);
  const canJoin = voters - missing.length >= majority(voters) && !missing.some((peer) => peer.probe.leads);
  if (probe.state !== "starting" || canJoin) return undefined;
  const namesOf = (own: readonly ServiceStatus[]): string => formatList(own.map(({ service }) => service.node.name));
  const running = missing.filter((peer) => peer.probe.state === "working" || peer.probe.state === "starting");
  if (running.length === 0) return { cause: `it has no quorum without ${namesOf(missing)}`, remedy: null };
  const ports = formatList([...new Set(unreached.values())]);
  const cause = `the network: it can't connect to port ${ports} of ${namesOf(running)}, which ${running.length === 1 ? "is" : "are"} running`;
  return {
    cause,
    remedy: "Check the routes and the firewalls between these hosts, for example with `nft list ruleset`",
  };
}

function endProblem(ended: RunEnd | null, { service }: ServiceStatus): Finding | undefined {
  if (ended?.kind === "stopped") return { cause: "it was stopped on its host, without `mesosc stop`", remedy: null };
  if (ended?.kind !== "oom") return undefined;
  const heap = service.member.role.target.java.length === 0 ? "" : ", or lower `jvm { heap }`";
  return {
    cause: "the host, or the service's control group, ran out of memory",
    remedy: `Add memory, raise its \`MemoryMax\` if it has one${heap}`,
  };
}

function loggedProblem(
  errors: readonly string[],
  { service, probe }: ServiceStatus,
  status?: number,
): Finding | undefined {
  const { target, kind } = service.member.role;
  const own = errors.filter((line) => messagesIn([line], target).every(({ alsoAfter }) => alsoAfter !== "probe"));
  const found = firstKnownMessage(own, target, { version: service.member.version, status });
  // `hostProblem` has found no damage, so the data of this server was replaced after the message.
  if (kind === "ensemble" && probe.state === "down" && found?.facts.recovery !== undefined) return undefined;
  return findingOf(found);
}

function findingOf(found: KnownMessage | undefined): Finding | undefined {
  return found && { error: found.line, cause: found.facts.cause, remedy: remedyIn(found.facts) ?? null };
}

/** A service that only rejects the health check has a problem of its own, with the remedy. */
function unknownProblem(ended: RunEnd | null, [error]: readonly string[], { probe, service }: ServiceStatus): Finding {
  if (ended === null && probe.state === "closed") return { cause: null, remedy: null };
  const sentences = ["Read its log"];
  if (ended?.kind === "signal") sentences.push("`dmesg` shows whether the kernel has killed it");
  if (probe.state === "starting") sentences.push("It may be waiting for other services, so repair those first");
  else if (ended === null && probe.state !== "down")
    sentences.push(`If it hangs, run \`mesosc restart ${service.desired.name} ${service.node.name}\``);
  return { error: error ?? null, cause: "unknown", remedy: sentences.join(". ") };
}
