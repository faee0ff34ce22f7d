// The interface of a command; each command is one file in `commands/`.
import type { Command } from "commander";
import { alignColumns } from "../../compiler/text/columns.ts";
import type { ExitCode, CliContext } from "../../compiler/cli-context.ts";

/** The operands and flags, as parsed by commander. */
export interface Call {
  readonly operands: readonly string[];
  /** Keyed by the long name in camel case. */
  readonly flags: Readonly<Record<string, unknown>>;
  /** The command line after `mesosc`, for advice that repeats it. */
  readonly words: readonly string[];
}

export interface CliCommand {
  readonly name: string;
  /** One line for `mesosc --help`. */
  readonly summary: string;
  /** Omits the command from help. Used for commands that only scripts call. */
  readonly hidden?: true;
  /** Declares operands, flags and examples. */
  configure(command: Command): void;
  /** Throws `UsageError` for invalid input. */
  run(cli: CliContext, call: Call): ExitCode | Promise<ExitCode>;
}

/** Adds a section with a heading to the end of a command's help. */
export function withSection(command: Command, heading: string, lines: readonly string[]): void {
  command.addHelpText("after", `\n${heading}:\n${lines.map((line) => `  ${line}`.trimEnd()).join("\n")}`);
}

/** Adds examples to a command's help: command lines and their purpose. */
export function withExamples(command: Command, examples: Readonly<Record<string, string>>): void {
  withSection(command, "Examples", alignColumns(Object.entries(examples)));
}
