// The roles that import finds, and their members.
import type { RoleKind } from "../../../compiler/catalog/data-types.ts";
import { groupBy, type Group } from "../../../support/group-by.ts";
import type { ImportedNode, ImportedDaemon } from "../nodes/imported-node.ts";

export interface ImportedMember {
  readonly node: ImportedNode;
  readonly daemon: ImportedDaemon;
}

export interface ImportedRole {
  readonly kind: RoleKind;
  readonly name: string;
  readonly members: readonly ImportedMember[];
  /** The ensemble's nodes and their server IDs, ordered by ID. Includes nodes whose files weren't provided. */
  readonly servers: ReadonlyMap<string, number>;
  /** Servers that don't vote. */
  readonly observers: readonly string[];
}

/** An ensemble none of whose servers were imported, or an alias. */
export interface ExternalEnsemble {
  readonly name: string;
  /** `host:port`. */
  readonly servers: readonly string[];
  /** The managed ensemble that clients reach at these addresses, such as `localhost`. */
  readonly aliasOf: string | undefined;
}

export function membersOfKind(members: readonly ImportedMember[], kind: RoleKind): readonly ImportedMember[] {
  return members.filter(({ daemon }) => daemon.target.role === kind);
}

/** The package's default services come first, because additional instances are named after later roles. */
export function byInstance(members: readonly ImportedMember[]): readonly Group<ImportedMember>[] {
  const groups = groupBy(members, ({ daemon }) => daemon.instance ?? "");
  const defaultInstances = groups.get("");
  groups.delete("");
  return defaultInstances === undefined ? [...groups.values()] : [defaultInstances, ...groups.values()];
}
