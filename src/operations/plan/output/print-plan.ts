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
// ../steps/step-text.ts words each step. For JSON, plan-json.ts converts the plan instead.
import { describe } from "../../../compiler/diagnostics/describe.ts";
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { codeSpan, prose, tableCell } from "../../../support/markdown.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { wrapRow, paragraphs } from "../../../support/wrap.ts";
import { groupBy } from "../../../support/group-by.ts";
import { abandonedDataText } from "../changes/abandoned-data.ts";
import { describeNotCompared } from "../changes/hidden-values.ts";
import { bundleRows } from "../changes/bundle-changes.ts";
import { changeTable, type Row } from "./change-table.ts";
import { manualActionText } from "../steps/citations.ts";
import { clientSentences } from "../clients/client-change.ts";
import { escapeControls } from "../../../compiler/diagnostics/escape-controls.ts";
import { planJson } from "./plan-json.ts";
import { blockingDecisions, type Plan } from "../plan.ts";
import { kindOf } from "../steps/step-kinds.ts";
import { asCode, stepText } from "../steps/step-text.ts";

export const planFormats = ["text", "json", "markdown"] as const;

type Lines = readonly string[];

const unchanged = ["no changes: the configuration of every service is unchanged"];

const unchangedSinceCompile = [
  "no changes since the last compile, but no deployment of this cluster is recorded",
  "If the hosts don't have the compiled files yet, deploy them with `mesosc apply`.",
];

/** Set `isLastCompile` if the plan compares with an output directory that has no state file. */
export function printPlan(
  plan: Plan,
  format: (typeof planFormats)[number],
  { isLastCompile = false, width = Infinity } = {},
): string {
  if (format === "json") return `${JSON.stringify(planJson(plan), undefined, 2)}\n`;
  if (countChanges(plan) > 0) return format === "markdown" ? printMarkdown(plan) : printText(plan, width);
  const clients = format === "markdown" ? markdownClients(plan) : textClients(plan, width);
  if (plan.notCompared.length === 0) return paragraphs([isLastCompile ? unchangedSinceCompile : unchanged, clients]);
  const verdict = "possible changes: some secrets or file contents could not be compared; everything else is unchanged";
  return paragraphs(
    format === "markdown" ? [[verdict], ...markdownNotes(plan), clients] : [[verdict, ...notes(plan)], clients],
  );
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
  const steps = plan.steps.map((step, index) => `  ${String(index + 1).padStart(2)}  ${stepText(step)}`);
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

function markdownClients({ clients }: Plan): Lines {
  return section(
    ["### Clients", ""],
    adviseClients(clients, codeSpan, prose).map((advice) => `- ${advice}`),
  );
}

/** A change that several clients need is listed once. */
function adviseClients(
  clients: Plan["clients"],
  formatName: (name: string) => string = String,
  formatText: (text: string) => string = String,
): Lines {
  return Array.from(groupBy(clients, clientSentences), ([text, withSameText]) => {
    const names = withSameText.map(({ client }) => formatName(client));
    const last = names.pop();
    const subject = names.length === 0 ? `Client ${last}` : `Each of the clients ${names.join(", ")} and ${last}`;
    return `${subject} ${formatText(text)}.`;
  });
}

/** The items line up with the numbered steps. */
export function listItems(texts: Lines, width: number): Lines {
  return texts.flatMap((text) => wrapRow("   -  ", escapeControls(text), width));
}

export function rowsOf({ changes, bundles }: Plan): readonly Row[] {
  return [...changeTable(changes), ...bundleRows(bundles, changes)];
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

function printMarkdown(plan: Plan): string {
  const steps = plan.steps.map((step, index) => `${String(index + 1)}. ${prose(stepText(step, asCode))}`);
  const outside = plan.outside.map((each) => `- ${codeSpan(each.service)}: ${prose(manualActionText(each))}`);
  return paragraphs([
    ...markdownDecisions(plan),
    section(["### Changes", ""], markdownTable(rowsOf(plan))),
    section(["### Steps", ""], steps),
    markdownClients(plan),
    section(["### Manual actions outside the cluster file", ""], outside),
    [totals(plan)],
    ...markdownNotes(plan),
  ]);
}

function markdownDecisions(plan: Plan): readonly Lines[] {
  const blocking = blockingDecisions(plan);
  const others = plan.decisions.filter((decision) => !blocking.includes(decision));
  const abandoned = plan.abandoned.map((each) => `- **Data loss**: ${prose(abandonedDataText(each))}`);
  return [
    section(["### Blocked", ""], blocking.flatMap(markdownDecision)),
    section(["### Warnings", ""], [...abandoned, ...others.flatMap(markdownDecision)]),
  ];
}

function markdownDecision(decision: Diagnostic): Lines {
  const { code, message, help } = describe(decision);
  const item = `- **${code}**: ${prose(message)}`;
  return help === undefined ? [item] : [item, `  - help: ${prose(help)}`];
}

function markdownTable(rows: readonly Row[]): Lines {
  if (rows.length === 0) return [];
  const cells = rows.map(({ nodes, service, lines, effect }) => [
    codeSpan(nodes),
    codeSpan(service),
    lines.map(codeSpan).join("<br>"),
    prose(effect),
  ]);
  const all = [["nodes", "service", "change", "effect"], ["---", "---", "---", "---"], ...cells];
  return all.map((row) => `| ${row.map(tableCell).join(" | ")} |`);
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

function notes({ changes, steps, notCompared }: Plan): Lines {
  const lines: string[] = [];
  if (steps.some(({ installs, software }) => installs.length > 0 && software === undefined)) lines.push(installNote);
  if (changes.some(({ files }) => files === "unknown")) lines.push(unknownFilesNote);
  return notCompared.length === 0 ? lines : [...lines, ...describeNotCompared(notCompared), secretsNote];
}

function markdownNotes(plan: Plan): readonly Lines[] {
  return notes(plan).map((line) => [prose(line)]);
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
