// A cluster file that is compared with the others in the same run of `check`.
import type { Diagnostic } from "../../diagnostics/code.ts";
import type { Linked } from "../../link/link.ts";
import type { Cluster } from "../../model/cluster.ts";
import { normalHost } from "../../model/network/normal-host.ts";
import type { Settings } from "../../settings/settings.ts";
import type { FileSyntax } from "../../syntax/syntax.ts";
import type { Span } from "../../text/source.ts";

/** The parts of an analysis that the comparison reads. */
export interface Analyzed extends Linked {
  readonly files: readonly FileSyntax[];
  readonly bases: readonly Linked[];
  readonly checked: Cluster | undefined;
  readonly settings: Settings;
}

/** A file without errors. */
export interface ClusterFile extends Analyzed {
  readonly checked: Cluster;
}

/** Something that two clusters share, and the file in which it is reported. */
export interface Shared {
  readonly file: ClusterFile;
  readonly diagnostic: Diagnostic;
}

/** Behind different SSH jump hosts, the same private address can belong to different hosts. */
export function areSeparateNetworks(left: ClusterFile, right: ClusterFile): boolean {
  return areDifferentHosts(left.checked.ssh?.jump, right.checked.ssh?.jump);
}

/** Whether the second cluster is a base of the first. */
export function amends({ bases }: ClusterFile, { checked }: ClusterFile): boolean {
  return bases.some(({ cluster }) => cluster?.name === checked.name);
}

export function areDifferentHosts(left: string | undefined, right: string | undefined): boolean {
  return left !== undefined && right !== undefined && normalHost(left) !== normalHost(right);
}

/** The first span that isn't in an inherited file, where a comment would also apply to other clusters. */
export function ownSpan({ inheritance, checked }: ClusterFile, spans: readonly (Span | undefined)[]): Span {
  return spans.find((span) => span !== undefined && inheritance?.sources.has(span.source) !== true) ?? checked.span;
}
