// Prints the plan of a restore as text: the backup, the steps and their consequences.
import type { Palette } from "../../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { alignColumns } from "../../../compiler/text/columns.ts";
import { formatAgo, formatSize } from "../amounts.ts";
import type { RestoreJson } from "./restore-json.ts";
import { paragraphs } from "../../../support/wrap.ts";

/** With `omitsSteps`, the executor's dry run prints the steps, the loss and the downtime, and its summary lists the clients. */
export function printRestore(restore: RestoreJson, palette: Palette, { omitsSteps = false } = {}): string {
  const { cluster, ensemble, backup, steps, clients } = restore;
  const origin = restore.clone ? ` of ensemble ${backup.ensemble} in cluster ${backup.cluster}` : "";
  const server = ["server", `${backup.node}${origin}, version ${backup.version}, last zxid ${backup.zxid}`];
  const copyFacts = [["data", `${backup.archive} (${formatSize(backup.bytes)})`], server];
  const archiveFacts = [
    ["archive", `${backup.archive} (${formatSize(backup.bytes)}, checksums verified)`],
    ["loads", loadingOf(backup)],
    ["taken", `${formatAgo(backup.ageSeconds)}, at ${backup.time} (${backup.reason})`],
    server,
  ];
  // The time of a packed data directory is that of its last transaction.
  const facts = backup.reason === "copy" ? copyFacts : archiveFacts;
  const loss = restore.clone
    ? `All data of ensemble ${ensemble} is replaced with that of a different ensemble.`
    : `Ensemble ${ensemble} loses every write since ${backup.time} (${formatAgo(backup.ageSeconds)}).`;
  const stale = `${backup.node} was stopped or had no quorum during the backup, so earlier writes may be lost too.`;
  const stopped = `${backup.node} was stopped during the backup. If corrupt data stopped it, use an earlier backup.`;
  const notes = [...(backup.stale ? [stale] : []), ...(backup.stopped ? [stopped] : []), ...(restore.warnings ?? [])];
  const losses = omitsSteps && !restore.clone ? [] : [loss];
  const warnings = [...losses, ...notes].map((line) => palette.warning(escapeControls(line)));
  const restarts = clients.map(({ service, nodes, effect }) => `${service} on ${joinNames(nodes)}: ${effect}`);
  const declared = (restore.declaredClients ?? []).map(({ name, action }) => `${name}: ${action}`);
  const stepLines = [palette.strong("Steps:"), ...indented(steps.map(({ text }, index) => `${index + 1}. ${text}`))];
  const serviceLines = restarts.length === 0 ? [] : ["Afterwards, restart these services:", ...indented(restarts)];
  const clientLines = [
    ...serviceLines,
    ...(declared.length === 0 ? [] : ["Afterwards, for each declared client:", ...indented(declared)]),
    restore.otherClients,
  ];
  return paragraphs([
    [palette.strong(`Restore ensemble ${ensemble} in cluster ${cluster}:`), ...indented(alignColumns(facts))],
    ...(omitsSteps ? [warnings, serviceLines] : [stepLines, [...warnings, restore.downtime], clientLines]),
  ]);
}

function loadingOf({ loadable, disagrees, loadProblem }: RestoreJson["backup"]): string {
  if (disagrees) return `yes, but it disagreed with the leader when it was taken, and either can be wrong`;
  const verdict = loadable === "yes" ? "yes, when it was taken" : `${loadable} (${loadProblem})`;
  return `${verdict}; the servers check it before they stop`;
}

function indented(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `  ${escapeControls(line)}`);
}
