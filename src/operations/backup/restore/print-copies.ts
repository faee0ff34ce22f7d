// Prints the copies of an ensemble's data as text: the servers, a numbered list, and the advice.
import type { Palette } from "../../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { alignColumns } from "../../../compiler/text/columns.ts";
import { formatAgo } from "../amounts.ts";
import type { CopiesJson, CopyJson } from "./copies-json.ts";
import { paragraphs } from "../../../support/wrap.ts";

const healths = { healthy: "is healthy", split: "has several leaders", down: "is down", unknown: "may be serving" };
const states = {
  serving: "serves clients",
  waiting: "runs without a quorum",
  stopped: "is stopped",
  unknown: "doesn't answer",
  unreachable: "can't be read",
};
const kinds = { server: "server", aside: "moved aside", backup: "backup" };
const origins = { own: "", replaced: "before a restore", foreign: "foreign", unknown: "origin unknown" };

export function printCopies(json: CopiesJson, palette: Palette): string {
  const { cluster, ensemble, health, unfinished, hosts, copies, recommended, advice } = json;
  const servers = hosts.map(({ host, state, problems }) => {
    const hasData = copies.some((copy) => copy.host === host && copy.kind === "server");
    const detail = problems.length > 0 ? `: ${problems.join("; ")}` : hasData ? "" : ", and has no data";
    return [host, states[state] + detail].map(escapeControls);
  });
  const rows = copies.map((copy, index) => [
    String(index + 1),
    copy.zxid ?? "unknown",
    copy.time === null ? "unknown" : `${copy.time} (${formatAgo(copy.ageSeconds ?? 0)})`,
    kindOf(copy, unfinished),
    escapeControls(copy.copy),
  ]);
  const [heading = "", ...lines] = alignColumns([["#", "LAST ZXID", "TIME", "KIND", "COPY"], ...rows]);
  const list = copies.flatMap((copy, index) => {
    const line = lines[index] ?? "";
    const row = copy.copy === recommended ? palette.strong(`* ${line}`) : `  ${line}`;
    const indent = " ".repeat(String(copies.length).length + 4);
    return copy.damage === null ? [row] : [row, indent + palette.warning(escapeControls(`^ ${copy.damage}`))];
  });
  const isPartial = health === "down" && hosts.some(({ state }) => state === "unreachable");
  const verdict = isPartial ? "is down on the hosts that can be read" : healths[health];
  const title = `Ensemble ${ensemble} in cluster ${cluster} ${unfinished ? "has an interrupted restore" : verdict}:`;
  return paragraphs([
    [palette.strong(title), ...alignColumns(servers).map((line) => `  ${line}`)],
    ...(copies.length === 0 ? [] : [[`  ${heading}`, ...list]]),
    advice.map((line, index) => (index === 0 ? palette.strong(escapeControls(line)) : escapeControls(line))),
  ]);
}

/** The source of an interrupted restore is from before that restore too, but is not outdated. */
function kindOf({ kind, origin, damage, mismatch, side }: CopyJson, isRestoring: boolean): string {
  // A backup names this ensemble, so it isn't another one's. It can be from before an empty start.
  const history = kind === "backup" && origin === "foreign" ? "different history" : origins[origin];
  const flaws = [isRestoring && origin === "replaced" ? "" : history, damage === null ? "" : "damaged"];
  // Beside the sides, a mismatch would look like a fault, although only the leader's side can lack one.
  const agreement = side === null ? mismatch && "disagrees with its leader" : `side ${side}`;
  return [kinds[kind], ...flaws, agreement].filter(Boolean).join(", ");
}
