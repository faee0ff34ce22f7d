// A daemon installed on a node, with the layout of its packaging and version.
import { membersOn, type Cluster, type Member, type Node } from "../model/cluster.ts";
import { layoutOf } from "../model/layout-of.ts";
import type { LayoutFacts } from "../targets/target.ts";
import type { Service } from "./tree.ts";

export interface Installation {
  readonly cluster: Cluster;
  readonly member: Member;
  readonly layout: LayoutFacts;
  /** The platform of the member's node. Many nodes share it, unlike the rest of the node: see common-drafts.ts. */
  readonly platform: Node["platform"];
}

export interface InstalledService extends Installation {
  readonly service: Service;
}

/** The daemons of a node, in start order. */
export function installationsOn(cluster: Cluster, node: Node): readonly Installation[] {
  return membersOn(cluster, node).map((member) => installationOf(cluster, member));
}

/** Linking has already checked that the packaging has a layout for the version. */
export function installationOf(cluster: Cluster, member: Member): Installation {
  const layout = layoutOf(member);
  if (layout === undefined)
    throw new Error(`no layout for ${member.role.target.name} ${member.version} ${member.packaging}`);
  return { cluster, member, layout, platform: member.node.platform };
}
