// Finds the manual actions that a change requires outside the cluster file, such as reconfiguring ZooKeeper's clients.
//
// The target data has the texts, in `rollout.outside`. For example, this entry applies if one of the two options changes:
//
//     { after: ["clientPort", "secureClientPort"], text: "update the port in clients outside the cluster file: …" }
//
// `after` and `unless` list events, which `eventsOf` derives from a change. With `lowered`, the value has to decrease.
import { familyOf, type OptionFacts } from "../../compiler/catalog/option.ts";
import { entryForVersion, inVersionRange, type Version } from "../../compiler/catalog/version.ts";
import { membersOf, settingOf, type CheckedCluster, type Member } from "../../compiler/model/cluster.ts";
import { applies } from "../../compiler/model/conditions.ts";
import { jaasOption } from "../../compiler/model/java/jaas.ts";
import { accessParts } from "../../compiler/record/access-parts.ts";
import { isIneffective } from "../../compiler/model/option-relations.ts";
import { isSameValue } from "../../readers/records/compare-values.ts";
import type { Change } from "../../readers/records/compare-settings.ts";
import type { ServiceRecord } from "../../compiler/record/record.ts";
import { printSettingName } from "../../readers/records/setting-name.ts";
import { defaultOf, isAddress, printRecordValue } from "../../compiler/record/value.ts";
import type { ExternalChangeFacts } from "../../compiler/targets/facts/rollout-facts.ts";
import type { DaemonTarget } from "../../compiler/targets/target.ts";
import { firstOfEach } from "../../support/group-by.ts";
import { groupOf, groupOfMember } from "./groups.ts";
import {
  changesVersion,
  memberOf,
  needsInstallation,
  versionOf,
  productOf,
  type PlannedChange,
} from "./changes/planned-change.ts";
import { wasObserver } from "./changes/observers.ts";
import { requiredJava, requiredDependencies } from "./changes/required-software.ts";
import { describePause, type Step, type TimedAction } from "./steps/step.ts";
import { replacesStore } from "./certificates/store-changes.ts";

/** `cluster` is the cluster after the change. */
export function manualActions(
  changes: readonly PlannedChange[],
  cluster: CheckedCluster,
  steps: readonly Step[],
): readonly TimedAction[] {
  const members = membersOf(cluster.roles);
  const groups = new Set(members.map(groupOfMember));
  const actions: TimedAction[] = [
    ...requiredJava(changes, (change) => memberOf(change, cluster)),
    ...requiredDependencies(changes, (change) => memberOf(change, cluster), members),
  ];
  for (const change of changes) {
    const member = memberOf(change, cluster);
    for (const facts of ofDaemon(change, member, eventsOf(change, member, groups)))
      actions.push(withTiming(facts, change.service, steps));
    const texts = [
      // If `tls = true` replaces a keystore or a truststore, certificates/rotation.ts has the actions instead.
      ...change.changes.flatMap((each) => (replacesStore(change, each) ? [] : ofOption(each, change.target, member))),
      // The state that the change makes unusable, which the checks have found.
      ...(change.invalidated ?? []).map(({ action }) => action),
      ...changedDefaults(change),
      ...missingProduct(change),
    ];
    for (const text of texts) actions.push({ service: change.service.name, text });
  }
  return firstOfEach(actions, ({ service, text }) => `${service} ${text}`);
}

function withTiming(
  { text, atPause }: ExternalChangeFacts,
  record: ServiceRecord,
  steps: readonly Step[],
): TimedAction {
  const service = record.name;
  if (atPause !== true) return { service, text };
  const group = groupOf(record);
  const pause = describePause(group, steps);
  if (pause !== undefined) return { service, text: `${pause}, ${text}` };
  const first = steps.findIndex((step) => step.group === group);
  return { service, text, ...(first >= 0 && { before: first + 1 }) };
}

/**
 * The events of a change: the names of the changed settings, "promoted" for an observer that becomes a voter, "removed" for a
 * service that leaves its node, and also "ended" if no node keeps it. `groups` identifies the services after the change, by
 * role and name.
 */
function eventsOf(change: PlannedChange, member: Member | undefined, groups: ReadonlySet<string>): readonly string[] {
  if (change.kind !== "removed") {
    const relevant = change.changes.filter(({ name }) => name !== jaasOption || !keepsClientCredentials(change));
    const promoted = member?.observer === false && wasObserver(change) ? ["promoted"] : [];
    const ended = replacesEndedRole(change, groups) ? ["ended"] : [];
    return [...relevant.flatMap((each) => namesOf(each, change.target)), ...promoted, ...ended];
  }
  return groups.has(groupOf(change.service)) ? ["removed"] : ["removed", "ended"];
}

/** Whether the service passes from a framework that is removed to one that has its own state, as a second Marathon does. */
function replacesEndedRole(change: PlannedChange, groups: ReadonlySet<string>): boolean {
  const { kind, previous, target, movedUrls = [] } = change;
  const keepsOwnState = kind === "changed" && movedUrls.some((option) => target.statePaths.includes(option));
  return keepsOwnState && previous?.role !== undefined && !groups.has(groupOf(previous));
}

/** Whether the new JAAS file is known to accept every client that the old one accepted. */
function keepsClientCredentials({ previous, service, target }: PlannedChange): boolean {
  // A first JAAS file with credentials for the other servers counts as added for those, and not as a change for the clients.
  if (previous?.options[jaasOption] === undefined) return service.peerCredentials !== undefined;
  const [before, after] = [previous, service].map((each) => accessParts(each, target, "credentials"));
  if (before === undefined || after === undefined) return false;
  return Object.entries(before).every(
    ([user, old]) => Object.hasOwn(after, user) && isSameValue(old, after[user] ?? "") === true,
  );
}

/** The actions from `rollout.outside` of the daemon's target. */
function* ofDaemon(
  change: PlannedChange,
  member: Member | undefined,
  events: readonly string[],
): Iterable<ExternalChangeFacts> {
  const happens = (event: string): boolean => events.includes(event);
  for (const facts of change.target.rollout.outside ?? []) {
    const { after, lowered, unless = [], since, until, when } = facts;
    if (!after.some(lowered === true ? (name) => isLowered(name, change) : happens) || unless.some(happens)) continue;
    if (since !== undefined && !reaches(since, change)) continue;
    if (until !== undefined && !inVersionRange({ until }, change.service.release ?? until)) continue;
    if (when === undefined || (member !== undefined && applies({ when }, member))) yield facts;
  }
}

function isLowered(name: string, { kind, previous, service, target }: PlannedChange): boolean {
  if (previous === undefined || kind === "removed") return false;
  const prefix = `-D${target.options.get(name)?.systemProperty ?? name}=`;
  const numberIn = ({ options, environment, jvm, release }: ServiceRecord): number => {
    const words = [...Object.values(environment), ...jvm].flatMap((text) =>
      typeof text === "string" ? text.split(/\s+/) : [],
    );
    const property = words.findLast((word) => word.startsWith(prefix))?.slice(prefix.length);
    const value = options[name] ?? property ?? defaultOf(target, release ?? service.release ?? "", name);
    return value === undefined ? Number.NaN : Number(printRecordValue(value));
  };
  return numberIn(service) < numberIn(previous);
}

/** The actions from `outside` of an option or a variable. */
function ofOption(change: Change, target: DaemonTarget, member: Member | undefined): readonly string[] {
  const { outside = [] } = factsOf(change, target) ?? {};
  // Without a member, the conditions can't be evaluated, so no action is ruled out.
  if (member === undefined) return outside.map(({ text }) => text);
  const setting = change.kind === "option" ? settingOf(member, change.name) : undefined;
  if (setting !== undefined && isIneffective(setting, member)) return [];
  return outside.filter((fact) => applies(fact, member, setting)).map(({ text }) => text);
}

/** The definition of an option, of its family, or of a variable. */
function factsOf({ kind, name }: Change, { options, variables, program }: DaemonTarget): OptionFacts | undefined {
  if (kind === "option") return options.get(name) ?? options.get(familyOf(name));
  if (kind !== "variable") return undefined;
  return variables.find((list) => list.program === program && list.known.has(name))?.known.get(name);
}

/** Options that the cluster file doesn't set, and whose default changes with the new version. */
function changedDefaults(change: PlannedChange): readonly string[] {
  const { previous, service, target } = change;
  if (previous?.release === undefined || service.release === undefined || !changesVersion(change)) return [];
  const changed: string[] = [];
  for (const { name, default: defaults = [] } of target.options.values()) {
    if (defaults.length < 2 || name in service.options || name in previous.options) continue;
    // Some defaults only matter together with other options.
    const users = entryForVersion(defaults, service.release)?.with;
    if (users !== undefined && !users.some((user) => user in service.options)) continue;
    const before = defaultOf(target, previous.release, name);
    const after = defaultOf(target, service.release, name);
    if (before === undefined || after === undefined || isSameValue(before, after) === true) continue;
    changed.push(`\`${name}\` ${printRecordValue(before)} → ${printRecordValue(after)}`);
  }
  return changed.length === 0 ? [] : [`changed defaults: ${changed.join(", ")}`];
}

/** The new version must be installed as part of another product, but no known version of that product includes it. */
function missingProduct(change: PlannedChange): readonly string[] {
  if (!needsInstallation(change)) return [];
  const product = productOf(change);
  if (product === undefined || product.version !== undefined) return [];
  const unknown = `no known version of ${product.name} includes ${versionOf(change)}`;
  return [`check that you can install this, or choose a different version or \`packaging\`: ${unknown}`];
}

/** Whether the change is an upgrade to this version or past it. */
function reaches(since: Version, { previous, service }: PlannedChange): boolean {
  if (previous?.release === undefined || service.release === undefined) return false;
  return !inVersionRange({ since }, previous.release) && inVersionRange({ since }, service.release);
}

/**
 * The events for one changed setting. `after` can have its plain name, or a qualified one such as `environment TZ`.
 * A server line is the event `server.*`, unless its host stays, because clients don't use the ports in `server.1=m1:2888:3888`.
 */
function namesOf(change: Change, target: DaemonTarget): readonly string[] {
  const { name, before, after } = change;
  if (!isAddress(before ?? after)) return [name, printSettingName(change, target)];
  return isAddress(before) && isAddress(after) && before.host === after.host ? [] : ["server.*"];
}
