// Finds the transition rules that apply to a change, for which a plain rolling restart isn't enough.
//
// The rules are data in a daemon's target. An option lists its rules in `detours`, and a rule lists its phases, which are
// restarts with interim settings, in `rounds`. For example, `enforce.auth.enabled` has this rule, which applies if its value
// changes as described:
//
//     title: requiring client authentication
//     from: "false"
//     to: "true"
//     rounds: [{ settings: { enforce.auth.enabled: "false" }, until: clients, … }]
//
// `TransitionRule` in src/compiler/catalog/option.ts documents all conditions.
import { listMissingSecrets, peerReferences, refersToAll } from "../../../compiler/record/references.ts";
import { familyOf, type TransitionRule, type OptionFacts, type PhaseFacts } from "../../../compiler/catalog/option.ts";
import { compareVersions, inVersionRange, type Version } from "../../../compiler/catalog/version.ts";
import { featureOf, type Member } from "../../../compiler/model/cluster.ts";
import { effectiveText as effectiveSetting } from "../../../compiler/model/member-settings.ts";
import { serverKey } from "../../../compiler/record/server-line.ts";
import { memoize, memoizeByText } from "../../../support/memoize.ts";
import { isSameValue } from "../../../readers/records/compare-values.ts";
import type { Change } from "../../../readers/records/compare-settings.ts";
import type { RecordValue, ServiceRecord } from "../../../compiler/record/record.ts";
import { isServerList, printRecordValue } from "../../../compiler/record/value.ts";
import { printSettingName } from "../../../readers/records/setting-name.ts";
import type { DaemonTarget } from "../../../compiler/targets/target.ts";
import { acceptsPreviousCredential } from "./previous-credential.ts";
import { groupOf } from "../groups.ts";
import { versionOf, type PlannedChange } from "../changes/planned-change.ts";
import { dataVersion } from "../../../compiler/catalog/newer-version.ts";
import { PemFile } from "../certificates/pem-file.ts";
import { storesOf } from "../../../compiler/record/tls-stores.ts";

/** The rules for the change of one service. */
export function transitionRulesFor(
  change: PlannedChange,
  allChanges: readonly PlannedChange[],
): readonly TransitionRule[] {
  if (change.kind === "added" || change.kind === "removed") return [];
  const versions = versionsOf(change);
  const changed = new Set(change.changes.flatMap((each) => namesOf(each, change.target)));
  const needed: TransitionRule[] = [];
  for (const { rule, option, triggerSetting } of rulesOf(change.target)) {
    // A `refused` service can't restart with the change, and is replaced by a new one. It needs no rules other than the drain.
    if (!changed.has(triggerSetting) || (change.kind === "refused" && rule.drains !== true)) continue;
    if (!coversVersions(rule, versions)) continue;
    if (!isTriggered(rule, option, changesOf(change, triggerSetting)) || !meetsConditions(rule, change, allChanges))
      continue;
    needed.push(withVersions(rule, `${versions.before} ${versions.after}`));
  }
  return needed;
}

/** Whether the option, the version or the packaging changes as the rule describes. */
function isTriggered(rule: TransitionRule, option: OptionFacts, changes: readonly Change[]): boolean {
  if (rule.changes === "release") return changes.length > 0;
  if (rule.changes === "packaging") return changes.some(({ before }) => before === rule.from);
  const settingChanges = changes.filter(({ kind }) => kind === "option" || kind === "variable");
  return settingChanges.some((each) => (rule.login === true ? losesCredentials(each) : hasValues(rule, each, option)));
}

/**
 * Checks the rule's conditions on other options and other services. `if` names an option that must have been true, `unless` one
 * that must not change, and `with` one that must change too, possibly in another daemon.
 */
function meetsConditions(rule: TransitionRule, change: PlannedChange, allChanges: readonly PlannedChange[]): boolean {
  const changesHere = (name: string): boolean => changesOf(change, name).length > 0;
  if (rule.if !== undefined && !wasTrue(change, rule.if)) return false;
  if (rule.unless !== undefined && changesHere(rule.unless)) return false;
  if (rule.with !== undefined && !changesHere(rule.with) && !changedAnywhere(allChanges).has(rule.with)) return false;
  // "manual" rules are for the user's own certificates, whereas a service with `tls = true` has a `ca`. An "issued" rule is for
  // certificates from `mesosc certs`. Its phase keeps the deployed ones, so it only applies if mesosc can write them again. That
  // requires finding them in the certificate directory, which makes their values a `PemFile`.
  if (rule.certificates === "manual" && change.service.ca !== undefined) return false;
  if (rule.certificates === "issued" && !change.changes.some(({ before }) => before instanceof PemFile)) return false;
  if (rule.peerCredentials === true && canAuthenticate(change, allChanges)) return false;
  if (rule.formerCredential === true && staysAccepted(change, allChanges)) return false;
  if (!waitsForOthers(rule)) return true;
  return allChanges.some(({ service }) => service.name !== change.service.name);
}

/** Whether the restarted masters accept the service until its own restart. */
function staysAccepted(change: PlannedChange, allChanges: readonly PlannedChange[]): boolean {
  const masters = allChanges.find(({ kind, target }) => target.role === "masters" && kind !== "removed");
  return masters !== undefined && acceptsPreviousCredential(masters, change);
}

/** Whether the restarted server and the servers with the old files accept each other. If secrets are missing or masked, their names decide. */
function canAuthenticate(change: PlannedChange, allChanges: readonly PlannedChange[]): boolean {
  const accepts = (server: ServiceRecord | undefined, learner: ServiceRecord | undefined): boolean => {
    const presented = learner?.peerCredentials?.presents;
    const accepted = server?.peerCredentials?.accepts ?? [];
    if (presented === undefined) return false;
    const results = accepted.map((each) => isSameValue(each, presented));
    if (results.includes(true)) return true;
    // A digest without its key proves nothing, and a rollout must not rely on names.
    if (!results.includes(undefined) || listMissingSecrets([presented, ...accepted]).length === 0) return false;
    const offered = server?.references?.[peerReferences.accepts];
    return refersToAll(offered, learner?.references?.[peerReferences.presents]) === true;
  };
  const { service } = change;
  if (hasSameCredentials(change)) return true;
  const peers = allChanges.filter((each) => each.previous !== undefined && groupOf(each.service) === groupOf(service));
  return peers.every(
    ({ node, previous }) => node === change.node || (accepts(previous, service) && accepts(service, previous)),
  );
}

function hasSameCredentials({ previous, service }: PlannedChange): boolean {
  const [before, after] = [previous?.peerCredentials, service.peerCredentials];
  if (before === undefined || after === undefined) return false;
  return isSameValue([before.presents, ...before.accepts], [after.presents, ...after.accepts]) === true;
}

/** Whether the rule only matters if other services change as well. */
export function waitsForOthers({ rounds: phases }: TransitionRule): boolean {
  return phases?.at(-1)?.until === "others";
}

interface Versions {
  readonly before: Version;
  readonly after: Version;
}

/**
 * If the deployed version is unknown, it is assumed to be unchanged. A version that is newer than mesosc's data counts as the
 * known one before it, such as 3.8.8 for 3.8.9.
 */
function versionsOf(change: PlannedChange): Versions {
  const after = versionOf(change);
  return {
    before: dataVersion(change.target, change.previous?.release ?? after),
    after: dataVersion(change.target, after),
  };
}

/** The rule's range is for the new version, and `rule.before` for the old one. A downgrade must cross a version in `below`. */
function coversVersions(rule: TransitionRule, { before, after }: Versions): boolean {
  if (!inVersionRange(rule, after) || !inVersionRange(rule.before ?? {}, before)) return false;
  const goesBelow = (version: Version): boolean =>
    compareVersions(before, version) >= 0 && compareVersions(after, version) < 0;
  return rule.below?.some(goesBelow) ?? true;
}

/** The changes of an option, of all options of a family such as `server.N`, or of a variable. */
function changesOf({ changes, target }: PlannedChange, name: string): readonly Change[] {
  return changes.filter((each) => namesOf(each, target).includes(name));
}

function namesOf(change: Change, target: DaemonTarget): readonly string[] {
  return [change.name, familyOf(change.name), printSettingName(change, target)];
}

/**
 * `part` is a regular expression for the only part of the value that counts. `replaces` requires a value both before and after.
 */
function hasValues({ from, to, replaces, part }: TransitionRule, change: Change, option: OptionFacts): boolean {
  const relevantText = (value: RecordValue | undefined): string | undefined => {
    const text = effectiveText(value, option);
    return part === undefined ? text : new RegExp(part).exec(text)?.[0];
  };
  const unset = relevantText(undefined);
  const before = relevantText(change.before);
  const after = relevantText(change.after);
  if (before === unset && after === unset) return false;
  if (part !== undefined && before === after) return false;
  if (replaces === true && (before === unset || after === unset)) return false;
  return (from === undefined || from === before) && (to === undefined || to === after);
}

/** Whether the credentials in a ZooKeeper URL are changed or removed. */
function losesCredentials({ before, after }: Change): boolean {
  if (!isServerList(before) || before.login === undefined) return false;
  if (!isServerList(after) || after.login === undefined) return true;
  return isSameValue(before.login, after.login) === false;
}

function wasTrue({ previous, target }: PlannedChange, name: string): boolean {
  const option = target.options.get(name);
  return option !== undefined && effectiveText(previous?.options[name], option) === "true";
}

/** The settings that change on any service, each with its daemon's name, as `rule.with` has them: `mesos-master.credentials`. */
const changedAnywhere = memoize(
  (allChanges: readonly PlannedChange[]): ReadonlySet<string> =>
    new Set(allChanges.flatMap(({ target, changes }) => changes.map(({ name }) => `${target.name}.${name}`))),
);

/** An option or variable that is set to its default is equivalent to an unset one. */
function effectiveText(value: RecordValue | undefined, { type, default: defaults = [] }: OptionFacts): string {
  const text = value === undefined ? String(defaults.at(-1)?.value ?? "") : printRecordValue(value);
  return type === "boolean" ? (digits[text] ?? text) : text;
}

/** Mesos also reads these as booleans. */
const digits: Readonly<Record<string, string>> = { "0": "false", "1": "true" };

/** Fills the versions into the rule's messages. Memoized, so that all nodes share one rule object. */
const withVersions = memoizeByText((rule: TransitionRule, versions): TransitionRule => {
  const [before = "", after = ""] = versions.split(" ");
  const fill = (text: string): string => text.replaceAll("{before}", before).replaceAll("{after}", after);
  const { problem, first } = rule;
  if (problem === undefined || first === undefined) return rule;
  return { ...rule, problem: fill(problem), first: fill(first) };
});

/**
 * The settings whose change can trigger a transition rule. Without a state file, a rollout has only steps that were planned in
 * advance, so it refuses to change any of these.
 */
export function triggerSettings(target: DaemonTarget, members: readonly Member[]): readonly string[] {
  // The JAAS file also changes with the users of clients, which matters only if the servers authenticate to each other.
  const matters = ({ rule }: DeclaredRule): boolean =>
    rule.peerCredentials !== true || members.some((member) => effectiveSetting(member, rule.if ?? "") === "true");
  // An "issued" rule depends on the deployed certificates, and not only on its option, so that option is no trigger.
  const names = rulesOf(target)
    .filter((each) => matters(each) && each.rule.certificates !== "issued")
    .map(({ triggerSetting }) => triggerSetting);
  // With `tls = true`, replacing the CA takes several phases too. That shows as a change of `ca` and of the truststores.
  if (members.some((member) => featureOf(member, "tls")))
    names.push("ca", ...storesOf(target).map(({ truststore }) => truststore));
  // A family such as `server.N` changes whenever a server joins or leaves. `ownTriggerSettings` has the line that matters.
  return [...new Set(names)].filter((name) => !name.endsWith(".N"));
}

/**
 * A server's ID and its own `server.N` line, which has its ports and its observer flag. They trigger a rule only on that server.
 * On the others, the line also changes when the server joins, and the steps that were planned in advance cover that.
 */
export function ownTriggerSettings({ id }: Member): readonly string[] {
  return id === undefined ? [] : ["id", serverKey(id)];
}

/** The last phase of each of the daemon's rules that has any. */
export function lastPhasesOf(target: DaemonTarget): readonly PhaseFacts[] {
  return rulesOf(target).flatMap(({ rule }) => rule.rounds?.at(-1) ?? []);
}

/** A rule, the option or variable that declares it, and the setting whose change triggers it. */
interface DeclaredRule {
  readonly rule: TransitionRule;
  readonly option: OptionFacts;
  readonly triggerSetting: string;
}

const rulesOf = memoize(({ options, variables }: DaemonTarget): readonly DeclaredRule[] => {
  const optionFacts = [options, ...variables.map(({ known }) => known)].flatMap((list) => [...list.values()]);
  return optionFacts.flatMap((option) =>
    (option.detours ?? []).map((rule) => ({ rule, option, triggerSetting: rule.changes ?? option.name })),
  );
});
