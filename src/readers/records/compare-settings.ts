// Compares two records of one service, and lists the settings that differ or can't be compared.
import { isUnitSetting } from "../../compiler/model/unit-directives.ts";
import { launchNames } from "../../compiler/model/launch.ts";
import { SecretDigest } from "../../support/secret.ts";
import { storeFiles } from "../../compiler/record/tls-stores.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import type { RecordValue, ServiceRecord } from "../../compiler/record/record.ts";
import { findCounterpart } from "../../compiler/link/roles/option-lookup.ts";
import { printSettingName, singleSetting, type SettingName } from "./setting-name.ts";
import { defaultOf, impliedValue, isIdentical, unreadValue } from "../../compiler/record/value.ts";
import { isSameValue, withHosts, type HostName, normalizeMemoryFlags } from "./compare-values.ts";
import { listMissingSecrets } from "../../compiler/record/references.ts";

/** A changed setting. A value is undefined if the setting is unset and has no default. */
export interface Change extends SettingName {
  readonly before: RecordValue | undefined;
  readonly after: RecordValue | undefined;
}

/** A hidden value that can't be compared, because a secret or the key of its digest is missing. */
export interface NotCompared {
  readonly node: string;
  readonly service: string;
  readonly name: string;
  /** The missing secrets, such as `env:PASSWORD`. Empty if the key is missing instead. */
  readonly missing: readonly string[];
  /** Set if the setting refers to the same secrets as before, so that only their values may have changed. */
  readonly isSameReference?: boolean;
}

export interface ServiceComparison {
  readonly changes: readonly Change[];
  /** Secrets that can't be compared. */
  readonly unknown: readonly UnknownSetting[];
}

type UnknownSetting = SettingName & Pick<NotCompared, "missing" | "isSameReference">;

/** Receives the old and the new value of a setting. */
type Visit = (setting: SettingName, before: RecordValue | undefined, after: RecordValue | undefined) => void;

/** Compares two configurations of a daemon. `hostName` matches servers that are listed under different names. */
export function compareServices(
  previous: ServiceRecord,
  service: ServiceRecord,
  target: DaemonTarget,
  hostName: HostName,
): ServiceComparison {
  const changes: Change[] = [];
  const unknown: UnknownSetting[] = [];
  const hasNewCas = Boolean(previous.ca && service.ca) && previous.ca !== service.ca;
  const normalize = (value: RecordValue | undefined): RecordValue | undefined =>
    value === undefined ? undefined : withHosts(value, hostName);
  visitSettings(previous, service, target, (setting, rawBefore, rawAfter) => {
    if (isIdentical(rawBefore, rawAfter)) return;
    // If import couldn't locate a state directory, the operator fills in its path. The directory hasn't moved.
    if (isFilledIn(rawBefore, rawAfter) && target.stateDirectories.includes(setting.name)) return;

    const before = normalize(rawBefore);
    const after = normalize(rawAfter);
    const outcome = compareValues(before, after);
    if (outcome === "same") return;
    // New CAs show that a keystore or truststore has changed, even if its contents can't be compared.
    const isRotatedStore = hasNewCas && storeFiles(target).has(setting.name);
    // Without the values, a different secret counts as a different value.
    const [from, to] = [previous, service].map(({ references = {} }) => getOwn(references, setting.name));
    const isSameReference = from === undefined || to === undefined ? undefined : from === to;
    if (outcome === "different" || isRotatedStore || isSameReference === false)
      changes.push({ kind: setting.kind, name: setting.name, before, after });
    else {
      const missing = [before, after].flatMap(listMissingSecrets);
      unknown.push({ ...setting, missing, ...(isSameReference && { isSameReference }) });
    }
  });
  return { changes, unknown };
}

/** Whether a value that was unknown when it was recorded is now a plain string. */
function isFilledIn(before: RecordValue | undefined, after: RecordValue | undefined): boolean {
  return before instanceof SecretDigest && before.isOfUnknown && typeof after === "string";
}

/** At least one of the values must be set. */
function compareValues(
  before: RecordValue | undefined,
  after: RecordValue | undefined,
): "same" | "different" | "unknown" {
  if (before === unreadValue) return "unknown";
  if (before === undefined || after === undefined) return "different";
  const isSame = isSameValue(before, after);
  if (isSame === undefined) return "unknown";
  return isSame ? "same" : "different";
}

/** Visits the settings in the order in which changes are printed. */
function visitSettings(previous: ServiceRecord, service: ServiceRecord, target: DaemonTarget, visit: Visit): void {
  /** Skips a setting that is unknown in either record. */
  const visitKnown: Visit = (setting, before, after) => {
    if (before !== undefined && after !== undefined) visit(setting, before, after);
  };
  visitKnown(singleSetting("release"), previous.release, service.release);
  visitKnown(singleSetting("packaging"), previous.packaging, service.packaging);
  visitKnown(singleSetting("init"), previous.init, service.init);
  visitKnown(singleSetting("service"), previous.name, service.name);
  visitKnown(singleSetting("switched-off"), describeDisabledServices(previous), describeDisabledServices(service));
  // Without its restart policy, a record comes from a process or a container, and the unit is unknown.
  const areUnitsKnown = previous.limits?.["restart"] !== undefined && service.limits?.["restart"] !== undefined;
  for (const name of Object.keys({ ...service.limits, ...previous.limits })) {
    const visitLimit = areUnitsKnown && isUnitSetting(name) ? visit : visitKnown;
    visitLimit({ kind: "limit", name }, previous.limits?.[name], service.limits?.[name]);
  }
  for (const name of launchNames) {
    const [before, after] = [previous.launch?.[name], service.launch?.[name]];
    // A missing launch setting is unknown or doesn't apply. An empty one isn't used, and is reported as unset.
    if (before !== undefined && after !== undefined)
      visit({ kind: "launch", name }, before || undefined, after || undefined);
  }
  visitOptions(previous, service, target, visit);
  for (const name of keysOfBoth(previous.environment, service.environment))
    visit({ kind: "variable", name }, getOwn(previous.environment, name), getOwn(service.environment, name));
  if (previous.jvm.length > 0 || service.jvm.length > 0)
    visit(singleSetting("jvm"), normalizeMemoryFlags(previous.jvm), normalizeMemoryFlags(service.jvm));
  visitKnown(singleSetting("id"), previous.id?.toString(), service.id?.toString());
  visitKnown(singleSetting("account"), previous.user, service.user);
}

/** The package's other services that must not run on the host. A change prints an empty list as "nothing". */
function describeDisabledServices({ switchedOff }: ServiceRecord): string | undefined {
  return switchedOff === "" ? "nothing" : switchedOff;
}

/** Uses the option names of the new version. An option that is set in only one record is compared with its default. */
function visitOptions(previous: ServiceRecord, service: ServiceRecord, target: DaemonTarget, visit: Visit): void {
  const version = service.release ?? target.defaultRelease;
  const currentName = (name: string): string => findCounterpart(target, version, name)?.name ?? name;
  const previousOptions =
    previous.release === version
      ? previous.options
      : Object.fromEntries(Object.entries(previous.options).map(([name, value]) => [currentName(name), value]));
  const findDefault = (record: ServiceRecord, name: string): RecordValue | undefined =>
    impliedValue(target, record.release ?? version, name) ?? defaultOf(target, version, name);
  for (const name of keysOfBoth(previousOptions, service.options)) {
    const before = getOwn(previousOptions, name);
    const after = getOwn(service.options, name);
    if (before !== after)
      visit({ kind: "option", name }, before ?? findDefault(previous, name), after ?? findDefault(service, name));
  }
}

function keysOfBoth(before: object, after: object): readonly string[] {
  return Object.keys(before).concat(Object.keys(after).filter((name) => !Object.hasOwn(before, name)));
}

/** Names come from user input, so inherited properties such as `constructor` must not match. */
function getOwn<Value>(values: Readonly<Record<string, Value>>, name: string): Value | undefined {
  return Object.hasOwn(values, name) ? values[name] : undefined;
}

/** The settings of a service that have missing secrets. */
export function listUnknownSettings(
  { options, environment, jvm }: ServiceRecord,
  target: DaemonTarget,
): readonly Pick<NotCompared, "name" | "missing">[] {
  const all: readonly (readonly [SettingName, RecordValue])[] = [
    ...Object.entries(options).map(([name, value]) => [{ kind: "option", name }, value] as const),
    ...Object.entries(environment).map(([name, value]) => [{ kind: "variable", name }, value] as const),
    [singleSetting("jvm"), jvm],
  ];
  return all
    .map(([setting, value]) => ({ name: printSettingName(setting, target), missing: listMissingSecrets(value) }))
    .filter(({ missing }) => missing.length > 0);
}
