// Prints the documentation of a diagnostic code, and the list of all codes.
import type { Code } from "../../../../compiler/diagnostics/code.ts";
import { exampleText, examplesOf } from "../../../../compiler/diagnostics/examples.ts";
import { type Block, blocksOf } from "../../../../compiler/diagnostics/explanation.ts";
import type { Palette } from "../../../../compiler/diagnostics/palette.ts";
import * as outputCodes from "../../../../compiler/emit/output-codes.ts";
import * as archiveCodes from "../../../../operations/backup/archive-codes.ts";
import * as certsCodes from "../../../../operations/certs/codes.ts";
import { messageJson, messageList } from "./message-page.ts";
import type { LogMessage } from "../../../../operations/logs/known-messages.ts";
import { allowingAdvice } from "../../../explain/allowing-advice.ts";
import { wrapText } from "../../../../support/wrap.ts";
import { severityNames } from "../../../../compiler/diagnostics/wording.ts";

/** A diagnostic code, or the code of an output problem, which has no examples. */
export type PageCode = Pick<Code, "code" | "severity" | "allowable" | "title" | "why"> &
  (Code | { readonly bad?: never });

/** The codes of problems that have no location in a cluster file. */
export const outputProblems: readonly (PageCode & { readonly layer: string })[] = Object.entries({
  emit: Object.values(outputCodes),
  backup: Object.values(archiveCodes),
  certs: Object.values(certsCodes),
}).flatMap(([layer, declared]) =>
  declared.map(({ code, title, why }) => ({ code, severity: "error", allowable: false, title, why, layer }) as const),
);

/** Examples show only the relevant lines, or complete cluster files if `full` is set. */
export function codePage(
  code: PageCode,
  messages: readonly LogMessage[],
  palette: Palette,
  { full }: { readonly full: boolean },
): string {
  const paint = palette[code.severity];
  const indented = (text: string) =>
    text.replace(/^.+$/gm, (line) => `    ${/^\s*\^/.test(line) ? paint(line) : line}`);
  const examples = code.bad !== undefined ? Object.entries(examplesOf(code)) : [];
  const { text, comment } = allowingAdvice(code);
  const parts = [
    `${paint(`${severityNames[code.severity]}[${code.code}]`)}${palette.strong(`: ${code.title}`)}`,
    ...blocksOf(code.why).map(blockText),
    ...(messages.length === 0 ? [] : [palette.strong("Related runtime errors:"), messageList(messages)]),
    ...examples.flatMap(([kind, { lines, whole }]) => [
      palette.strong(kind === "bad" ? "Incorrect:" : "Correct:"),
      exampleText(full ? whole : lines, indented),
    ]),
    text,
    ...(comment === undefined ? [] : [`    ${comment}`]),
  ];
  return `${parts.join("\n\n")}\n`;
}

function blockText(block: Block): string {
  if (block.kind === "list") return block.items.map(itemText).join("\n");
  return block.kind === "command" ? block.text : wrapText(block.text);
}

/** A list item with a hanging indent, 80 columns wide. */
function itemText(item: string): string {
  return `- ${wrapText(item, 78).replaceAll("\n", "\n  ")}`;
}

/** The page as JSON. Each example maps file names to their contents. */
export function codeJson(code: PageCode, messages: readonly LogMessage[]) {
  const { bad, good } = code.bad !== undefined ? examplesOf(code) : {};
  const { severity, title, why } = code;
  return {
    code: code.code,
    severity,
    title,
    why,
    messages: messages.map(messageJson),
    bad: bad?.whole ?? null,
    good: good?.whole ?? null,
  };
}

/** Section headings, keyed by the source directory that declares the codes. */
const headings = new Map([
  ["syntax", "Syntax"],
  ["link", "Names and settings"],
  ["catalog", "Values"],
  ["checks", "Cluster"],
  ["lint", "zoo.cfg and other files of daemons"],
  ["generate", "Generated files"],
  ["emit", "Output directory"],
  ["preflight", "Hosts"],
  ["status", "Running services"],
  ["plan", "Running services"],
  ["backup", "Backup archives"],
  ["certs", "Certificate directory"],
  ["targets", "Targets"],
  ["settings", "mesosc.json"],
]);
const letters = { error: "E", warning: "W", information: "N" };

/** Prints one line per code, grouped by `layer`, the source directory that declares it. */
export function listOfCodes(all: readonly (PageCode & { readonly layer: string })[], palette: Palette): string {
  const column = Math.max(0, ...all.map(({ code }) => code.length));
  const sections = [...new Set(headings.values())].map((heading) => {
    const lines = all
      .filter(({ layer }) => headings.get(layer) === heading)
      .map(({ code, severity, title }) => `  ${palette[severity](letters[severity])} ${code.padEnd(column)}  ${title}`);
    return `${palette.strong(heading)}\n${lines.join("\n")}\n`;
  });
  return `${sections.join("\n")}\nE = error, W = warning, N = notice\n\nRun \`mesosc explain CODE\` for details, or \`mesosc explain DAEMON\` for the options\nof a daemon.\n`;
}
