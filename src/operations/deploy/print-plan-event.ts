// Prints the plan that the operator confirms. Any of its texts can come from a host.
import type { Palette } from "../../compiler/diagnostics/palette.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { pluralize } from "../../compiler/diagnostics/wording.ts";
import { listItems, section, textTable } from "../plan/output/print-plan.ts";
import type { PlanEvent } from "./apply-json.ts";
import type { Consent, ReviewStep } from "./protocol.ts";
import { paragraphs } from "../../support/wrap.ts";

const consentLabels = { downtime: "Downtime", "data-loss": "Data loss", revert: "Revert" } as const;

/** Without steps, the summary follows at once, and has the warnings. */
export function printPlanEvent(plan: PlanEvent, palette: Palette, width: number): string {
  const lastChange = plan.lastChange === "" ? "" : ` Last change: ${plan.lastChange}.`;
  const heading = [`Read ${pluralize(plan.hosts, "host")}.${lastChange}`, ...plan.connectionErrors, ...plan.health].map(
    escapeControls,
  );
  if (plan.steps.length === 0) return paragraphs([heading]);
  const consents = plan.consents.map((consent) => consentLine(consent, plan.steps));
  return `${paragraphs([
    heading,
    textTable(plan.changes).map(escapeControls),
    section([palette.strong("Steps")], stepLines(plan.steps).map(escapeControls)),
    section([palette.strong("Clients")], listItems(plan.clients, width)),
    section([palette.strong("Manual actions outside the cluster file")], listItems(plan.outside, width)),
    [...new Set([...warningLines(plan), ...consents])].map((line) => palette.warning(escapeControls(line))),
  ])}\n`;
}

/** Refers to one of the printed `steps` by its number. */
export function consentLine({ kind, reason }: Consent, steps: readonly ReviewStep[]): string {
  if (kind === "revert")
    return `${consentLabels.revert}: ${steps.length === 0 ? "the run would" : "these steps"} undo the last change`;
  const step = steps.find(({ text }) => text === reason);
  return `${consentLabels[kind]}: ${step === undefined ? reason : `step ${step.number}`}`;
}

/** Consecutive steps for the same node-level files share a line. */
function stepLines(steps: readonly ReviewStep[]): readonly string[] {
  const rows: [ReviewStep, ...ReviewStep[]][] = [];
  for (const step of steps) {
    const row = rows.at(-1);
    const isShared = row && [row[0], step].every((each) => each.brief && each.details.length === 0);
    if (isShared && row[0].subject === step.subject) row.push(step);
    else rows.push([step]);
  }
  return rows.flatMap((row) => {
    const [{ number, subject, text, details }] = row;
    const shared = `${subject}, without a restart: ${row.map(({ brief }) => brief).join("; ")}`;
    if (row.length > 1) return `${`${number}-${number + row.length - 1}`.padStart(4).padEnd(5)} ${shared}`;
    return [`${String(number).padStart(4)}  ${text}`, ...details.map((detail) => `      ${detail}`)];
  });
}

export function warningLines({ warnings }: PlanEvent): readonly string[] {
  return warnings.map((warning) => `Warning: ${warning}`);
}
