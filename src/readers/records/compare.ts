// Compares two records of a cluster: which services are added, changed and removed, and which settings differ.
//
// Each `ClusterRecord` can come from a cluster file, a state file or the hosts. Suppose that the second one adds
// `tickTime = 3s` to an ensemble on z1, z2 and z3:
//
//     this file             pairs the nodes and their services     zookeeper on z1 is in both records
//     compare-settings.ts   visits each setting, with defaults     tickTime was 2000, and is 3000
//     compare-values.ts     compares two normalized values         they differ
//
// Each server then has an entry of the kind "changed", with
// `{ kind: "option", name: "tickTime", before: "2000", after: "3000" }`. A value that can't be compared, because a secret is
// missing, is listed in `notCompared` instead.
import type { DaemonTarget, Targets } from "../../compiler/targets/target.ts";
import type { ClusterRecord, NodeRecord, ServiceRecord } from "../../compiler/record/record.ts";
import { findNamesake, findSameHost } from "../../compiler/record/same-host.ts";
import { printSettingName } from "./setting-name.ts";
import type { HostName } from "./compare-values.ts";
import { compareServices, type Change, type NotCompared } from "./compare-settings.ts";

export interface ServiceChange {
  readonly node: string;
  readonly kind: "added" | "changed" | "removed";
  /** After the change, unless the service is removed. */
  readonly service: ServiceRecord;
  /** Before the change, unless the service is added. */
  readonly previous: ServiceRecord | undefined;
  readonly target: DaemonTarget;
  /** Empty for a service that is added or removed. */
  readonly changes: readonly Change[];
  /**
   * A reason for a restart other than `changes`: mesosc generates different files for the same settings, the files were edited on the
   * host, or the deployed files weren't recorded.
   */
  readonly files?: "changed" | "drifted" | "unknown" | undefined;
  /** The change to the host: it gets its first service, loses its last one, or was unreachable when it was removed. */
  readonly host: "added" | "removed" | "unreached" | "kept";
}

export interface Comparison {
  /** In the order of the nodes. */
  readonly services: readonly ServiceChange[];
  readonly notCompared: readonly NotCompared[];
}

/** A service that is in both records. */
export interface ServicePairing extends Pick<ServiceChange, "node" | "service" | "changes"> {
  readonly previous: ServiceRecord;
}

/** Skips daemons that have no target. Without `compareFiles`, only settings are compared. */
export function compare(
  previous: ClusterRecord,
  { nodes }: ClusterRecord,
  { daemons }: Targets,
  compareFiles?: (pairing: ServicePairing) => ServiceChange["files"],
): Comparison {
  const previousNodes = withNewNames(previous.nodes, nodes);
  const hostName = indexHostNames([...previousNodes, ...nodes]);
  const services: ServiceChange[] = [];
  const notCompared: NotCompared[] = [];
  for (const { node, previous: previousNode, services: current } of pairNodes(previousNodes, nodes)) {
    const host = classifyHostChange(previousNode, current);
    for (const { service, previous: previousService, kind } of pairServices(previousNode?.services ?? [], current)) {
      const target = daemons.get(service.program);
      if (target === undefined) continue;
      if (kind !== "changed") {
        services.push({ node, kind, service, previous: previousService, target, changes: [], host });
        continue;
      }
      const { changes, unknown } = compareServices(previousService, service, target, hostName);
      const pairing = { node, service, previous: previousService, changes };
      const files = compareFiles?.(pairing);
      // An imported daemon that something else still runs must restart under its new service, even with the same settings.
      const needsHandover = previousService.predecessor !== undefined;
      const needsRestart = changes.length > 0 || files !== undefined || needsHandover;
      if (needsRestart) services.push({ ...pairing, kind, target, files, host });
      for (const { missing, ...setting } of unknown)
        notCompared.push({ node, service: service.name, name: printSettingName(setting, target), missing });
    }
  }
  return { services, notCompared };
}

/** The previous nodes under their new names. A replaced host, whose name has passed to another, is named after its address. */
export function withNewNames(before: readonly NodeRecord[], after: readonly NodeRecord[]): readonly NodeRecord[] {
  return before.map((node) => {
    const { name, address } = node;
    const isNameTaken = address !== undefined && findNamesake(after, name) !== undefined;
    const newName = findSameHost(after, name, address)?.name ?? (isNameTaken ? address : name);
    return newName === name ? node : { ...node, name: newName };
  });
}

/** The canonical name is the address, because a node can keep its name and move to another host. The last duplicate wins. */
export function indexHostNames(nodes: readonly NodeRecord[]): HostName {
  const hosts = new Map(nodes.map(({ name, address }) => [name, address ?? name]));
  return (host) => hosts.get(host) ?? host;
}

interface NodePair {
  readonly node: string;
  /** Undefined for a new node. */
  readonly previous: NodeRecord | undefined;
  /** After the change. */
  readonly services: readonly ServiceRecord[];
}

/** The nodes after the change, followed by the removed nodes. */
function* pairNodes(before: readonly NodeRecord[], after: readonly NodeRecord[]): Iterable<NodePair> {
  const previous = new Map(before.map((node) => [node.name, node]));
  for (const { name, services } of after) yield { node: name, previous: previous.get(name), services };
  const kept = new Set(after.map(({ name }) => name));
  for (const { name } of before) if (!kept.has(name)) yield { node: name, previous: previous.get(name), services: [] };
}

function classifyHostChange(
  previous: NodeRecord | undefined,
  services: readonly ServiceRecord[],
): ServiceChange["host"] {
  if (previous?.unreached !== undefined && services.length === 0) return "unreached";
  if (previous === undefined || previous.services.length === 0) return "added";
  return services.length === 0 ? "removed" : "kept";
}

type ServicePair =
  | { readonly kind: "added"; readonly service: ServiceRecord; readonly previous: undefined }
  | { readonly kind: "changed" | "removed"; readonly service: ServiceRecord; readonly previous: ServiceRecord };

/** A node's services after the change, followed by its removed services. A kept service is `changed` until it is compared. */
function* pairServices(before: readonly ServiceRecord[], after: readonly ServiceRecord[]): Iterable<ServicePair> {
  for (const service of after) {
    const previous = before.find((each) => isSameService(each, service));
    yield previous === undefined ? { kind: "added", service, previous } : { kind: "changed", service, previous };
  }
  for (const previous of before) {
    if (!after.some((each) => isSameService(each, previous))) yield { kind: "removed", service: previous, previous };
  }
}

type ServiceKey = Pick<ServiceRecord, "program" | "instance">;

/** Whether two records from one host describe the same service, which may have been renamed. */
export function isSameService(left: ServiceKey, right: ServiceKey): boolean {
  return left.program === right.program && left.instance === right.instance;
}
