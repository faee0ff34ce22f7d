// Compares each existing service with the one that the imported cluster file describes.
import { isSameService, type ServiceChange } from "../../records/compare.ts";
import type { Change } from "../../records/compare-settings.ts";
import type { ClusterRecord, Predecessor, ServiceRecord } from "../../../compiler/record/record.ts";
import { printSettingName, singleSetting } from "../../records/setting-name.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import type { ImportedCluster } from "../roles/infer-roles.ts";
import { formatServiceSetting } from "../settings/setting-values.ts";

export interface ServiceComparison {
  readonly node: string;
  readonly service: string;
  /** The name of the service that mesosc generates. */
  readonly newService: string;
  readonly predecessor: Predecessor | undefined;
  /** `before` is undefined for an option that mesosc adds. */
  readonly differences: readonly Difference[];
  /** The settings whose original value is unknown, so that they can't be compared. */
  readonly unknown: readonly string[];
  /** `open_files = 16384` */
  readonly addedLimits: readonly string[];
}

/** A change, with its display name. */
export type Difference = Omit<Change, "kind">;

/** `declared` is the cluster file's record, and `changes` lead from the deployed state to that record. */
export function compareServices(
  { nodes }: ImportedCluster,
  declared: ClusterRecord,
  changes: readonly ServiceChange[],
): readonly ServiceComparison[] {
  const changesByKey = new Map(
    changes.map((each) => [keyOf(each.node, each.target.name, each.service.instance), each]),
  );
  const servicesByNode = new Map(declared.nodes.map(({ name, services }) => [name, services]));
  const compared: ServiceComparison[] = [];
  for (const { name: node, daemons } of nodes) {
    for (const daemon of daemons) {
      const { service, target, instance } = daemon;
      const change = changesByKey.get(keyOf(node, target.name, instance));
      const record = servicesByNode.get(node)?.find((each) => isSameService(each, { program: target.name, instance }));
      compared.push({
        node,
        service,
        newService: change?.service.name ?? service,
        predecessor: change?.previous?.predecessor,
        differences: change === undefined ? [] : differencesIn(change),
        unknown: daemon.importIssues.flatMap(({ cause, question, names }) =>
          cause === "unknown" && question !== undefined ? names : [],
        ),
        addedLimits: record === undefined ? [] : addedLimits(daemon, record),
      });
    }
  }
  return compared;
}

function keyOf(node: string, daemon: string, instance: string | undefined): string {
  return JSON.stringify([node, daemon, instance]);
}

function differencesIn({ kind, service, previous, target, changes }: ServiceChange): readonly Difference[] {
  if (kind === "removed") return [{ name: singleSetting("service").name, before: service.name, after: undefined }];
  const differences: Difference[] = [];
  for (const change of changes) {
    // These changes don't affect the daemon's arguments.
    if (change.kind === "service" || change.kind === "packaging" || change.kind === "init") continue;
    const isConfigured = change.kind === "option" && Object.hasOwn(service.options, change.name);
    const isAdded = isConfigured && previous?.options[change.name] === undefined;
    const before = isAdded ? undefined : change.before;
    differences.push({ name: printSettingName(change, target), before, after: change.after });
  }
  return differences;
}

/** Lists the limits that the generated service sets and the original service definition didn't. */
function addedLimits({ definedIn, serviceSettings }: ImportedDaemon, service: ServiceRecord): readonly string[] {
  if (definedIn === undefined) return [];
  const added: string[] = [];
  for (const [name, value] of Object.entries(service.limits ?? {})) {
    if (!serviceSettings.has(name)) added.push(`${name} = ${formatServiceSetting(name, value)}`);
  }
  return added;
}
