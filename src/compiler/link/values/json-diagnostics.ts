// Adapts the diagnostics about values in JSON files. Such a file is generated, and has no comments.
import { firstOfEach, groupBy } from "../../../support/group-by.ts";
import { reword, type Diagnostic, type Fix } from "../../diagnostics/code.ts";
import { describe } from "../../diagnostics/describe.ts";
import { maskedText } from "./json-secrets.ts";

/** If more entries than this have one mistake, it is a mistake of the command that writes the file. */
const maxRepeats = 5;

/** Reports each mistake in a JSON file once, at its line. An `allow` comment for it belongs to the call that reads the file. */
export function withJsonLocations(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const repeats = new Map<Diagnostic, readonly Diagnostic[]>();
  const inJson = diagnostics.filter(({ span }) => span.source.readBy !== undefined);
  // Each call has its own source, and its own `allow` comments. If several calls read one value, sorting removes the duplicates.
  const byCall = [...groupBy(inJson, ({ span }) => span.source).values()];
  for (const alike of byCall.flatMap((all) => [...groupBy(all, kindOf).values()])) {
    const distinct = firstOfEach(alike, ({ span }) => span.start).toSorted((a, b) => a.span.start - b.span.start);
    const shown = distinct.length > maxRepeats ? distinct.slice(0, 1) : distinct;
    for (const diagnostic of shown) repeats.set(diagnostic, distinct.slice(shown.length));
  }
  return diagnostics.flatMap((diagnostic) => {
    const { readBy } = diagnostic.span.source;
    if (readBy === undefined) return withoutJsonFixes(diagnostic);
    const others = repeats.get(diagnostic);
    if (others === undefined) return [];
    const more = others
      .slice(0, 1)
      .map(({ span }) => ({ span, message: `also here, and ${others.length - 1} more times` }));
    const related = [...more, ...diagnostic.related, { span: readBy, message: "read here" }];
    return { ...withoutJsonFixes(withoutSecret(diagnostic)), related };
  });
}

function kindOf(diagnostic: Diagnostic): string {
  return `${diagnostic.code.code} ${diagnostic.code.severity} ${describe(diagnostic).label}`;
}

/** Moves a diagnostic about a value in a JSON file to its call, for a problem that is resolved in the cluster file. */
export function atJsonCall(diagnostic: Diagnostic): Diagnostic {
  const { span, related } = diagnostic;
  const { readBy } = span.source;
  if (readBy === undefined) return withoutJsonFixes(diagnostic);
  const others = related.filter((each) => each.span !== readBy);
  const own = withoutJsonFixes(withoutSecret(diagnostic));
  return { ...own, span: readBy, related: [{ span, message: "the value is here" }, ...others] };
}

function withoutJsonFixes(diagnostic: Diagnostic): Diagnostic {
  if (!changesJson(diagnostic.fix) && !changesJson(diagnostic.otherFix)) return diagnostic;
  const [fix, otherFix] = [diagnostic.fix, diagnostic.otherFix].map((each) => (changesJson(each) ? undefined : each));
  return { ...diagnostic, fix, otherFix };
}

/** Removes a masked value from a diagnostic about it. Messages quote a value in backticks, and may shorten it. */
function withoutSecret(diagnostic: Diagnostic): Diagnostic {
  const written = maskedText(diagnostic.span);
  if (written === undefined) return diagnostic;
  const characters = (text: string): string => text.replaceAll(/\u2026.*|[^a-z\d]/gi, "").toLowerCase();
  const secret = characters(written);
  const hide = (quoted: string): string => {
    const own = characters(quoted);
    return own !== "" && (secret.includes(own) || (secret !== "" && own.includes(secret))) ? "a secret" : quoted;
  };
  const { message, label, help } = describe(diagnostic);
  const [hidden = "", ...others] = [message, label, help].map((text) => text?.replaceAll(/`[^`]*`/g, hide));
  return reword(diagnostic, { message: hidden, label: others[0], help: others[1] }, diagnostic.fix);
}

function changesJson(fix: Fix | undefined): boolean {
  return fix?.edits.some(({ span }) => span.source.readBy !== undefined) === true;
}
