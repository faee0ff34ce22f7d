// Lays out a plan as the comment of a pull request, which GitHub limits to 65,536 characters.
import type { Diagnostic } from "../../../compiler/diagnostics/code.ts";
import { describe } from "../../../compiler/diagnostics/describe.ts";
import { pluralize } from "../../../compiler/diagnostics/wording.ts";
import { codeSpan, prose, tableCell } from "../../../support/markdown.ts";
import { paragraphs } from "../../../support/wrap.ts";
import { abandonedDataText } from "../changes/abandoned-data.ts";
import { adviseClients } from "../clients/client-change.ts";
import { blockingDecisions, type Plan } from "../plan.ts";
import { manualActionText } from "../steps/citations.ts";
import { stepText } from "../steps/step-text.ts";
import type { Row } from "./change-table.ts";

/** For the items of all sections. The rest of 60,000 characters is for the headings and the summary. */
const budget = 58_000;

interface Section {
  readonly heading: readonly string[];
  /** What the note about omitted items calls one. */
  readonly noun: string;
  readonly items: readonly string[];
}

/** The parts that the text format has too. */
interface Parts {
  readonly rows: readonly Row[];
  readonly summary: readonly string[];
  readonly notes: readonly string[];
}

export function printMarkdown(plan: Plan, { rows, summary, notes }: Parts): string {
  const blocking = blockingDecisions(plan);
  const warnings = [
    ...plan.abandoned.map((each) => `- **Data loss**: ${prose(abandonedDataText(each))}`),
    ...plan.decisions.filter((each) => !blocking.includes(each)).map(printDecision),
  ];
  const style = { service: codeSpan, nodes: (names: readonly string[]) => codeSpan(plan.nameNodes(names)) };
  const steps = plan.steps.map((step, index) => `${index + 1}. ${prose(stepText(step, style))}`);
  const clients = adviseClients(plan.clients, codeSpan, prose).map((advice) => `- ${advice}`);
  const outside = plan.outside.map((each) => `- ${codeSpan(each.service)}: ${prose(manualActionText(each))}`);
  const sections: readonly Section[] = [
    { heading: ["### Blocked", ""], noun: "blocked change", items: blocking.map(printDecision) },
    { heading: ["### Warnings", ""], noun: "warning", items: warnings },
    { heading: ["### Changes", "", ...tableHead], noun: "row", items: rows.map(printRow) },
    { heading: ["### Steps", ""], noun: "step", items: steps },
    { heading: ["### Clients", ""], noun: "change", items: clients },
    { heading: ["### Manual actions outside the cluster file", ""], noun: "action", items: outside },
  ];
  const footer: Section = {
    heading: [],
    noun: "note",
    items: notes.map((note, index) => (index > 0 ? "\n" : "") + prose(note)),
  };
  const share = fairShare([...sections, footer]);
  return paragraphs([...sections.map((each) => printSection(each, share)), summary, printSection(footer, share)]);
}

/** The most characters that one section can have. A short section leaves more to the long ones. */
function fairShare(sections: readonly Section[]): number {
  const lengths = sections.map(({ items }) => items.join("\n").length).sort((left, right) => left - right);
  let rest = budget;
  for (const [index, length] of lengths.entries()) {
    const share = rest / (lengths.length - index);
    if (length > share) return share;
    rest -= length;
  }
  return Infinity;
}

function printSection({ heading, noun, items }: Section, share: number): readonly string[] {
  if (items.length === 0) return [];
  let length = -1;
  const shown = items.filter((item) => (length += item.length + 1) <= share);
  if (shown.length === items.length) return [...heading, ...items];
  const omitted = `**Omitted for length: ${pluralize(items.length - shown.length, noun)} of ${items.length}.**`;
  return [...heading, ...shown, "", `${omitted} To see all, run \`mesosc plan\` without \`--format\`.`];
}

function printDecision(decision: Diagnostic): string {
  const { code, message, help } = describe(decision);
  const lines = (help?.split("\n") ?? []).map((line) => `\n  - help: ${prose(line)}`);
  return `- **${code}**: ${prose(message)}${lines.join("")}`;
}

const tableHead = ["| nodes | service | change | effect |", "| --- | --- | --- | --- |"];

function printRow({ nodes, service, lines, effect }: Row): string {
  const cells = [codeSpan(nodes), codeSpan(service), lines.map(codeSpan).join("<br>"), prose(effect)];
  return `| ${cells.map(tableCell).join(" | ")} |`;
}

const maxListLength = 500;

/** Shortens a long list of `count` nodes. */
export function abridge(list: string, count: number): string {
  if (list.length <= maxListLength) return list;
  return `${list.slice(0, list.lastIndexOf(", ", maxListLength))}, … (${count} nodes; the rest are omitted)`;
}
