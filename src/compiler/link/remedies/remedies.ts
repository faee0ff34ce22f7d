// Recognizes keys and values that follow the conventions of other tools, such as `jvm.heap = 2GB` or `every = daily`. The
// linker only reports them as unknown or invalid. A remedy rewords that diagnostic to say what to write instead.
import type { Diagnostic } from "../../diagnostics/code.ts";
import type { FileSyntax } from "../../syntax/syntax.ts";
import { explainDottedKeys } from "./dotted-keys.ts";
import { explainInvalidValue } from "./invalid-values.ts";
import { indexItems, type Item } from "./items.ts";
import { explainUnknownKey } from "./unknown-keys.ts";

const keyCodes: readonly string[] = ["option-unknown", "unknown-setting", "version-newer"];
const valueCodes: readonly string[] = ["wrong-type", "resources-malformed", "not-in-enum"];

/** Keeps the order of the diagnostics, but merges errors that have one cause. */
export function withRemedies(diagnostics: readonly Diagnostic[], files: readonly FileSyntax[]): readonly Diagnostic[] {
  const { atKeys, atValues } = findReportedItems(diagnostics, files);
  // Dotted keys are explained together, because one fix moves several of them.
  const dotted = explainDottedKeys(atKeys);
  return diagnostics.flatMap((diagnostic) => {
    const keyItem = atKeys.get(diagnostic);
    if (keyItem !== undefined) return dotted.get(diagnostic) ?? explainUnknownKey(diagnostic, keyItem) ?? diagnostic;
    const valueItem = atValues.get(diagnostic);
    if (valueItem !== undefined) return explainInvalidValue(diagnostic, valueItem) ?? diagnostic;
    return diagnostic;
  });
}

/** The items that diagnostics point at, divided by whether they point at the key or at the value. */
interface ReportedItems {
  readonly atKeys: ReadonlyMap<Diagnostic, Item>;
  readonly atValues: ReadonlyMap<Diagnostic, Item>;
}

function findReportedItems(diagnostics: readonly Diagnostic[], files: readonly FileSyntax[]): ReportedItems {
  const filesBySource = new Map(files.map((file) => [file.span.source, file]));
  const atKeys = new Map<Diagnostic, Item>();
  const atValues = new Map<Diagnostic, Item>();
  for (const diagnostic of diagnostics) {
    const { code, span } = diagnostic;
    if (!keyCodes.includes(code.code) && !valueCodes.includes(code.code)) continue;
    const file = filesBySource.get(span.source);
    const item = file && indexItems(file).get(span.start);
    if (item === undefined) continue;
    if (item.syntax.key.span.start === span.start) atKeys.set(diagnostic, item);
    else if (valueCodes.includes(code.code)) atValues.set(diagnostic, item);
  }
  return { atKeys, atValues };
}
