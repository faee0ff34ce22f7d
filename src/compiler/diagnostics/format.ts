// The type of the output formats of `mesosc check`. Each format is a file in `formats/`.
import type { Diagnostic } from "./code.ts";
import type { Palette } from "./palette.ts";

/** Prints all diagnostics as one text. `palette` is for output that people read in a terminal. */
export type PrintDiagnostics = (
  diagnostics: readonly Diagnostic[],
  palette?: Palette,
  missingSecrets?: readonly string[],
) => string;
