// The voters of an ensemble, and the size of a majority. quorum.ts takes groups and weights into account.
import { pluralize } from "../diagnostics/wording.ts";
import type { Ensemble, EnsembleServer } from "./cluster.ts";
import type { Span } from "../text/source.ts";
import { existingFilesAt } from "../diagnostics/spell.ts";

/** The voting servers; none for an external ensemble, whose observers are unknown. */
export function votersOf(ensemble: Ensemble): EnsembleServer[] {
  return ensemble.external ? [] : ensemble.servers.filter((server) => !server.observer);
}

/** Existing files may have no name for a server's host, so the key of its line stands for the server there. */
export function nameOf({ id, member, host }: EnsembleServer): string {
  if (id !== undefined && existingFilesAt(member?.role) !== undefined) return `\`server.${id}\``;
  return member?.node.name ?? host;
}

/** The span of the server's explicit ID, or of the server itself. */
export function idSpan({ idOrigin, span }: EnsembleServer): Span {
  return idOrigin.kind === "written" ? idOrigin.span : span;
}

/** Whether an option is `group.N` or `weight.N`. */
export function isGroupOption(name: string): boolean {
  return /^(?:group|weight)\./.test(name);
}

/** Whether a server is configured with groups or weights, so that a quorum may not be a plain majority. */
export function hasWeights({ members }: Ensemble): boolean {
  return members.some(({ settings, invalidOptions }) => [...settings.keys(), ...invalidOptions].some(isGroupOption));
}

/** `no failures`, `1 failure`, `2 failures`. */
export function toleratedFailures(voters: number): string {
  const failures = tolerated(voters);
  return failures === 0 ? "no failures" : pluralize(failures, "failure");
}

/** The label for an even number of `voters` or `masters`. */
export function describeEvenCount(count: number, what: string): string {
  return count === 2
    ? `2 ${what} tolerate no failures, because a majority needs both`
    : `${count} ${what} tolerate only ${toleratedFailures(count)}, the same as ${count - 1}`;
}

/** The smallest number of voters that is more than half of them. */
export function majority(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** The number of voters that can fail without losing the majority. */
export function tolerated(voters: number): number {
  return voters < 1 ? 0 : voters - majority(voters);
}
