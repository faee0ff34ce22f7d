// `status --watch`: repeats the check. A terminal shows the latest status, and any other output gets a line for each change.
import { setTimeout } from "node:timers/promises";
import { describe } from "../../../../compiler/diagnostics/describe.ts";
import { escapeControls } from "../../../../compiler/diagnostics/escape-controls.ts";
import type { AnnotatedStatus } from "../../../../operations/status/problems/allow-problems.ts";
import { printStatus } from "../../../../operations/status/output/print-status.ts";
import { headline } from "../../../../operations/status/output/print-verdict.ts";
import { summarySentence } from "../../../../operations/status/output/summarize.ts";
import { verdictOf } from "../../../../operations/status/problems/verdict.ts";
import { defaultWidth } from "../../../../support/wrap.ts";
import { unsuppressedProblems, readThresholdViolation, type Problem } from "../../../../operations/status/status.ts";
import { terminalWidth, type Stream } from "../../../../compiler/cli-context.ts";

const intervalMilliseconds = 5000;
/** Moves the cursor to the top left and clears the screen. */
const clearScreen = "\u001b[H\u001b[J";

/** The parts of a status whose changes are printed. */
interface Summary {
  readonly verdict: string;
  /** The messages, by the keys from `identifyProblem`. */
  readonly problems: ReadonlyMap<string, string>;
}

/** Runs until the user interrupts it. */
export async function watchStatus(check: () => Promise<AnnotatedStatus>, results: Stream): Promise<never> {
  let previous: Summary = { verdict: "", problems: new Map() };
  for (let isFirst = true; ; isFirst = false) {
    const { status } = await check();
    const time = new Date().toTimeString().slice(0, "HH:MM:SS".length);
    if (results.terminal === "terminal") {
      const text = printStatus(status, results.palette, { width: terminalWidth(results, defaultWidth) });
      results.write(`${clearScreen}${text}\nchecked at ${time}\n`);
    } else {
      const problems = new Map(unsuppressedProblems(status).map(identifyProblem));
      const current = { verdict: headline(verdictOf(status), status), problems };
      const lines = listChanges(previous, current);
      if (isFirst && problems.size === 0) lines.push(summarySentence(status));
      results.write(lines.map((line) => `${time} ${line}\n`).join(""));
      previous = current;
    }
    await setTimeout(intervalMilliseconds);
  }
}

function listChanges(previous: Summary, current: Summary): string[] {
  const lines = current.verdict === previous.verdict ? [] : [current.verdict];
  for (const [key, message] of current.problems) if (!previous.problems.has(key)) lines.push(message);
  for (const [key, message] of previous.problems) if (!current.problems.has(key)) lines.push(`resolved: ${message}`);
  return lines;
}

/** The key is usually the message. A counter's message can't be its key, because the number in it changes with each sample. */
function identifyProblem(problem: Problem): readonly [key: string, message: string] {
  const { code, message } = describe(problem.diagnostic);
  const violation = readThresholdViolation(problem);
  return [
    violation ? [code, violation.node, violation.service, violation.isPast].join() : message,
    escapeControls(message),
  ];
}
