// Judges the change from an earlier state to a cluster. Every command that compares, and the editor, gets its findings here.
//
// A finding is an error if it blocks the rollout, and a warning if the change is only safe in the planned order:
//
//     the edit                      the finding                     from
//     Marathon is renamed           error[state-moved]              compiler/checks/changes
//     all servers get new hosts     error[way-unsafe]               schedule.ts, which finds no safe order of steps
//     `dataDir` changes             warning[state-moved]            compiler/checks/changes, and required-order.ts for the steps
import type { Analysis, Comparison, Review, Subject } from "../../compiler/analysis.ts";
import { checksOfChanges } from "../../compiler/checks/checks.ts";
import { comparisonSkipped } from "../../compiler/checks/codes.ts";
import { reportUnreadable, withEarlierState, type Candidate, type History } from "../../compiler/checks/history.ts";
import { helpText } from "../../compiler/diagnostics/advice.ts";
import { diagnose, type Diagnostic } from "../../compiler/diagnostics/code.ts";
import { formatList } from "../../compiler/diagnostics/wording.ts";
import { atJsonCall } from "../../compiler/link/values/json-diagnostics.ts";
import type { CheckedCluster, Cluster } from "../../compiler/model/cluster.ts";
import type { ClusterRecord } from "../../compiler/record/record.ts";
import { changeCodes, isError, type Report } from "../../compiler/reporting.ts";
import { memoize } from "../../support/memoize.ts";
import type { DigestFiles } from "./changes/file-changes.ts";
import { listReassignedData } from "./changes/node-findings.ts";
import { listUndecided } from "./changes/undecided.ts";
import { wayUnsafe } from "./codes.ts";
import { scheduleChange, type Schedule } from "./schedule.ts";
import { downtimeBlocker } from "./steps/downtime.ts";
import { spentConsents } from "./spent-consents.ts";
import { withRequiredOrder } from "./required-order.ts";

export interface JudgeOptions {
  /** Without it, only settings are compared. */
  readonly digestFiles?: DigestFiles | undefined;
  /** Set if a plan follows. That compares all files anyway, and then reuses the schedule. */
  readonly isPlanned?: boolean;
}

/** For `AnalysisInput`. The cluster is compared with the first candidate that belongs to it. */
export function comparingWith(candidates: readonly Candidate[], options: JudgeOptions = {}): Comparison {
  return { candidates, judge: (history, subject) => judgeChange(history, subject, options) };
}

/** The cluster's diagnostics, including the findings about the change. */
export function judgeChange(history: History, subject: Subject, { digestFiles, isPlanned }: JudgeOptions): Review {
  const { cluster, review } = subject;
  if (cluster === undefined) return review();
  const { record, origin } = history;
  const spent = record === undefined ? new Set<string>() : spentConsents(record);
  const reviewWith = (findings: readonly Diagnostic[], judged: readonly string[]): Review => {
    const found = [...findings, ...reportUnreadable(history, cluster)].map(atJsonCall);
    // A snapshot is updated before the rollout, which still needs the `allow` comments.
    const { diagnostics, allowed, valid } = review({ found, spent, judged: origin?.kind === "snapshot" ? [] : judged });
    const withNote = (each: Diagnostic): Diagnostic => withEarlierState(each, history);
    return { diagnostics: diagnostics.map(withNote), allowed: allowed.map(withNote), valid };
  };
  if (record === undefined) return reviewWith([], []);

  // 1. Run the checks. They also work on the remaining roles of a cluster with errors.
  const { findings } = changeBetween(record)(cluster);
  const checked = reviewWith(findings, codesOfChecks);
  const { valid, allowed } = checked;
  if (valid === undefined) return checked;

  // 2. Search for a safe order of steps. A restart for changed files alone is only blocked if any restart would kill tasks, so
  // the files, which take time to generate, are compared only then. A snapshot has no digests to compare them with.
  const schedule = (digests?: DigestFiles): Schedule => scheduleOf(record, valid, subject, digests);
  const comparesFiles =
    isPlanned === true || valid.roles.some((role) => downtimeBlocker(role, schedule().downtime) !== undefined);
  const scheduled = schedule(comparesFiles && origin?.kind !== "snapshot" ? digestFiles : undefined);

  // 3. Report the values that could have changed the verdict, but weren't compared. A plan lists them itself.
  const skipped = isPlanned === true ? [] : reportUndecided(listUndecided(scheduled, valid, subject.targets), valid);
  const ordered = withRequiredOrder(findings, scheduled, valid, isPlanned === true);
  return reviewWith([...ordered, ...reassignedData(allowed), ...scheduled.problems, ...skipped], changeCodes);
}

function reportUndecided(settings: readonly string[], { span }: Cluster): readonly Diagnostic[] {
  if (settings.length === 0) return [];
  const message = `${formatList(settings)} can't be compared with the earlier state, so an unsafe change wouldn't be detected`;
  const help = "if you have changed a password or a CA, run `mesosc plan` with the state file and the secrets";
  return [diagnose(comparisonSkipped, span, { message, label: "not fully compared", help })];
}

const codesOfChecks = checksOfChanges.map(({ code }) => code);

/** Computed once for the verdict and the plan. */
export function scheduleOf(
  previous: ClusterRecord,
  cluster: CheckedCluster,
  subject: Subject,
  digestFiles?: DigestFiles,
): Schedule {
  const { findings, schedules } = changeBetween(previous)(cluster);
  const schedule = schedules.get(digestFiles) ?? scheduleChange(previous, cluster, findings, subject, digestFiles);
  schedules.set(digestFiles, schedule);
  return schedule;
}

const changeBetween = memoize((previous: ClusterRecord) =>
  memoize((cluster: Cluster) => ({
    findings: checksOfChanges.flatMap((check) => check.run(cluster, previous)),
    schedules: new Map<DigestFiles | undefined, Schedule>(),
  })),
);

/** No rollout can exchange the data of running services, so allowing `service-reassigned` isn't enough to deploy it. */
function reassignedData(allowed: readonly Diagnostic[]): readonly Diagnostic[] {
  return listReassignedData(allowed).map(({ span, message, help }) =>
    diagnose(wayUnsafe, span, { problem: message, first: helpText(help) ?? "" }),
  );
}

/** Whether `unsafe=true` overrides all errors. A project can demand an `allow` comment by listing a code as an error in mesosc.json. */
export function canForce({ valid, diagnostics, settings }: Analysis): boolean {
  const needsComment = ({ code }: Diagnostic): boolean =>
    code.isNeverForced === true || settings.severities.get(code.code) === "error";
  return valid !== undefined && !diagnostics.filter(isError).some(needsComment);
}

/** The report of a run with `unsafe=true`, in which the blocked changes are allowed. */
export function forced(analysis: Analysis): Report {
  if (!canForce(analysis)) return analysis;
  const { diagnostics, allowed } = analysis;
  const accepted = diagnostics
    .filter(isError)
    .map((each) => ({ ...each, allowed: "--set unsafe=true", note: undefined }));
  return { diagnostics: diagnostics.filter((each) => !isError(each)), allowed: [...allowed, ...accepted] };
}
