// The change to one service on one node, and its effect on the running service.
//
// The files in this folder work out what the differences between the deployed state and the cluster file mean for the hosts.
// Suppose that `dataDir` changes on the ZooKeeper servers z1 to z3:
//
//   readers/records/compare.ts   yields a `ServiceChange` for each server, with the setting's value before and after
//   file-changes.ts              would add a reason for a restart if only generated files differed
//   node-findings.ts             finds that the check `state-moved` has reported these nodes
//   classify.ts                  makes it a `PlannedChange` of the kind "stateless", so that the rollout copies the data
//
// The other files find special cases, such as servers that move between ensembles, or software to install first.
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import type { InvalidatedState } from "../../../compiler/checks/changes/state-invalidated.ts";
import { membersOn, type Cluster, type Member } from "../../../compiler/model/cluster.ts";
import type { ServiceChange } from "../../../readers/records/compare.ts";
import { productVersions } from "../../../compiler/targets/facts/product-versions.ts";
import { memoize } from "../../../support/memoize.ts";
import { serviceName } from "../groups.ts";
import { dataVersion } from "../../../compiler/catalog/newer-version.ts";

export interface PlannedChange extends Omit<ServiceChange, "kind"> {
  /**
   * `refused`: the service can't restart with the change, and must be replaced by a new one. `stateless`: after the change,
   * the service can't find its state.
   */
  readonly kind: ServiceChange["kind"] | "refused" | "stateless";
  /** Whether the service is a framework that the masters won't let register again. */
  readonly losesRegistration?: boolean;
  readonly invalidated?: readonly InvalidatedState[];
  /** The options whose ZooKeeper URL gets another path or another ensemble. */
  readonly movedUrls?: readonly string[];
  /** Whether its restart can take longer than the masters tolerate. */
  readonly risksTasks?: boolean;
  /** The service in the cluster file. Undefined if it is added or removed. */
  readonly member?: Member | undefined;
}

/** The options whose state directories move with this change. */
export function movedDirectories({ kind, changes, target }: PlannedChange): readonly string[] {
  if (kind !== "stateless") return [];
  const options = changes.filter((each) => each.kind === "option").map(({ name }) => name);
  return options.filter((name) => target.stateDirectories.includes(name));
}

/** The version after the change. */
export function versionOf({ service, target }: Pick<PlannedChange, "service" | "target">): Version {
  return service.release ?? target.defaultRelease;
}

export function nodesOf(changes: readonly PlannedChange[]): readonly string[] {
  return changes.map(({ node }) => node);
}

export function needsInstallation({ changes }: PlannedChange): boolean {
  return changes.some(({ kind }) => kind === "release" || kind === "packaging");
}

/** Whether it is an upgrade or a downgrade. */
export function changesVersion({ changes }: PlannedChange): boolean {
  return changes.some(({ kind }) => kind === "release");
}

export function changeFinder(changes: readonly PlannedChange[]): (member: Member) => PlannedChange | undefined {
  const byNodeAndService = new Map(changes.map((change) => [`${change.node} ${change.service.name}`, change]));
  return (member) => byNodeAndService.get(`${member.node.name} ${serviceName(member)}`);
}

/** The member that a change applies to. Undefined for a removed service. */
export function memberOf({ kind, node, service }: PlannedChange, cluster: Cluster): Member | undefined {
  const declared = kind === "removed" ? undefined : nodesByName(cluster).get(node);
  return declared && membersOn(cluster, declared).find((member) => serviceName(member) === service.name);
}

const nodesByName = memoize(({ nodes }: Cluster) => new Map(nodes.map((node) => [node.name, node])));

/** A product that includes a daemon without a package of its own, as Kafka includes ZooKeeper. */
export interface Product {
  readonly name: string;
  /** A version of the product that includes the daemon's version. Undefined if none is known. */
  readonly version: Version | undefined;
}

/** The product to install for the service's version. Undefined if the daemon has its own package. */
export function productOf(change: Pick<PlannedChange, "service" | "target">): Product | undefined {
  const { service, target } = change;
  if (service.packaging === undefined) return undefined;
  const version = versionOf(change);
  const layout = target.packagings[service.packaging]?.find((each) =>
    inVersionRange(each, dataVersion(target, version)),
  );
  if (layout === undefined) return undefined;
  const versions = productVersions(target, layout);
  if (versions === undefined) return undefined;
  return { name: service.packaging, version: versions.findLast((each) => each.release === version)?.since };
}
