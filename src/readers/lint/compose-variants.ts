// Merges the findings for the variants of a Compose project: the ways to start it, with different profiles or overlays such as
// compose.prod.yaml. Each is checked separately.
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { groupBy } from "../../support/group-by.ts";
import type { InferredCluster } from "../import/loose-files/infer-clusters.ts";
import type { ComposeOverlay } from "../import/loose-files/read-host.ts";
import type { CheckedDaemon } from "./locate.ts";
import { capSeverity } from "./severity.ts";

interface CheckedVariant {
  readonly cluster: InferredCluster;
  readonly diagnostics: readonly Diagnostic[];
}

/** Reports a mistake in compose.yaml once, although the variant with compose.prod.yaml has it too. */
export function mergeVariants<Result extends CheckedVariant>(
  results: readonly Result[],
  sourceOf: CheckedDaemon["sourceOf"],
): readonly Result[] {
  const counts = new Map<string, number>();
  const hasOverlay = ({ cluster }: CheckedVariant): number =>
    Number(cluster.hosts[0]?.composeVariant?.overlay !== undefined);
  // A base comes before its overlays, so that they only add to its findings.
  const sorted = results.toSorted((left, right) => hasOverlay(left) - hasOverlay(right));
  return sorted.map((result) => {
    const variant = result.cluster.hosts[0]?.composeVariant;
    // The words of a finding can differ between variants, such as the version of the image, so only places are compared.
    const added = [...groupBy(result.diagnostics, identify)].flatMap(([place, group]) => {
      const count = counts.get(place) ?? 0;
      counts.set(place, Math.max(count, group.length));
      // If a place has more findings than before, any of them can be the new one, so all are kept.
      return group.length > count ? group : [];
    });
    // A cluster without variants keeps all its findings. They were counted, so that no variant repeats them.
    if (variant === undefined) return result;
    const { overlay } = variant;
    return {
      ...result,
      diagnostics: added.map((each) => (overlay === undefined ? each : lowerIfUncertain(each, overlay, sourceOf))),
    };
  });
}

function identify({ code, span }: Diagnostic): string {
  return `${code.code} ${code.severity} ${span.source.uri}:${span.start}`;
}

/**
 * Adds a severity cap and a note, if the user may never run this combination of files. That is so if the overlay could also run
 * alone or on a different base (`isAssumed`). It is also so if the overlay has none of the finding's lines, because a further
 * overlay, such as compose.override.yaml, may correct them.
 */
function lowerIfUncertain(
  diagnostic: Diagnostic,
  { path, base, isAssumed }: ComposeOverlay,
  sourceOf: CheckedDaemon["sourceOf"],
): Diagnostic {
  const source = sourceOf(path);
  const isInOverlay = [diagnostic, ...diagnostic.related].some(({ span }) => span.source === source);
  if (isInOverlay && !isAssumed) return diagnostic;
  const start = Math.max(0, source.text.search(/^services:/m));
  const note = {
    span: { source, start, end: start },
    message: `assumed to be an overlay of ${sourceOf(base.path).uri}`,
  };
  // A finding whose lines are all in the overlay doesn't depend on the choice of the base.
  const needsBase = [diagnostic, ...diagnostic.related].some(({ span }) => span.source !== source);
  return capSeverity(
    { ...diagnostic, related: [...diagnostic.related, note] },
    isAssumed && needsBase ? "assumed-grouping" : "unread-file",
  );
}
