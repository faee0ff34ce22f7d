// Detects servers that form one ensemble in the cluster file, but are deployed as separate ensembles with their own data.
import { formatList } from "../../../compiler/diagnostics/wording.ts";
import { isSameService } from "../../../readers/records/compare.ts";
import type { HostName } from "../../../readers/records/compare-values.ts";
import { driftedFiles, otherFiles, type NodeRecord } from "../../../compiler/record/record.ts";
import { peersOf, separateEnsembles, shareEndpoint, type ServerPeers } from "../../../readers/records/server-lists.ts";
import { printRecordValue } from "../../../compiler/record/value.ts";
import { normalizePath } from "../../../compiler/model/state-directories.ts";
import type { Ensemble } from "../../../compiler/model/cluster.ts";
import { allowEvenAdvice, type Blocker } from "../strategy/blockers.ts";
import { nodesOf, type PlannedChange } from "./planned-change.ts";

interface DeployedServer extends ServerPeers {
  /** See `ServiceRecord`. */
  readonly files: string | undefined;
}

/**
 * A restart with a common list would make some servers follow a leader with a different history. `deployed` are the nodes before
 * the change, with their new names. `changes` are those of the ensemble; servers without a change count as well.
 */
export function separateData(
  ensemble: Ensemble,
  deployed: readonly NodeRecord[],
  changes: readonly PlannedChange[],
  hostName: HostName,
): readonly Blocker[] {
  const added = new Set(nodesOf(changes.filter(({ kind }) => kind === "added")));
  const key = { program: ensemble.target.name, instance: ensemble.instance };
  const servers: DeployedServer[] = [];
  for (const { node } of ensemble.members) {
    const service = deployed.find(({ name }) => name === node.name)?.services.find((each) => isSameService(each, key));
    const peers = service === undefined || added.has(node.name) ? undefined : peersOf(node.name, service, hostName);
    if (peers !== undefined) servers.push({ ...peers, files: service?.files });
  }
  const groups = separateEnsembles(servers, (left, right) => shareEndpoint(left, right) || isPortChange(left, right));
  if (groups.length < 2) return [];
  const nodes = groups.map((group) => group.map(({ node }) => node));
  const names = formatList(nodes.map((group) => (group.length > 1 ? `(${group.join(", ")})` : group.join(""))));
  return [
    { problem: `${names} are deployed as separate ensembles, each with its own data`, first: advice(ensemble, nodes) },
  ];
}

/**
 * An interrupted rollout of new ports also leaves lists with the same hosts and no common port. The lists alone can't show the
 * difference, but in that case mesosc has written one of them.
 */
function isPortChange(left: DeployedServer, right: DeployedServer): boolean {
  const files = [left.files, right.files];
  if (files.includes(driftedFiles) || files.includes(otherFiles)) return false;
  if (files.every((digest) => digest === undefined)) return false;
  return !left.hosts.isDisjointFrom(right.hosts);
}

/** `groups` are node names, the largest group first. */
function advice({ members }: Ensemble, [largest = [], ...others]: readonly (readonly string[])[]): string {
  const separateNodes = others.flat();
  const remaining = members.filter(({ node, observer }) => !observer && !separateNodes.includes(node.name));
  const comment = remaining.length % 2 === 0 ? `, ${allowEvenAdvice("ensemble")}` : "";
  const keep = `if the data that you need is on ${formatList(largest)}`;
  const remove = `take ${formatList(separateNodes)} out of the ensemble for one rollout${comment}`;
  return `${keep}, ${remove}. Then add ${separateNodes.length === 1 ? "it" : "them"} again with the ensemble's ports, to join without data`;
}

/**
 * A renamed additional instance is a new service, which would start while the old one still runs on the same data directory.
 * `changes` are those of the ensemble, and `all` are those of the cluster.
 */
export function sharedDirectory(changes: readonly PlannedChange[], all: readonly PlannedChange[]): readonly Blocker[] {
  const directoryOf = ({ service }: PlannedChange): string =>
    normalizePath(printRecordValue(service.options["dataDir"] ?? ""));
  for (const added of changes.filter(({ kind }) => kind === "added")) {
    const others = all.filter(({ node, service }) => node === added.node && !isSameService(service, added.service));
    const removed = others.find((each) => each.kind === "removed" && directoryOf(each) === directoryOf(added));
    if (removed === undefined) continue;
    const problem = `it would start on ${added.node} while ${removed.service.name} still uses ${directoryOf(added)}`;
    return [{ problem, first: "remove the ensemble in one rollout, and declare it again in the next" }];
  }
  return [];
}
