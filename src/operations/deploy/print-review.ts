// Prints the plan that the operator confirms. Any of its texts can come from a host.
import type { Palette } from "../../compiler/diagnostics/palette.ts";
import { visible } from "../../compiler/diagnostics/visible.ts";
import { pluralize } from "../../compiler/diagnostics/wording.ts";
import { paragraphs, section, textTable } from "../plan/output/print-plan.ts";
import type { PlanEvent } from "./apply-json.ts";

const consentLabels = { downtime: "Downtime", "data-loss": "Data loss", revert: "Revert" } as const;

/** Without steps, the summary follows at once, and has the warnings. */
export function printReview(plan: PlanEvent, palette: Palette): string {
  const lastChange = plan.lastChange === "" ? "" : ` Last change: ${plan.lastChange}.`;
  const heading = [`Read ${pluralize(plan.hosts, "host")}.${lastChange}`, ...plan.connectionErrors, ...plan.health].map(
    visible,
  );
  if (plan.steps.length === 0) return paragraphs([heading]);
  const steps = plan.steps.flatMap(({ number, text, details }) => [
    `${String(number).padStart(4)}  ${text}`,
    ...details.map((detail) => `      ${detail}`),
  ]);
  const consents = plan.consents.map(({ kind, reason }) => {
    if (kind === "revert") return `${consentLabels.revert}: these steps undo the last change`;
    const step = plan.steps.find(({ text }) => text === reason);
    return `${consentLabels[kind]}: ${step === undefined ? reason : `step ${step.number}`}`;
  });
  const item = (text: string): string => visible(`   -  ${text}`);
  return `${paragraphs([
    heading,
    textTable(plan.changes).map(visible),
    section([palette.strong("Steps")], steps.map(visible)),
    section([palette.strong("Clients")], plan.clients.map(item)),
    section([palette.strong("Manual actions outside the cluster file")], plan.outside.map(item)),
    [...new Set([...reviewNotes(plan), ...consents])].map((line) => palette.warning(visible(line))),
  ])}\n`;
}

export function reviewNotes({ warnings }: PlanEvent): readonly string[] {
  return warnings.map((warning) => `Warning: ${warning}`);
}
