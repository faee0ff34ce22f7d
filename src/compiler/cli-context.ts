// Everything a command can access outside of its arguments, so that tests can replace it.
import { nearest } from "./diagnostics/nearest.ts";
import type { Palette } from "./diagnostics/palette.ts";
import { didYouMean } from "./diagnostics/wording.ts";

/** 0: success. 1: errors or differences found. 2: usage error, I/O error or a bug in mesosc. */
export type ExitCode = 0 | 1 | 2;

export interface Stream {
  write(text: string): void;
  /** Colored if the stream is a terminal that supports color. */
  readonly palette: Palette;
  readonly terminal: "terminal" | "no terminal";
  /** The current width of the terminal, if there is one. */
  readonly columns?: () => number | undefined;
}

/** The width at which to wrap. Without a terminal, or on one that reports 0 columns, it is `otherwise`. */
export function terminalWidth(stream: Stream, otherwise = Infinity): number {
  const columns = stream.columns?.() ?? 0;
  // A very narrow terminal has no room for the columns of a table.
  return columns === 0 ? otherwise : Math.max(60, columns);
}

export interface CliContext {
  readonly stdout: Stream;
  readonly stderr: Stream;
  /** The absolute path of the working directory. */
  readonly folder: string;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readStandardInput(): string;
  /** Asks a question, and returns the answer. Absent unless standard input and standard error are terminals. */
  readonly ask?: ((question: string) => Promise<string>) | undefined;
  /** Like `ask`, without echo. Messages are delayed until the answer is complete. */
  readonly askSecret?: ((question: string) => Promise<string>) | undefined;
}

/** A mistake in the command line or a problem with a file; ends the command with a message and exit code 2. */
export class UsageError extends Error {
  /** Printed on an indented line below the message. */
  readonly help: string | undefined;
  constructor(message: string, help?: string) {
    super(message);
    this.help = help;
  }
}

/** The error for an unknown name. Suggests the closest known name, and falls back to `otherwise`. */
export function unknownName(message: string, name: string, known: Iterable<string>, otherwise?: string): UsageError {
  return new UsageError(message, didYouMean(nearest(name, known), otherwise));
}
