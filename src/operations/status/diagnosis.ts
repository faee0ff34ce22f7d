// Determines why a service is unhealthy, has crashed or logs errors, from its host's report.
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { majority } from "../../compiler/model/voters.ts";
import { firstKnownMessage, messagesIn, remedyIn, type KnownMessage } from "../logs/known-messages.ts";
import { chooseApplyCommand } from "./apply-command.ts";
import { exitsOf, isOutOfMemory, type Announcements, type Exit } from "./exits.ts";
import type { HostReport } from "./host-report.ts";
import { troubleOf, type Trouble } from "./logged-trouble.ts";
import { misplacedServer } from "./misplaced-servers.ts";
import { isHealthy, type Diagnosis, type RunEnd, type ServiceStatus } from "./status.ts";
import { maskPasswords } from "../../support/plain-passwords.ts";

/** Older crashes of a healthy service aren't reported. */
export const recentHours = 24;
/** In seconds. An unhealthy service that has run for less time since a crash is in a crash loop. */
const loopSeconds = 120;

type Finding = Pick<Diagnosis, "cause" | "remedy"> & Partial<Pick<Diagnosis, "error" | "hasLostData">>;
type Facts = (keyword: string) => readonly string[];

/** `peers` are the other services of its role. */
export function diagnosisOf(
  status: ServiceStatus,
  peers: readonly ServiceStatus[],
  report: HostReport,
  announced: Announcements,
): Diagnosis {
  const facts: Facts = (keyword) =>
    report.after("report", status.service.desired.name, keyword).map((line) => maskPasswords(line));
  // A service that restarts can be between its start and its process.
  const exits = exitsOf(status, report, announced).filter(
    ({ end }) => end.kind !== "started" || (end.ageSeconds ?? 0) > loopSeconds,
  );
  const recent = exits.filter(({ end }) => hasExited(end) && (end.ageSeconds ?? 0) < recentHours * 3600);
  const crashes = recent.filter(({ end }) => end.isCrash);
  const [uptimeSeconds = null] = facts("uptime").map(Number);
  const [log = ""] = facts("log");
  const last = exits.at(-1);
  const isDown = status.probe.state === "down";
  const isLooping = last !== undefined && hasExited(last.end) && (uptimeSeconds ?? 0) < loopSeconds;
  const isFailing = isHealthy(status) !== true && status.service.endpoint !== undefined;
  const exit = isDown || (isFailing && isLooping) ? last : isFailing ? undefined : crashes.at(-1);
  const ended = exit?.end ?? null;
  const counts = { crashes: crashes.length, expectedExits: recent.length - crashes.length };
  const hasFailingPeer = peers.some((peer) => isHealthy(peer) !== true);
  const hasStrugglingPeer = peers.some(isStruggling);
  const situation = { isWorking: !isDown && !isFailing, hasFailingPeer, hasStrugglingPeer, uptimeSeconds };
  const trouble = isDown ? undefined : troubleOf(status, report, announced, situation);
  const logged = trouble && { logged: trouble.logged };
  const known = { uptimeSeconds, ...counts, ended, log, error: null, hasLostData: false, ...logged };
  const isNew = isDown && exits.length === 0 && status.next === undefined && facts("deployed").length === 0;
  const isIntended = isNew || status.stop !== undefined || facts("paused").length > 0;
  if (isIntended || (!isDown && !isFailing && ended === null)) return { ...known, cause: null, remedy: null };
  const misplaced = isFailing ? misplacedServer(status, peers, facts("deployed").length > 0) : undefined;
  if (misplaced !== undefined) return { ...known, ...misplaced, ended: null };
  const waiting = missingPeers(status, peers, facts);
  // That the network fails is only a guess, which a specific message outranks.
  const isOutranked = waiting?.remedy !== null && trouble !== undefined && hasOwnCause(trouble);
  if (waiting !== undefined && !isOutranked) return { ...known, ...waiting, ended: null };
  const lastErrors = (exits.findLast(({ end }) => hasExited(end))?.errors ?? []).filter((line) => !isWarning(line));
  const apply = chooseApplyCommand(status, [status, ...peers]);
  const shown = isDown || isFailing ? (hostProblem(status, facts, lastErrors) ?? wrongId(status, apply)) : undefined;
  if (shown !== undefined) return { ...known, ...shown };
  // The errors of a running process outweigh those of an earlier one, whose fault may have been repaired.
  const current =
    isFailing && !isDown ? (findingOf(trouble?.known) ?? loggedProblem(facts("error"), status)) : undefined;
  if (current !== undefined) return { ...known, ...withDrift(current, status, apply), ended: null };
  const errors = errorsBefore(exit, facts);
  const finding =
    endProblem(ended, status) ??
    findingOf(exit?.byDesign) ??
    loggedProblem(errors, status, exit?.status) ??
    unknownProblem(ended, ended === null && !isDown ? currentErrors(trouble, errors) : errors, status);
  if (isDown || isFailing) return { ...known, ...withDrift(finding, status, apply) };
  // A restart doesn't repair a lack of memory, whatever has killed the process, or another service, but a later rollout can.
  const canRecur = ended?.kind !== "status" || errors.some(isOutOfMemory) || exit?.byDesign !== undefined;
  const wasChanged = report.now - Number(facts("deployed")[0]) < (ended?.ageSeconds ?? 0);
  return { ...known, ...finding, remedy: canRecur && !wasChanged ? finding.remedy : null };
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

/** A process outlives its warnings. SIGKILL is unrelated to the log, except that Java sends it to itself when it runs out of memory. */
function errorsBefore(exit: Exit | undefined, facts: Facts): readonly string[] {
  const logged = [...(exit?.errors ?? []), ...facts("error")];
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
