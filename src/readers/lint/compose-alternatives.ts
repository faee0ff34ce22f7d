// Merges the findings for the alternatives of a Compose project: the ways to start it, with different profiles or overlays. An
// overlay is a file such as compose.prod.yaml, which is applied on top of a base file. Each alternative is checked separately.
import type { Diagnostic } from "../../compiler/diagnostics/code.ts";
import { groupBy } from "../../support/group-by.ts";
import type { PlainCluster } from "../import/plain/plain-clusters.ts";
import type { Overlay } from "../import/plain/read-host.ts";
import type { Subject } from "./locate.ts";
import { withReservation } from "./severity.ts";

interface Checked {
  readonly cluster: PlainCluster;
  readonly diagnostics: readonly Diagnostic[];
}

/** Reports a mistake in compose.yaml once, although the alternative with compose.prod.yaml has it too. */
export function mergeAlternatives<Result extends Checked>(
  results: readonly Result[],
  sourceOf: Subject["sourceOf"],
): readonly Result[] {
  const counts = new Map<string, number>();
  const hasOverlay = ({ cluster }: Checked): number => Number(cluster.hosts[0]?.alternative?.overlay !== undefined);
  // A base comes before its overlays, so that they only add to its findings.
  const sorted = results.toSorted((left, right) => hasOverlay(left) - hasOverlay(right));
  return sorted.map((result) => {
    const alternative = result.cluster.hosts[0]?.alternative;
    // The words of a finding can differ between alternatives, such as the version of the image, so only places are compared.
    const added = [...groupBy(result.diagnostics, identify)].flatMap(([place, group]) => {
      const count = counts.get(place) ?? 0;
      counts.set(place, Math.max(count, group.length));
      // If a place has more findings than before, any of them can be the new one, so all are kept.
      return group.length > count ? group : [];
    });
    // A cluster without alternatives keeps all its findings. They were counted, so that no alternative repeats them.
    if (alternative === undefined) return result;
    const { overlay } = alternative;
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
 * Adds a reservation and a note, if the user may never run this combination of files. That is so if the overlay could
 * also run alone or on a different base (`isGuess`). It is also so if the overlay has none of the finding's lines, because a
 * further overlay, such as compose.override.yaml, may correct them.
 */
function lowerIfUncertain(
  diagnostic: Diagnostic,
  { path, base, isGuess }: Overlay,
  sourceOf: Subject["sourceOf"],
): Diagnostic {
  const source = sourceOf(path);
  const isInOverlay = [diagnostic, ...diagnostic.related].some(({ span }) => span.source === source);
  if (isInOverlay && !isGuess) return diagnostic;
  const start = Math.max(0, source.text.search(/^services:/m));
  const note = {
    span: { source, start, end: start },
    message: `assumed to be an overlay of ${sourceOf(base.path).uri}`,
  };
  // A finding whose lines are all in the overlay doesn't depend on the choice of the base.
  const needsBase = [diagnostic, ...diagnostic.related].some(({ span }) => span.source !== source);
  return withReservation(
    { ...diagnostic, related: [...diagnostic.related, note] },
    isGuess && needsBase ? "guessed-grouping" : "unread-file",
  );
}
