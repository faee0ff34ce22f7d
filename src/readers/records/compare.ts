// Compares two records of a cluster: which services are added, changed and removed, and which settings differ.
import { isUnitSetting } from "../../compiler/model/unit-directives.ts";
import { launchNames } from "../../compiler/model/launch.ts";
import { ifKnown, isKnown, isSameText, missingIn, SecretDigest, type Text } from "../../support/secret.ts";
import { certificatesOf, storeFiles } from "../../compiler/record/tls-stores.ts";
import type { DaemonTarget, Targets } from "../../compiler/targets/target.ts";
import type {
  ClusterRecord,
  NodeRecord,
  RecordText,
  RecordValue,
  ServiceRecord,
} from "../../compiler/record/record.ts";
import { findCounterpart } from "../../compiler/link/roles/option-lookup.ts";
import { linePartsOf } from "../../compiler/record/server-address.ts";
import { printSettingName, singleSetting, type SettingName } from "./setting-name.ts";
import {
  defaultOf,
  impliedValue,
  isList,
  isRecordText,
  isUnknownText,
  isServerList,
} from "../../compiler/record/value.ts";

/** A changed setting. A value is undefined if the setting is unset and has no default. */
export interface Change extends SettingName {
  readonly before: RecordValue | undefined;
  readonly after: RecordValue | undefined;
}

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

/** A hidden value that can't be compared, because a secret or the key of its digest is missing. */
export interface NotCompared {
  readonly node: string;
  readonly service: string;
  readonly name: string;
  /** The missing secrets, such as `env:PASSWORD`. Empty if the key is missing instead. */
  readonly missing: readonly string[];
}

export interface Comparison {
  /** In the order of the nodes. */
  readonly services: readonly ServiceChange[];
  readonly notCompared: readonly NotCompared[];
}

/** Maps every name and address of a host to one canonical name. */
export type HostName = (host: string) => string;

/** The canonical name is the address, because a node can keep its name and move to another host. The last duplicate wins. */
export function hostNameOf(nodes: readonly NodeRecord[]): HostName {
  const hosts = new Map(nodes.map(({ name, address }) => [name, address ?? name]));
  return (host) => hosts.get(host) ?? host;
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
  const hostName = hostNameOf([...previousNodes, ...nodes]);
  const services: ServiceChange[] = [];
  const notCompared: NotCompared[] = [];
  for (const { node, previous: previousNode, services: current } of pairNodes(previousNodes, nodes)) {
    const host = hostChange(previousNode, current);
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
      const restarts = changes.length > 0 || files !== undefined || previousService.predecessor !== undefined;
      if (restarts) services.push({ ...pairing, kind, target, files, host });
      for (const { missing, ...setting } of unknown)
        notCompared.push({ node, service: service.name, name: printSettingName(setting, target), missing });
    }
  }
  return { services, notCompared };
}

/**
 * The previous nodes under their new names. A renamed node is recognized by its address. A node with a new address is treated
 * as a different host, because its data may not be there; the old host is then named after its address.
 */
export function withNewNames(before: readonly NodeRecord[], after: readonly NodeRecord[]): readonly NodeRecord[] {
  const names = new Map(after.map(({ name, address }) => [address ?? name, name]));
  const addresses = new Map(after.map(({ name, address }) => [name, address]));
  return before.map((node) => {
    const { name, address } = node;
    const isNameTaken = address !== undefined && addresses.get(name) !== undefined;
    const newName = names.get(address ?? name) ?? (isNameTaken ? address : name);
    return newName === name ? node : { ...node, name: newName };
  });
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

function hostChange(previous: NodeRecord | undefined, services: readonly ServiceRecord[]): ServiceChange["host"] {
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

export interface ServiceComparison {
  readonly changes: readonly Change[];
  /** Secrets that can't be compared. */
  readonly unknown: readonly UnknownSetting[];
}

type UnknownSetting = SettingName & Pick<NotCompared, "missing">;

/** Receives the old and the new value of a setting. */
type Visit = (setting: SettingName, before: RecordValue | undefined, after: RecordValue | undefined) => void;

/** Compares two configurations of a daemon. `hostName` matches servers that are listed under different names. */
export function compareServices(
  before: ServiceRecord,
  after: ServiceRecord,
  target: DaemonTarget,
  hostName: HostName,
): ServiceComparison {
  const changes: Change[] = [];
  const unknown: UnknownSetting[] = [];
  visitSettings(before, after, target, (setting, left, right) => {
    if (left === right || isIdentical(left, right)) return;
    // Import couldn't locate this directory, so the cluster file has the operator's answer, and not a new location.
    const isAnswer = left instanceof SecretDigest && left.isOfUnknown && typeof right === "string";
    if (isAnswer && target.stateDirectories.includes(setting.name)) return;
    const old = left === undefined ? undefined : withHosts(left, hostName);
    const now = right === undefined ? undefined : withHosts(right, hostName);
    const isSame = old === undefined || now === undefined ? false : isSameValue(old, now);
    // The IDs of the CAs show a rotation even if no key is available.
    const hasNewCas = before.ca && after.ca && before.ca !== after.ca && storeFiles(target).has(setting.name);
    if (isSame === undefined && !hasNewCas) unknown.push({ ...setting, missing: [old, now].flatMap(missingSecretsOf) });
    else if (!isSame) changes.push({ kind: setting.kind, name: setting.name, before: old, after: now });
  });
  return { changes, unknown };
}

/** A fast path: most values are unchanged, in the same order, and have no secret. */
function isIdentical(left: RecordValue | undefined, right: RecordValue | undefined): boolean {
  if (isServerList(left) && isServerList(right)) {
    const hasCredentials = left.login !== undefined || right.login !== undefined;
    return !hasCredentials && left.path === right.path && left.servers.join() === right.servers.join();
  }
  const haveParts = typeof left === "object" && typeof right === "object" && "parts" in left && "parts" in right;
  return haveParts && JSON.stringify(left.parts) === JSON.stringify(right.parts);
}

/** Visits the settings in the order in which changes are printed. */
function visitSettings(before: ServiceRecord, after: ServiceRecord, target: DaemonTarget, visit: Visit): void {
  /** Skips a setting that is unknown in either record. */
  const visitKnown: Visit = (setting, left, right) => {
    if (left !== undefined && right !== undefined) visit(setting, left, right);
  };
  visitKnown(singleSetting("release"), before.release, after.release);
  visitKnown(singleSetting("packaging"), before.packaging, after.packaging);
  visitKnown(singleSetting("init"), before.init, after.init);
  visitKnown(singleSetting("service"), before.name, after.name);
  visitKnown(singleSetting("switched-off"), disabledIn(before), disabledIn(after));
  // Without its restart policy, a record comes from a process or a container, and the unit is unknown.
  const areUnitsKnown = before.limits?.["restart"] !== undefined && after.limits?.["restart"] !== undefined;
  for (const name of Object.keys({ ...after.limits, ...before.limits })) {
    const visitLimit = areUnitsKnown && isUnitSetting(name) ? visit : visitKnown;
    visitLimit({ kind: "limit", name }, before.limits?.[name], after.limits?.[name]);
  }
  for (const name of launchNames) {
    const [left, right] = [before.launch?.[name], after.launch?.[name]];
    if (left !== undefined && right !== undefined)
      visit({ kind: "launch", name }, left || undefined, right || undefined);
  }
  visitOptions(before, after, target, visit);
  for (const name of new Set([...Object.keys(before.environment), ...Object.keys(after.environment)]))
    visit({ kind: "variable", name }, ownValue(before.environment, name), ownValue(after.environment, name));
  if (before.jvm.length > 0 || after.jvm.length > 0)
    visit(singleSetting("jvm"), memoryFirst(before.jvm), memoryFirst(after.jvm));
  visitKnown(singleSetting("id"), before.id?.toString(), after.id?.toString());
  visitKnown(singleSetting("account"), before.user, after.user);
}

function disabledIn({ switchedOff }: ServiceRecord): string | undefined {
  return switchedOff === "" ? "nothing" : switchedOff;
}

/** Uses the option names of the new version. An option that is set in only one record is compared with its default. */
function visitOptions(before: ServiceRecord, after: ServiceRecord, target: DaemonTarget, visit: Visit): void {
  const version = after.release ?? target.defaultRelease;
  const previous = new Map<string, RecordValue>();
  for (const [name, value] of Object.entries(before.options)) {
    const renamed = before.release === version ? undefined : findCounterpart(target, version, name);
    previous.set(renamed?.name ?? name, value);
  }
  const defaultIn = (service: ServiceRecord, name: string): RecordValue | undefined =>
    impliedValue(target, service.release ?? version, name) ?? defaultOf(target, version, name);
  for (const name of new Set([...previous.keys(), ...Object.keys(after.options)])) {
    const left = previous.get(name);
    const right = ownValue(after.options, name);
    if (left !== right)
      visit({ kind: "option", name }, left ?? defaultIn(before, name), right ?? defaultIn(after, name));
  }
}

/** Normalizes the order and the units of the JVM's memory flags: `-Xmx2g` equals `-Xmx2048m`. */
function memoryFirst(words: readonly RecordText[]): readonly RecordText[] {
  const memory: string[] = [];
  const others: RecordText[] = [];
  for (const word of words) {
    const found = memoryIn(String(word));
    if (found === undefined) others.push(word);
    else memory.push(`${found.name}${found.megabytes}m`);
  }
  return [...memory.sort(), ...others];
}

/** Names come from user input, so inherited properties such as `constructor` must not match. */
function ownValue<Value>(values: Readonly<Record<string, Value>>, name: string): Value | undefined {
  return Object.hasOwn(values, name) ? values[name] : undefined;
}

/** Undefined if the result depends on a missing secret, or on the missing key of a digest. */
export function isSameValue(left: RecordValue, right: RecordValue): boolean | undefined {
  if (isRecordText(left) && isRecordText(right)) return isSameRecordText(left, right);
  if (isUnknownText(left) || isUnknownText(right)) return undefined;
  const leftParts = partsOf(left);
  const rightParts = partsOf(right);
  if (leftParts.length !== rightParts.length) return false;
  const answers = leftParts.map((part, index) => isSameRecordText(part, rightParts[index] ?? ""));
  if (answers.includes(false)) return false;
  return answers.includes(undefined) ? undefined : true;
}

function isSameRecordText(left: RecordText, right: RecordText): boolean | undefined {
  if (left instanceof SecretDigest) return right instanceof SecretDigest ? left.isSame(right) : left.isOf(right);
  if (right instanceof SecretDigest) return right.isOf(left);
  const isSame = ifKnown(() => isSameText(left, right));
  // A missing key is followed by its certificate.
  const isNew = (certificate: string): boolean => certificatesOf(left)?.includes(certificate) === false;
  if (isSame === undefined && isKnown(left) && certificatesOf(right)?.some(isNew) === true) return false;
  // The records were made at different times, so a missing secret may have changed even though its name is the same.
  return isSame === true && !isKnown(left) ? undefined : isSame;
}

function missingSecretsOf(value: RecordValue | undefined): readonly string[] {
  if (value === undefined) return [];
  const texts = partsOf(value).filter((part): part is Text => !(part instanceof SecretDigest));
  return texts.flatMap((text) => missingIn(text));
}

/** The settings of a service that have missing secrets. */
export function unknownSettings(
  { options, environment, jvm }: ServiceRecord,
  target: DaemonTarget,
): readonly Pick<NotCompared, "name" | "missing">[] {
  const all: readonly (readonly [SettingName, RecordValue])[] = [
    ...Object.entries(options).map(([name, value]) => [{ kind: "option", name }, value] as const),
    ...Object.entries(environment).map(([name, value]) => [{ kind: "variable", name }, value] as const),
    [singleSetting("jvm"), jvm],
  ];
  return all
    .map(([setting, value]) => ({ name: printSettingName(setting, target), missing: missingSecretsOf(value) }))
    .filter(({ missing }) => missing.length > 0);
}

/** The strings of a value, in canonical order. */
function partsOf(value: RecordValue): readonly RecordText[] {
  if (isRecordText(value)) return [value];
  if (isList(value)) return value;
  if ("host" in value) return linePartsOf(value);
  if ("parts" in value)
    return Object.entries(value.parts)
      .map(([name, text]) => `${name}:${text}`)
      .sort();
  const { path = "", servers, login } = value;
  return login === undefined ? [path, ...servers] : [path, ...servers, login];
}

/** Replaces hosts with their canonical names. Servers are sorted, because clients shuffle them anyway. */
export function withHosts(value: RecordValue, hostName: HostName): RecordValue {
  if (isRecordText(value) || isList(value) || "parts" in value) return value;
  if ("host" in value) return { ...value, host: hostName(value.host) };
  const servers = value.servers.map((server) => {
    const port = server.lastIndexOf(":");
    return hostName(server.slice(0, port)) + server.slice(port);
  });
  return { ...value, servers: servers.sort() };
}

/** The maximum heap that JVM arguments set, in megabytes. */
export function heapIn(words: RecordValue | undefined): number | undefined {
  if (words === undefined || !isList(words)) return undefined;
  return words.map((word) => memoryIn(String(word))).findLast((memory) => memory?.name === "-Xmx")?.megabytes;
}

const kilobytes: Readonly<Record<string, number>> = { k: 1, m: 1024, g: 1024 * 1024 };

/** `-Xmx2g` is 2048 megabytes. Undefined for other arguments. */
function memoryIn(word: string) {
  const [, name, size, unit = ""] = /^(-Xm[nsx])(\d+)([kmg])$/i.exec(word) ?? [];
  if (name === undefined) return undefined;
  return { name, megabytes: (Number(size) * (kilobytes[unit.toLowerCase()] ?? 1)) / 1024 };
}
