// Names the place at which a variable or a YAML alias exceeded the limit for expansions.
import { UsageError } from "../../compiler/cli-context.ts";
import { limitExceeded } from "../../compiler/link/codes.ts";
import { escapeControls } from "../../compiler/diagnostics/escape-controls.ts";
import { position } from "../../compiler/text/line-column.ts";
import { traceBack, type Position } from "./syntax/trace-back.ts";
import { ExpansionTooLarge } from "./syntax/traced.ts";

/** Ends `import` with a message. `check` reports a diagnostic at the position instead. */
export class ExpansionError extends UsageError {
  readonly reference: ExpansionTooLarge;
  /** Has the user's own path. */
  readonly position: Position;

  constructor(reference: ExpansionTooLarge, at: Position, shown: string) {
    const { line, column } = position({ uri: shown, name: shown, text: at.content }, at.start);
    super(
      `${escapeControls(shown)}:${line}:${column}: error[${limitExceeded.code}]: ${reference.message}`,
      reference.help,
    );
    this.reference = reference;
    this.position = at;
  }
}

/**
 * `rename` converts a path on the host, which is empty if the reference has no position, to the user's path and to its name in
 * messages. An outer call overrides an inner one.
 */
export function locateExpansionErrors<Result>(
  read: () => Result,
  rename: (path: string) => { readonly path: string; readonly displayPath: string },
): Result {
  try {
    return read();
  } catch (error) {
    const reference = error instanceof ExpansionError ? error.reference : error;
    if (!(reference instanceof ExpansionTooLarge)) throw error;
    const at = traceBack(reference.sourceText) ?? { path: "", content: "", start: 0, end: 0, settings: [] };
    const { path, displayPath } = rename(at.path);
    throw new ExpansionError(reference, { ...at, path }, displayPath);
  }
}
