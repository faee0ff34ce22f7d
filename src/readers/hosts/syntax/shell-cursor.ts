// A position in a shell script, and the functions with which the readers of words and statements advance it.
import { slice, type Traceable, type Traced } from "./traced.ts";

export interface Cursor {
  readonly script: Traced;
  readonly values: ExpansionValues;
  at: number;
}

/** The values of expansions at the current position in a script. */
export interface ExpansionValues {
  /** Undefined if the variable isn't set. */
  variable(name: string): Traced | undefined;
  /** `$1`, `$2` and so on. */
  positional(): readonly Traced[];
  /** Predicts the output of `$(command)`, without running it. */
  substituteCommand(command: Traced): Traceable;
  /** For `${NAME:=value}`. */
  assign(name: Traced, value: Traced): void;
}

/** Matches a sticky pattern at the cursor, without advancing. */
export function peek({ script, at }: Cursor, pattern: RegExp): RegExpExecArray | undefined {
  pattern.lastIndex = at;
  return pattern.exec(script.text) ?? undefined;
}

/** Matches a sticky pattern at the cursor, and advances past the match. */
export function take(cursor: Cursor, pattern: RegExp): string | undefined {
  const matched = peek(cursor, pattern)?.[0];
  cursor.at += matched?.length ?? 0;
  return matched;
}

/** Like `take`, for text that becomes part of a word. */
export function takeTraced(cursor: Cursor, pattern: RegExp): Traced | undefined {
  const start = cursor.at;
  return take(cursor, pattern) === undefined ? undefined : slice(cursor.script, start, cursor.at);
}

export function isAtEnd({ script, at }: Cursor): boolean {
  return at >= script.text.length;
}
