// Builds the record of a running service from its probe. An unreported setting is assumed to be in sync, and is listed as unknown.
import type { Option } from "../../../compiler/catalog/option.ts";
import type { Version } from "../../../compiler/catalog/version.ts";
import { hasServerId } from "../../../compiler/record/server-line.ts";
import { isObject } from "../../../support/json.ts";
import type { RecordValue } from "../../../compiler/record/record.ts";
import { findOption } from "../../../compiler/link/roles/option-lookup.ts";
import { defaultOf } from "../../../compiler/record/value.ts";
import type { ProbeResult, ReportedOptions } from "../probe/probe-result.ts";
import type { LiveService } from "../probe/service.ts";
import type { ServiceStatus } from "../status.ts";
import { lacksSuffixOf } from "../../../readers/records/version-suffix.ts";
import { readReportedValue } from "./reported-value.ts";
import type { QueryFacts } from "../../../compiler/targets/target.ts";

type RunningService = Pick<ServiceStatus, "record" | "notKnown">;

/** The value is undefined for an option that is known not to be set. */
type KnownOption = readonly [name: string, value: RecordValue | undefined];

export function buildRunningRecord(service: LiveService, probe: ProbeResult): RunningService {
  const { desired } = service;
  const version = readRunningVersion(probe, desired.release);
  const known = new Map(probe.options.flatMap((reported) => readOptions(reported, service, version)));

  const options = new Map(Object.entries(desired.options));
  for (const [name, value] of known) {
    if (value === undefined) options.delete(name);
    else options.set(name, value);
  }
  const notKnown = Object.keys(desired.options).filter((name) => !known.has(name));
  if (version === undefined) notKnown.unshift("release");
  if (Object.keys(desired.environment).length > 0) notKnown.push("environment");
  if (desired.jvm.length > 0) notKnown.push("jvm");
  return {
    record: { ...desired, release: version ?? desired.release, options: Object.fromEntries(options) },
    notKnown,
  };
}

/** `1.11.0` in `1.11.0-b5ea6dd, built on …`. */
const versionNumber = /\d+(?:\.\d+)+/;

/** Undefined if the service reports no version, or one that is too imprecise to compare with the desired one. */
function readRunningVersion({ facts }: ProbeResult, desired: Version | undefined): Version | undefined {
  if (typeof facts.release !== "string") return undefined;
  const version = versionNumber.exec(facts.release)?.[0];
  return lacksSuffixOf(version, desired) ? undefined : version;
}

/** Reads the options in one response. */
function readOptions(
  { values, query }: ReportedOptions,
  service: LiveService,
  runningVersion: Version | undefined,
): readonly KnownOption[] {
  const { desired, member } = service;
  const known: KnownOption[] = [];
  const mentioned = new Set<string>();
  for (const [field, value] of Object.entries(values)) {
    const option = findReportedOption(field, query, service, runningVersion);
    if (option === undefined) continue;
    const desiredValue = desired.options[option.name];
    const isUnset = value === null || (Array.isArray(value) && value.length === 0);
    if (isUnset) {
      // An empty list in the cluster file has the same effect.
      known.push([option.name, desiredValue === "" ? "" : undefined]);
      continue;
    }
    const text = toOptionText(value, option, query.adds);
    if (text === undefined) continue;
    mentioned.add(option.name);
    const expected = desiredValue ?? defaultOf(member.role.target, member.version, option.name);
    const reading = readReportedValue(option, text, expected);
    if (reading === "in sync") known.push([option.name, desiredValue]);
    else if (reading !== "unknown") known.push([option.name, reading.value]);
  }
  for (const name of listUnsetOptions(Object.keys(desired.options), mentioned, query)) known.push([name, undefined]);
  return known;
}

/** The option that a field of the response stands for. Undefined if the field isn't compared. */
function findReportedOption(
  field: string,
  { except = [], renames = {} }: QueryFacts,
  { desired, member }: LiveService,
  runningVersion: Version | undefined,
): Option | undefined {
  if (except.includes(field)) return undefined;
  const { target } = member.role;
  // Before an upgrade, the service may have options that the desired version lacks.
  const find = (name: string): Option | undefined =>
    findOption(target, member.version, name) ?? findOption(target, runningVersion ?? member.version, name);
  const isRenamed = Object.hasOwn(renames, field) && !Object.hasOwn(desired.options, field);
  const renamed = isRenamed ? renames[field] : undefined;
  const option = find(renamed ?? field) ?? find(field);
  const isDerived = option?.facts.managed?.follows !== undefined;
  return isDerived ? undefined : option;
}

/** The options among `names` that the response omits, although it would mention them if they were set. */
function listUnsetOptions(
  names: readonly string[],
  mentioned: ReadonlySet<string>,
  { tellsAll = false, except = [] }: QueryFacts,
): readonly string[] {
  const omitted = names.filter((name) => !mentioned.has(name) && !except.includes(name));
  if (tellsAll) return omitted;
  // An ensemble reports its list of servers as a whole.
  const listsServers = [...mentioned].some(hasServerId);
  return listsServers ? omitted.filter(hasServerId) : [];
}

/** Converts a field to the string that would set the option, without the `suffix` that the service appends to some values. */
function toOptionText(value: unknown, option: Option, suffix = ""): string | undefined {
  if (value === undefined || value === "") return undefined;
  // Such an object is an internal form of the value, such as a Scala duration.
  if (isObject(value) && option.type !== "json") return undefined;
  if (Array.isArray(value)) return value.join(",");
  const text = typeof value === "string" ? value : JSON.stringify(value);
  // Enumerations are reported by the names of their constants: `Off` for `off`.
  const choices = option.values ?? [];
  const choice = choices.includes(text) ? text : choices.find((each) => each.toLowerCase() === text.toLowerCase());
  if (choice !== undefined) return choice;
  return suffix !== "" && text.endsWith(suffix) ? text.slice(0, -suffix.length) : text;
}
