// The services of a role before a rollout and after each step. It uses only records, which every baseline has.
import { listOf, type Condition, type Conditional } from "../../../compiler/catalog/condition.ts";
import { dataVersion } from "../../../compiler/catalog/newer-version.ts";
import { inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import type { NodeRecord, RecordValue, ServiceRecord } from "../../../compiler/record/record.ts";
import { defaultOf, printRecordValue } from "../../../compiler/record/value.ts";
import type { DaemonTarget, Targets } from "../../../compiler/targets/target.ts";
import { groupOf } from "../groups.ts";
import { settingsIn, type Phase } from "../strategy/phase.ts";
import { versionOf, type PlannedChange } from "../changes/planned-change.ts";
import { kindOf } from "../steps/step-kinds.ts";
import type { Step } from "../steps/step.ts";

export interface Server {
  readonly node: string;
  readonly host: string;
  readonly service: ServiceRecord;
  readonly target: DaemonTarget;
}

export type RoleSnapshot = readonly Server[];

export interface Timeline {
  /** Indexed by the number of completed steps. */
  readonly states: readonly RoleSnapshot[];
  readonly first: RoleSnapshot;
  readonly last: RoleSnapshot;
  /** Numbered from 1; 0 if no step opens or closes ports on the role's hosts. */
  readonly openPortsStep: number;
  readonly closePortsStep: number;
}

export interface Rollout {
  /** The baseline's nodes, under their new names. */
  readonly deployed: readonly NodeRecord[];
  readonly desired: readonly NodeRecord[];
  readonly changes: readonly PlannedChange[];
  readonly steps: readonly Step[];
  readonly daemons: Targets["daemons"];
}

/** Ignores temporary stops, which no change to a client avoids. */
export function timelineOf(kind: DaemonTarget["role"], name: string, rollout: Rollout): Timeline {
  const { deployed, desired, steps, daemons } = rollout;
  const hosts = new Map([...deployed, ...desired].map((node) => [node.name, node.address ?? node.name]));
  const running = new Map<string, Server>();
  const put = (node: string, service: ServiceRecord | undefined, target: DaemonTarget): void => {
    if (service === undefined) running.delete(node);
    else running.set(node, { node, host: hosts.get(node) ?? node, service, target });
  };
  for (const node of desired) {
    for (const service of node.services) {
      const target = daemons.get(service.program);
      if (service.role === name && target?.role === kind) put(node.name, service, target);
    }
  }
  const changes = changesOfRole(
    name,
    rollout.changes.filter(({ target }) => target.role === kind),
  );
  for (const change of changes) if (change.kind === "added") running.delete(change.node);
  for (const change of changes) if (change.kind !== "added") put(change.node, change.previous, change.target);
  const byNode = new Map(changes.map((change) => [`${groupOf(change.service)} ${change.node}`, change]));
  const first = [...running.values()];
  const states = [first];
  for (const step of steps) {
    const { starts, removes } = kindOf(step);
    for (const change of step.nodes.flatMap((node) => byNode.get(`${step.group} ${node}`) ?? [])) {
      if (starts) put(change.node, recordIn(step.phase, change), change.target);
      else if (removes) running.delete(change.node);
    }
    states.push([...running.values()]);
  }
  const numberOf = (action: Step["action"]): number =>
    steps.findIndex((step) => step.action === action && step.nodes.some((node) => running.has(node))) + 1;
  return {
    states,
    first,
    last: [...running.values()],
    openPortsStep: numberOf("open"),
    closePortsStep: numberOf("close"),
  };
}

/** If the role was renamed, its removed services have the old name. */
function changesOfRole(name: string, changes: readonly PlannedChange[]): readonly PlannedChange[] {
  const kept = changes.filter(({ kind, service }) => kind !== "added" && service.role === name);
  const names = new Set(kept.map(({ previous }) => previous?.role));
  return changes.filter(
    ({ kind, service }) => service.role === name || (kind === "removed" && names.has(service.role)),
  );
}

function recordIn(phase: Phase | undefined, change: PlannedChange): ServiceRecord {
  const { service, previous } = change;
  if (phase === undefined) return service;
  const [options, environment] = [
    new Map(Object.entries(service.options)),
    new Map(Object.entries(service.environment)),
  ];
  for (const { kind, name, value } of settingsIn(phase, change)) {
    const values: Map<string, RecordValue> = kind === "variable" ? environment : options;
    if (value === undefined) values.delete(name);
    else values.set(name, value);
  }
  // A file that the phase keeps may be known only by its digests.
  return {
    ...service,
    options: Object.fromEntries(options),
    environment: Object.fromEntries(environment),
    access: previous?.access,
  };
}

/** The value of an option or a variable, or its default. */
export function settingText(server: Server, name: string | undefined): string | undefined {
  if (name === undefined) return undefined;
  const { service, target } = server;
  const value = service.options[name] ?? service.environment[name] ?? defaultOf(target, dataVersionOf(server), name);
  return value === undefined ? undefined : printRecordValue(value);
}

/** Like `applies`, for the conditions that ports and access rules use: `option` and `is`. */
export function appliesTo(fact: Conditional, server: Server): boolean {
  const meets = ({ option, is }: Condition): boolean => {
    const text = settingText(server, option);
    return text !== undefined && (is === undefined || listOf(is).includes(text) || (is === "true" && text === "1"));
  };
  return (
    inVersionRange(fact, dataVersionOf(server)) && listOf(fact.when).every(meets) && !listOf(fact.unless).some(meets)
  );
}

function dataVersionOf(server: Server): Version {
  return dataVersion(server.target, versionOf(server));
}
