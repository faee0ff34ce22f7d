// Prints a plan as text, as JSON, or as Markdown for pull requests.
//
// For a new `maxClientCnxns` on three servers, the text is:
//
//   z[1..3]  zookeeper  maxClientCnxns 100 → 200  restart
//
//   Steps
//      1  zookeeper: rolling restart of z[1..3], leader last
//
//   0 nodes to add, 3 to change, 0 to remove. 3 restarts.
//
// describe-change.ts writes `maxClientCnxns 100 → 200`, and change-table.ts merges the three nodes into one row with its effect.
// ../steps/step-text.ts words each step. markdown.ts lays out the same parts, and plan-json.ts converts the plan instead.
import { codeSpan } from "../../../support/markdown.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { wrapRow, paragraphs } from "../../../support/wrap.ts";
import { abandonedDataText } from "../changes/abandoned-data.ts";
import { describeNotCompared } from "../changes/hidden-values.ts";
import { bundleRows } from "../changes/bundle-changes.ts";
import { changeTable, type Row } from "./change-table.ts";
import { manualActionText } from "../steps/citations.ts";
import { adviseClients } from "../clients/client-change.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { planJson } from "./plan-json.ts";
import { blockingDecisions, type Plan } from "../plan.ts";
import { kindOf } from "../steps/step-kinds.ts";
import { stepText } from "../steps/step-text.ts";
import { abridge, printMarkdown } from "./markdown.ts";

export const planFormats = ["text", "json", "markdown"] as const;

type Lines = readonly string[];

const unchanged = ["no changes: the configuration of every service is unchanged"];

const possiblyChanged = [
  "possible changes: some secrets or file contents could not be compared; everything else is unchanged",
];

const unchangedSinceCompile = [
  "no changes since the last compile, but no deployment of this cluster is recorded",
  "If the hosts don't have the compiled files yet, deploy them with `mesosc apply`.",
];

interface PrintOptions {
  /** Set if the plan compares with an output directory that has no state file. */
  readonly isLastCompile?: boolean;
  readonly width?: number;
  /** Additional notes for Markdown. */
  readonly remarks?: Lines;
}

export function printPlan(
  plan: Plan,
  format: (typeof planFormats)[number],
  { isLastCompile = false, width = Infinity, remarks = [] }: PrintOptions = {},
): string {
  if (format === "json") return `${JSON.stringify(planJson(plan), undefined, 2)}\n`;
  if (format === "text" && countChanges(plan) > 0) return printText(plan, width);
  // A reviewer can't change the value of a secret, so only the terminal mentions those whose references are unchanged.
  const shown =
    format === "text"
      ? plan
      : { ...plan, notCompared: plan.notCompared.filter((each) => each.isSameReference !== true) };
  const idle = shown.notCompared.length > 0 ? possiblyChanged : isLastCompile ? unchangedSinceCompile : unchanged;
  if (format === "text") return paragraphs([[...idle, ...notes(plan)], textClients(plan, width)]);
  // A step can list the hosts that are added or removed, which no role or label names.
  const abridged = { ...plan, nameNodes: (names: readonly string[]) => abridge(plan.nameNodes(names), names.length) };
  return printMarkdown(abridged, {
    rows: rowsOf(abridged),
    summary: countChanges(plan) > 0 ? [totals(plan)] : idle,
    notes: [...describeGaps(shown), ...remarks.map((remark) => `Note: ${remark}.`)],
  });
}

/** Markdown for a change that starts to read the file `path`, whose contents can be in any part of the plan. */
export function printPlanWithoutValues(plan: Plan, path: string): string {
  const reason = `The details are omitted, because this change reads ${codeSpan(path)}, which is not in the repository.`;
  const blocked = blockingDecisions(plan).length > 0 ? "**Blocked**: " : "";
  return paragraphs([
    [blocked + summarizeChanges(plan)],
    [reason, "To see them, run `mesosc plan` without `--format`."],
  ]);
}

/** Omits the blockers, which are printed before the plan as diagnostics. */
function printText(plan: Plan, width: number): string {
  const steps = plan.steps.map(
    (step, index) =>
      `  ${String(index + 1).padStart(2)}  ${stepText(step, { service: String, nodes: plan.nameNodes })}`,
  );
  const outside = plan.outside.map((each) => `${each.service}: ${manualActionText(each)}`);
  return paragraphs([
    textTable(rowsOf(plan)),
    section(["Steps"], steps),
    textClients(plan, width),
    section(["Manual actions outside the cluster file"], listItems(outside, width)),
    plan.abandoned.map((each) => escapeControls(`Warning: ${abandonedDataText(each)}`)),
    [totals(plan), ...notes(plan)],
  ]);
}

function textClients({ clients }: Plan, width: number): Lines {
  return section(["Clients"], listItems(adviseClients(clients), width));
}

/** The items line up with the numbered steps. */
export function listItems(texts: Lines, width: number): Lines {
  return texts.flatMap((text) => wrapRow("   -  ", escapeControls(text), width));
}

export function rowsOf({ changes, bundles, nameNodes }: Plan): readonly Row[] {
  return [...changeTable(changes, nameNodes), ...bundleRows(bundles, changes, nameNodes)];
}

/** The effect is in the first line of a row. */
export function textTable(rows: readonly Row[]): Lines {
  const widthOf = (cell: (row: Row) => string): number => Math.max(...rows.map((row) => cell(row).length));
  const nodesWidth = widthOf(({ nodes }) => nodes);
  const serviceWidth = widthOf(({ service }) => service);
  const changeWidth = widthOf(({ lines }) => lines[0] ?? "");
  return rows.flatMap(({ nodes, service, lines: [first = "", ...more], effect }) => {
    const start = `${nodes.padEnd(nodesWidth)}  ${service.padEnd(serviceWidth)}  `;
    const indent = " ".repeat(start.length);
    return [`${start}${first.padEnd(changeWidth)}  ${effect}`, ...more.map((line) => indent + line)];
  });
}

/** Empty if there is no content. */
export function section(heading: Lines, content: Lines): Lines {
  return content.length === 0 ? [] : [...heading, ...content];
}

const unknownFilesNote =
  "Where the deployed files are unknown, the settings are unchanged: the rollout restarts the service unless it has already deployed the same files.";
const secretsNote =
  "These values may have changed. If `mesosc apply` finds a different value on a host, it stops unless you pass `--set replace_secrets=true`.\nIf keys or passwords are lost, `mesosc certs --recover` fetches them from the hosts.";

const installNote =
  "Install the new version before the rollout, or let the rollout install it: see `mesosc explain install`.";

function notes(plan: Plan): Lines {
  return [...describeGaps(plan), ...(plan.notCompared.length > 0 ? [secretsNote] : [])];
}

/** What the plan can't show or do. */
function describeGaps({ changes, steps, notCompared }: Plan): Lines {
  const lines: string[] = [];
  if (steps.some(({ installs, software }) => installs.length > 0 && software === undefined)) lines.push(installNote);
  if (changes.some(({ files }) => files === "unknown")) lines.push(unknownFilesNote);
  return [...lines, ...describeNotCompared(notCompared)];
}

function totals(plan: Plan): string {
  const { added, changed, removed } = plan.nodes;
  const sentences = [
    `${pluralize(added.length, "node")} to add, ${String(changed.length)} to change, ${String(removed.length)} to remove.`,
  ];
  const restarts = countRestarts(plan);
  if (restarts > 0) sentences.push(`${pluralize(restarts, "restart")}.`);
  else if (plan.changes.length === 0) sentences.push("No restarts.");
  const clients = countClients(plan);
  if (clients > 0) sentences.push(`${pluralize(clients, "client")} to update.`);
  const blocked = blockingDecisions(plan).length;
  if (blocked > 0) sentences.push(`${pluralize(blocked, "change is", "changes are")} blocked; see above.`);
  return sentences.join(" ");
}

/** `2 nodes to add, 3 restarts` */
export function summarizeChanges(plan: Plan): string {
  const { nodes } = plan;
  const parts = [
    pluralize(nodes.added.length, "node to add", "nodes to add"),
    pluralize(nodes.removed.length, "node to remove", "nodes to remove"),
    pluralize(countRestarts(plan), "restart"),
  ].filter((part) => !part.startsWith("0 "));
  if (parts.length > 0) return parts.join(", ");
  if (countChanges(plan) > 0) return pluralize(countChanges(plan), "change");
  return plan.notCompared.length > 0 ? "possible changes" : "no changes";
}

export function countChanges(plan: Plan): number {
  return plan.changes.length + plan.bundles.length + countClients(plan);
}

/** A client's unknown earlier settings don't count, because no rollout adds them to files that were collected from the hosts. */
function countClients({ clients }: Plan): number {
  return new Set(clients.filter(({ subject }) => subject !== "earlier-settings").map(({ client }) => client)).size;
}

function countRestarts({ steps }: Plan): number {
  const restarts = steps.filter((step) => kindOf(step).stops && kindOf(step).starts);
  return restarts.reduce((count, { nodes }) => count + nodes.length, 0);
}
