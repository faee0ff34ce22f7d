// Reports a mistake that several hosts share once, with the other places as related locations.
import type { Diagnostic, Fix, Related } from "../../compiler/diagnostics/code.ts";
import { describe, messageOf } from "../../compiler/diagnostics/describe.ts";
import { sortDiagnostics } from "../../compiler/diagnostics/sort.ts";
import { spanText, type Span } from "../../compiler/text/source.ts";
import { firstOfEach, groupBy, type Group } from "../../support/group-by.ts";
import { addressNotLocal, connectionStringWrong, dataNotPersisted, endpointUnavailable } from "./codes.ts";
import type { LintProblem } from "./finding.ts";

/** `allow` comments and severities must be applied first, because they can differ between clusters. */
export function mergeRepeated(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const identify = (each: Diagnostic): string => JSON.stringify([identifyCause(each), each.allowed]);
  return Array.from(groupBy(sortDiagnostics(diagnostics), identify).values(), merge);
}

/** Equal for diagnostics that differ only in their place. */
export function identifyMistake(diagnostic: Diagnostic): string {
  const { code, severity, label, help } = describe(diagnostic);
  return JSON.stringify([code, severity, messageOf(diagnostic), label, help]);
}

/** The codes whose message names a service. Their label, help and underlined text describe the mistake without that name. */
const namingService: ReadonlySet<string> = new Set(
  [addressNotLocal, connectionStringWrong, dataNotPersisted, endpointUnavailable].map(({ code }) => code),
);

/** Also equal for `kafka1` and `kafka2`, if both connect to `zk:2182`. */
function identifyCause(diagnostic: Diagnostic): string {
  const { code, severity, label, help } = describe(diagnostic);
  const mistake = mistakeOf(diagnostic);
  if (mistake !== undefined) return JSON.stringify([code, severity, mistake]);
  if (!namingService.has(code)) return identifyMistake(diagnostic);
  return JSON.stringify([code, severity, spanText(diagnostic.span), label, help]);
}

function mistakeOf({ data }: Diagnostic): string | undefined {
  return (data as LintProblem | null)?.mistake;
}

function merge(group: Group<Diagnostic>): Diagnostic {
  // The profiles and overlays of a Compose project share their lines.
  const [first = group[0], ...others] = firstOfEach(group, ({ span }) => placeOf(span));
  if (others.length === 0) return first;
  const places = others.map(({ span }): Related => ({ span, message: "also here", isRepetition: true }));
  const redact = [...new Set(group.map((each) => each.redact))].flat();
  return { ...first, related: [...first.related, ...places], fix: mergeFixes(group), redact };
}

/** The fix corrects every place that has the same fix. */
function mergeFixes(group: Group<Diagnostic>): Fix | undefined {
  const [{ fix }] = group;
  if (fix === undefined) return undefined;
  const isSameFix = (each: Diagnostic): boolean =>
    each.fix?.title === fix.title || (mistakeOf(each) !== undefined && each.fix?.safe === fix.safe);
  const edits = group.filter(isSameFix).flatMap((each) => each.fix?.edits ?? []);
  return { ...fix, edits: firstOfEach(edits, ({ span }) => placeOf(span)) };
}

function placeOf({ source, start, end }: Span): string {
  return `${source.uri} ${start} ${end}`;
}
