// Finds the ensembles and masters whose data no member keeps after the change.
import { joinNames } from "../../../compiler/link/names/collapse-ranges.ts";
import { isSameService } from "../../../readers/records/compare.ts";
import type { HostName } from "../../../readers/records/compare-values.ts";
import type { NodeRecord, ServiceRecord } from "../../../compiler/record/record.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";
import { peersOf, shareEndpoint } from "../../../readers/records/server-lists.ts";
import { groupBy } from "../../../support/group-by.ts";
import { groupOf } from "../groups.ts";
import { hasVoters, previousQuorum } from "../strategy/membership.ts";
import { isObserverLine, wasObserver } from "./observers.ts";
import { nodesOf, type PlannedChange } from "./planned-change.ts";

export interface AbandonedData {
  /** See `groupOf`. */
  readonly group: string;
  /** The name that confirms the change: an ensemble's, or `masters`. */
  readonly name: string;
  /** `ensemble main` */
  readonly title: string;
  readonly service: string;
  /** The members that stop. The data stays on their hosts. */
  readonly nodes: readonly string[];
  /** For each voter among them: the number of votes that its settings require. */
  readonly quorums: ReadonlyMap<string, number>;
  /** The members that have a backup script. */
  readonly backupNodes: readonly string[];
  /** The nodes that start without this data in its place. */
  readonly replacedBy: readonly string[];
  /** Masters can only be backed up while they are stopped. */
  readonly isBackedUpRunning: boolean;
}

/** `deployed` are the nodes before the change, with their new names. `voters` has the voters after it, by group. */
export function abandonedData(
  changes: readonly PlannedChange[],
  deployed: readonly NodeRecord[],
  voters: ReadonlyMap<string, readonly string[]>,
  hostName: HostName,
): readonly AbandonedData[] {
  const voterChanges = changes.filter(({ target }) => hasVoters(target.role) && target.rollout.data !== undefined);
  const removed = voterChanges.filter(({ kind }) => kind === "removed");
  if (removed.length === 0) return [];
  const staying = stayingVoters(voterChanges, deployed);
  const added = voterChanges.filter(({ kind }) => kind === "added");
  const startsEmpty = [...groupBy(added, ({ service }) => groupOf(service))].flatMap(([group, members]) =>
    voters.get(group)?.every((node) => nodesOf(members).includes(node)) === true ? members : [],
  );
  return [...groupBy(removed, ({ service }) => groupOf(service))].flatMap(([group, members]) => {
    const formerVoters = members.filter((member) => !wasObserver(member));
    const isKept = formerVoters.some((member) => staying.some((other) => shareData(member, other, hostName)));
    const [{ service, target }] = members;
    // New masters get the log before the last of the old ones stops.
    const isPassedOn = target.role === "masters" && added.some((each) => groupOf(each.service) === group);
    if (formerVoters.length === 0 || isKept || isPassedOn) return [];
    const name = service.role ?? service.name;
    const hasScript = (node: string): boolean =>
      deployed.some(
        (each) => each.name === node && each.bundles?.some(({ name }) => name === `${service.name}-backup`),
      );
    return {
      group,
      name,
      title: target.role === "ensemble" ? `ensemble ${name}` : "the masters",
      service: service.name,
      nodes: nodesOf(members),
      quorums: new Map(formerVoters.map((member) => [member.node, previousQuorum(member)])),
      backupNodes: nodesOf(formerVoters).filter(hasScript),
      replacedBy: nodesOf(startsEmpty.filter((each) => each.service.program === service.program)),
      isBackedUpRunning: target.role === "ensemble",
    };
  });
}

interface DeployedService {
  readonly node: string;
  readonly service: ServiceRecord;
}

/** The deployed services that aren't removed, and that vote afterward. The copy on an observer doesn't count. */
function stayingVoters(changes: readonly PlannedChange[], deployed: readonly NodeRecord[]): readonly DeployedService[] {
  const programs = new Set(changes.map(({ service }) => service.program));
  return deployed.flatMap(({ name: node, services, unreached }) =>
    services.flatMap((service) => {
      if (!programs.has(service.program) || unreached !== undefined) return [];
      const change = changes.find((each) => each.node === node && isSameService(each.service, service));
      const { id, options } = change?.service ?? service;
      return change?.kind === "removed" || isObserverLine(options[serverKey(id)]) ? [] : { node, service };
    }),
  );
}

/** After an interrupted rollout, the servers of a renamed ensemble have different roles, but still list each other. */
function shareData(left: DeployedService, right: DeployedService, hostName: HostName): boolean {
  if (left.service.program !== right.service.program) return false;
  if (left.service.role !== undefined && left.service.role === right.service.role) return true;
  const [one, other] = [left, right].map(({ node, service }) => peersOf(node, service, hostName));
  return one !== undefined && other !== undefined && shareEndpoint(one, other);
}

export function abandonedDataText({ name, title, service, nodes, backupNodes, replacedBy }: AbandonedData): string {
  const replacement = replacedBy.length === 0 ? "" : `, and ${service} starts without it on ${joinNames(replacedBy)}`;
  return [
    `This change abandons the data of ${title} on ${joinNames(nodes)}${replacement}.`,
    backupNodes.length === 0 ? "No backup is configured." : "A backup is taken.",
    `The files stay on the hosts. \`mesosc apply\` requires \`--confirm ${name}\`.`,
  ].join(" ");
}
