// Prints what the hosts' reports add to the status: why services have failed, what to do, and the recorded runs.
//
// A service's diagnosis has two independent parts, each of which can become a paragraph:
//
// - Its failure or last crash. `cause` is null if there is nothing to explain, and "unknown" if no explanation was found. `ended`
//   is how the process ended, `error` is its first error, and `isPast` means that the service has recovered.
// - `logged`, a warning or error of the last five minutes, with its own `cause`. `logged.isPast` means that it has ceased.
//
// `log` is the command that shows the whole log.
import type { Palette } from "../../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { isQuorum, quorumOf } from "../../../compiler/model/quorum.ts";
import { nodeNames } from "../../../compiler/model/role-title.ts";
import { alignColumns } from "../../../compiler/text/columns.ts";
import { groupBy } from "../../../support/group-by.ts";
import { formatAgo } from "../../backup/amounts.ts";
import { chooseApplyCommand } from "../causes/apply-command.ts";
import { recentHours } from "../causes/diagnosis.ts";
import { formatTime } from "../events/runs.ts";
import {
  hasDamagedLog,
  isHealthy,
  type Diagnosis,
  type LoggedError,
  type RecordedRun,
  type ServiceStatus,
} from "../status.ts";
import { wrapRow } from "../../../support/wrap.ts";

type Rows = Readonly<Record<string, string | null>>;

/** In the order of printing, so that causes precede their consequences. The peers of an unexplained failure may have logged its cause. */
const kinds = ["failing", "waiting", "crashing", "logging", "unexplained", "recovered", "quiet"] as const;
type Kind = (typeof kinds)[number];

/** Follows the names of the nodes in the title. */
const suffixes: Readonly<Record<Kind, string>> = {
  failing: "",
  waiting: "",
  crashing: ", running, but crashing repeatedly",
  logging: ", running, but logging errors",
  unexplained: "",
  recovered: ", past crash, healthy again",
  quiet: ", past errors, no longer logged",
};

interface Paragraph {
  readonly status: ServiceStatus;
  readonly kind: Kind;
  /** Services with the same key share a paragraph. */
  readonly key: string;
  readonly rows: Rows;
}

/**
 * A paragraph for each cause, with the details of the first service that has it:
 *
 *     zookeeper on z3:
 *       ended   2m ago, exited with status 1
 *       cause   unknown
 *       remedy  Read its log.
 *       log     on z3: journalctl -u zookeeper
 */
export function diagnosisParagraphs(
  services: readonly ServiceStatus[],
  time: "present" | "past",
  palette: Palette,
  width: number,
): readonly string[] {
  const isPast = ({ kind }: Paragraph): boolean => kind === "recovered" || kind === "quiet";
  const paragraphs = services.flatMap(paragraphsOf).filter((each) => isPast(each) === (time === "past"));
  const byKind = groupBy(paragraphs, ({ status, kind, key }) => [status.service.desired.name, kind, key].join("\n"));
  const inOrder = [...byKind.values()].toSorted(
    ([left], [right]) => kinds.indexOf(left.kind) - kinds.indexOf(right.kind),
  );
  return inOrder.map((same) => {
    const [{ status, kind, rows }] = same;
    const nodes = joinNames(same.map((each) => each.status.service.node.name));
    const lines = Object.entries(rows).flatMap(([name, text]) =>
      text === null ? [] : wrapRow(`  ${name.padEnd(7)} `, escapeControls(text), width),
    );
    return [palette.strong(`${status.service.desired.name} on ${nodes}${suffixes[kind]}:`), ...lines].join("\n");
  });
}

function paragraphsOf(status: ServiceStatus): readonly Paragraph[] {
  const { diagnosis, service } = status;
  if (diagnosis === undefined) return [];
  const { cause, remedy, ended, error, logged } = diagnosis;
  const log = `on ${service.node.name}: ${diagnosis.log}`;
  const paragraphs: Paragraph[] = [];
  const isFailing = !diagnosis.isPast && isHealthy(status) !== true;
  if (cause !== null) {
    const key = [cause, remedy, ended?.how, cause === "unknown" ? withoutNumbers(error) : ""].join("\n");
    paragraphs.push({ status, kind: kindOf(diagnosis, isFailing), key, rows: failureRows(diagnosis, isFailing, log) });
  }
  // What a service logs while it is failing gets no second paragraph: it is the failure's evidence, or only a symptom.
  const belongsToFailure = cause !== null && isFailing && logged?.isPast === false;
  if (logged !== undefined && !belongsToFailure) {
    const key = logged.cause === "unknown" ? withoutNumbers(logged.line) : logged.cause;
    const rows = { ...loggedRows(logged), cause: logged.cause, remedy: logged.remedy && `${logged.remedy}.`, log };
    paragraphs.push({ status, kind: logged.isPast ? "quiet" : "logging", key, rows });
  }
  return paragraphs;
}

function kindOf({ isPast, ended, cause, remedy }: Diagnosis, isFailing: boolean): Kind {
  if (!isFailing) return isPast ? "recovered" : "crashing";
  if (ended !== null) return "failing";
  if (cause === "unknown") return "unexplained";
  // A service that only waits for others has no remedy of its own.
  return remedy === null ? "waiting" : "failing";
}

const withoutNumbers = (line: string | null): string => line?.replaceAll(/\d+/g, "") ?? "";

function failureRows(diagnosis: Diagnosis, isFailing: boolean, log: string): Rows {
  const { ended, crashes, error, cause, remedy, logged } = diagnosis;
  const age = ended?.ageSeconds ?? undefined;
  const when = age === undefined ? "" : `${formatAgo(age)}, `;
  const count = crashes > 1 ? `; ${pluralize(crashes, "crash", "crashes")} in ${recentHours} hours` : "";
  // The logged entries replace `error` as the evidence for `cause`, unless they point to a different cause. They come from the
  // running process, so they are no evidence for the way that an earlier one has ended.
  const isFailingWithoutExit = isFailing && ended === null;
  const isEvidence =
    isFailingWithoutExit && logged?.isPast === false && (logged.cause === cause || logged.cause === "unknown");
  // After a stop, or while the service only waits for others, there is nothing to look for in its log.
  const isLogUseful = ended?.isCrash === true || remedy !== null;
  return {
    ended: ended && when + ended.how + count,
    ...(isEvidence ? loggedRows(logged) : { error }),
    cause,
    remedy: remedy && `${remedy}.`,
    log: isLogUseful ? log : null,
  };
}

function loggedRows({ line, exception, count, minutes, ageSeconds }: LoggedError): Rows {
  const last = formatAgo(ageSeconds);
  const logged = count === 1 ? `once, ${last}` : `${count} times in ${pluralize(minutes, "minute")}, last ${last}`;
  return { error: line, "": exception, logged };
}

/** The command that brings the services of a role back. A restore is only advised if nothing else can. */
export function repairAdvice(members: readonly ServiceStatus[]): readonly string[] {
  const [first] = members;
  const failed = members.filter((each) => isHealthy(each) !== true && each.diagnosis?.cause);
  if (first === undefined || failed.length === 0) return [];
  const { role } = first.service.member;
  const service = first.service.desired.name;
  const lost = failed.filter(({ diagnosis }) => diagnosis?.hasLostData === true);
  const intact = role.members.filter((member) => !lost.some((each) => each.service.member === member));
  if (!isQuorum(quorumOf(role.members), nodeNames(intact))) {
    const command = role.kind === "ensemble" ? "run `mesosc restore`" : "see `mesosc explain restore-masters`";
    return [`Too few members of ${role.name} have usable data for a quorum. If that can't be undone, ${command}.`];
  }
  const resync = lost.map((each) => `${each.service.node.name}:${service}`).join(",");
  const advice: string[] = [];
  // The remedy of `log-write-failed` applies instead: there is nothing to start, and a full restart would lose writes.
  const rejoinByThemselves = members.some(hasDamagedLog) && failed.every(({ probe }) => probe.state !== "down");
  if (lost.length < failed.length && !rejoinByThemselves)
    advice.push(
      `After a repair on the hosts, run \`mesosc start ${service}\`. To deploy a change or correct drift, run \`${chooseApplyCommand(first, members)}\`.`,
    );
  // The line about corrupt data has this command already.
  if (lost.some((each) => each.hasLoggedCorruption !== true))
    advice.push(`If the data is lost, copy it from a healthy majority with \`mesosc apply --set resync=${resync}\`.`);
  return advice;
}

export function printHistory(runs: readonly RecordedRun[], palette: Palette): string {
  if (runs.length === 0) return "The hosts have recorded no run.\n\n";
  const rows = runs.flatMap(({ time, by, commit, result, changes, steps }) => {
    const [what = steps, ...more] = changes;
    const outcome = result === "started" ? "unfinished" : result === "undone" ? "rolled back" : result;
    return [
      [formatTime(time), by, commit?.slice(0, 7) ?? "-", outcome, what],
      ...more.map((each) => ["", "", "", "", each]),
    ];
  });
  const [heading = "", ...lines] = alignColumns([
    ["TIME", "BY", "COMMIT", "RESULT", "CHANGES"],
    ...rows.map((row) => row.map(escapeControls)),
  ]);
  return `${[palette.strong(heading), ...lines].join("\n")}\n\n`;
}
