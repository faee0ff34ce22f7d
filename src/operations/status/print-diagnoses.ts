// Prints what the hosts' reports add to the status: why services have failed, what to do, and the recorded runs.
import type { Palette } from "../../compiler/diagnostics/palette.ts";
import { visible } from "../../compiler/diagnostics/visible.ts";
import { pluralize } from "../../compiler/diagnostics/wording.ts";
import { joinNames } from "../../compiler/link/names/collapse-ranges.ts";
import { majority } from "../../compiler/model/voters.ts";
import { alignColumns } from "../../compiler/text/columns.ts";
import { groupBy } from "../../support/group-by.ts";
import { formatAgo } from "../backup/amounts.ts";
import { recentHours } from "./diagnosis.ts";
import { formatTime } from "./runs.ts";
import { isHealthy, type Diagnosis, type RecordedRun, type ServiceStatus } from "./status.ts";

/** A paragraph for each cause. Services with the same cause share the details of the first one. */
export function diagnosisParagraphs(services: readonly ServiceStatus[], palette: Palette): readonly string[] {
  const found = services.flatMap((status) =>
    status.diagnosis?.cause ? { ...status, diagnosis: status.diagnosis } : [],
  );
  const alike = groupBy(found, (each) => groupOf(each, each.diagnosis));
  const failingFirst = [...alike.values()].toSorted(
    ([left], [right]) => Number(isHealthy(left) === true) - Number(isHealthy(right) === true),
  );
  return failingFirst.map((same) => {
    const [first] = same;
    const { node, desired } = first.service;
    const state = isHealthy(first) === true ? ", healthy again" : "";
    const title = `${desired.name} on ${joinNames(same.map(({ service }) => service.node.name))}${state}:`;
    const rows = Object.entries(detailsOf(first.diagnosis, node.name)).flatMap(([name, text]) =>
      text === null ? [] : `  ${name.padEnd(7)} ${visible(text)}`,
    );
    return [palette.strong(title), ...rows].join("\n");
  });
}

function groupOf(status: ServiceStatus, { cause, remedy, ended, error }: Diagnosis): string {
  const evidence = cause === "unknown" ? error?.replaceAll(/\d+/g, "") : "";
  return [status.service.desired.name, isHealthy(status) === true, cause, remedy, ended?.how, evidence].join("\n");
}

function detailsOf(diagnosis: Diagnosis, node: string): Readonly<Record<string, string | null>> {
  const { ended, crashes, error, cause, remedy, log } = diagnosis;
  const age = ended?.ageSeconds ?? undefined;
  const when = age === undefined ? "" : `${formatAgo(age)}, `;
  const count = crashes > 1 ? `; ${pluralize(crashes, "crash", "crashes")} in ${recentHours} hours` : "";
  const needsLog = ended?.isCrash === true || remedy !== null;
  return {
    ended: ended && when + ended.how + count,
    error,
    cause,
    remedy: remedy && `${remedy}.`,
    log: needsLog ? `on ${node}: ${log}` : null,
  };
}

/** The command that brings the services of a role back. A restore is only advised if nothing else can. */
export function repairAdvice(members: readonly ServiceStatus[]): readonly string[] {
  const [first] = members;
  const failing = members.filter((each) => isHealthy(each) !== true && each.diagnosis?.cause);
  if (first === undefined || failing.length === 0) return [];
  const { role } = first.service.member;
  const service = first.service.desired.name;
  const voters = role.members.filter(({ observer }) => !observer);
  const lost = failing.filter(({ diagnosis }) => diagnosis?.hasLostData === true);
  const lostVoters = lost.filter((each) => voters.includes(each.service.member));
  if (voters.length - lostVoters.length < majority(voters.length)) {
    const command = role.kind === "ensemble" ? "run `mesosc restore`" : "see `mesosc explain restore-masters`";
    return [`Too few members of ${role.name} have usable data for a quorum. If that can't be undone, ${command}.`];
  }
  const isAllDown = members.length === role.members.length && members.every((each) => isHealthy(each) === false);
  const restart =
    isAllDown && (role.kind === "ensemble" || role.kind === "masters") ? ` --set full_restart=${service}` : "";
  const resync = lost.map((each) => `${each.service.node.name}:${service}`).join(",");
  const advice: string[] = [];
  if (lost.length < failing.length)
    advice.push(
      `After a repair on the hosts, run \`mesosc start ${service}\`. To deploy a change or correct drift, run \`mesosc apply${restart}\`.`,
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
    ...rows.map((row) => row.map(visible)),
  ]);
  return `${[palette.strong(heading), ...lines].join("\n")}\n\n`;
}
