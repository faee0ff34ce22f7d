// Declares and prints errors about the output directory. Unlike diagnostics, they have no location in a cluster file.
import { helpText } from "../diagnostics/advice.ts";
import type { Palette } from "../diagnostics/palette.ts";
import { escapeControls } from "../diagnostics/escape-controls.ts";
import type { Code } from "../diagnostics/code.ts";

export type OutputCode<Data> = Pick<Code<Data>, "code" | "title" | "why" | "message" | "help">;

/** Why nothing was written. Never contains the content of a file. */
export interface OutputProblem {
  readonly code: string;
  readonly message: string;
  readonly help: string | undefined;
}

export function outputProblem<Data>(code: OutputCode<Data>, data: Data): OutputProblem {
  return { code: code.code, message: code.message(data), help: helpText(code.help?.(data)) };
}

/** Aborts a command that can't use the manifest or the state file. */
export class OutputError extends Error {
  readonly problem: OutputProblem;

  constructor(problem: OutputProblem) {
    super(`${problem.code}: ${problem.message}`);
    this.problem = problem;
  }
}

/** Prints problems with the output directory in the style of diagnostics. */
export function printProblems(problems: readonly OutputProblem[], palette: Palette): string {
  return problems
    .map(({ code, message, help }) => {
      const head = `${palette.error(`error[${code}]`)}${palette.strong(`: ${escapeControls(message)}`)}\n`;
      const lines =
        help === undefined
          ? []
          : help.split("\n").map((line, index) => `${index === 0 ? " = help:" : "        "} ${escapeControls(line)}\n`);
      return head + lines.join("");
    })
    .join("\n");
}
