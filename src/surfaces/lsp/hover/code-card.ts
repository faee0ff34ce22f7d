// Documentation of diagnostic codes in Markdown: a summary for hovers and completions, and a full page.
import { codes } from "../../explain/codes.generated.ts";
import { exampleText, examplesOf } from "../../../compiler/diagnostics/examples.ts";
import type { Code } from "../../../compiler/diagnostics/code.ts";
import { allowingAdvice } from "../../explain/allowing-advice.ts";
import { codeBlock } from "../../../support/markdown.ts";
import { severityNames } from "../../../compiler/diagnostics/wording.ts";

export function codeSummary({ code, severity, title, why }: Pick<Code, "code" | "severity" | "title" | "why">): string {
  return `**\`${code}\`** · ${severityNames[severity]}: ${title}\n\n${why.split(/\n{2,}/)[0] ?? ""}`;
}

/** The Markdown version of the `mesosc explain CODE` page. */
export function codePage(name: string): string {
  const code = codes.get(name);
  if (code === undefined) return `Unknown code ${name}.\n`;
  const { severity, title, why } = code;
  const { bad, good } = examplesOf(code);
  const { text, comment } = allowingAdvice(code);
  const parts = [
    `# ${name}`,
    `${severityNames[severity]}: ${title}`,
    why,
    "## Incorrect",
    exampleText(bad.lines, fenced),
    "## Correct",
    exampleText(good.lines, fenced),
    text,
    ...(comment === undefined ? [] : [fenced(comment)]),
  ];
  return `${parts.join("\n\n")}\n`;
}

function fenced(text: string): string {
  return codeBlock(text, "mesos");
}
