// Finds the settings that stop mesosc from adding an option or a variable that a daemon runs without.
//
// `daemon` was read from a host. `member` is the same daemon in a draft of the cluster file, with the derived options.
import type { Option } from "../../../compiler/catalog/option.ts";
import { optionKey } from "../../../compiler/link/values/language-settings.ts";
import type { Member, Setting as MemberSetting } from "../../../compiler/model/cluster.ts";
import { hasUnsafeDefault, isRequired } from "../../../compiler/model/conditions.ts";
import { environmentOf, jmxBindingVariable, optionsVariable } from "../../../compiler/model/java/java-environment.ts";
import { layoutOf } from "../../../compiler/model/layout-of.ts";
import { optionOf } from "../../../compiler/model/member-settings.ts";
import { optionsWith } from "../../../compiler/model/option-relations.ts";
import { isWritten } from "../../../compiler/model/spans.ts";
import { replacementsOf } from "../../../compiler/targets/defaults.ts";
import { groupBy } from "../../../support/group-by.ts";
import { resolveOption } from "../../hosts/resolve-option.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import type { ImportedMember } from "../roles/imported-role.ts";
import { nodeNames, type Question } from "../report/question.ts";
import { settingsFor, type SettingEntry } from "./setting-values.ts";
import { unset, toWordOrString } from "../../../formatter/write-value.ts";
import { addressOptionsOf } from "../../../compiler/model/network/bindings.ts";
import { ipv4Of } from "../../../compiler/model/network/loopback.ts";

/**
 * For example, mesosc would turn on purging, so a zoo.cfg without that option gets `autopurge.purgeInterval = 0`, the default.
 * There are no such settings if the daemon's configuration file is missing, because it may set anything.
 */
export function* keptDefaults(daemon: ImportedDaemon, member: Member): Iterable<SettingEntry> {
  if (daemon.missing.length > 0) return;
  // A value is "unknown" if only the running process has it, as when a command computes it. The daemon then does have its main
  // port, the one for health checks. Treating that option as absent would write `clientPort = 0`, which closes the port.
  const unknown = new Set(daemon.importIssues.flatMap(({ names, cause }) => (cause === "unknown" ? names : [])));
  const isUnknownPort = ({ name }: Option): boolean => name === daemon.target.rollout.health?.port && unknown.has(name);
  for (const option of addedOptions(daemon, member)) if (!isUnknownPort(option)) yield* keptOption(option, member);
  for (const name of addedVariables(daemon, member)) yield [`environment ${name}`, unset];
}

export interface LinkedMember extends ImportedMember {
  /** The daemon as the cluster file describes it. */
  readonly member: Member;
}

interface AssumedOption extends LinkedMember {
  /** The value that mesosc derives. */
  readonly setting: MemberSetting;
}

/**
 * The required options that the daemons' files lack, such as `dataDir`, each with the value that mesosc derives instead.
 * Such a daemon either gets the option from somewhere else, or doesn't run, so the user is asked.
 */
export function requiredOptions(members: readonly LinkedMember[]): readonly AssumedOption[] {
  return members.flatMap((each) => assumedOptions(each).map((setting) => ({ ...each, setting })));
}

export function askAboutRequiredOptions(assumed: readonly AssumedOption[]): readonly Question[] {
  const groups = groupBy(assumed, ({ daemon, setting }) => `${daemon.target.name} ${setting.option.name}`);
  return [...groups.values()].map((group) => {
    const [{ daemon, setting }] = group;
    const { name } = setting.option;
    return {
      text: `Which ${name} does ${daemon.target.title} on ${nodeNames(group)} use? The option is required, but the files don't set it. Assumed ${setting.text}.`,
      help: `If that is wrong, set \`${name}\` in its role.`,
    };
  });
}

function assumedOptions({ daemon, member }: LinkedMember): readonly MemberSetting[] {
  // Other questions cover a missing file, and a directory inside a container.
  if (daemon.missing.length > 0) return [];
  const asked = new Set(daemon.importIssues.flatMap(({ names, question }) => (question === undefined ? [] : names)));
  return addedOptions(daemon, member)
    .filter((option) => option.default === undefined && isRequired(option, member) && !asked.has(option.name))
    .flatMap(({ name }) => member.settings.get(name) ?? [])
    .filter((setting) => !isWritten(setting));
}

/** The options that mesosc derives or requires, and that the daemon runs without. */
function addedOptions(daemon: ImportedDaemon, member: Member): readonly Option[] {
  const added: Option[] = [];
  const derived = [...Object.keys(daemon.target.derived), ...addressOptionsOf(daemon.target)].filter(
    (name) => member.settings.has(name) || member.invalidOptions.has(name),
  );
  const required = optionsWith(daemon.target, "unsafeDefault").filter((facts) => hasUnsafeDefault(facts, member));
  for (const name of new Set([...derived, ...required.map((facts) => facts.name)])) {
    const option = optionOf(member, name);
    const replacements = replacementsOf(daemon.target, name);
    if (option !== undefined && ![name, ...replacements].some((each) => isGiven(each, daemon, member)))
      added.push(option);
  }
  return added;
}

/** Also recognizes other spellings, such as `--no-systemd_enable_support`. */
function isGiven(name: string, { target, options }: ImportedDaemon, { version }: Member): boolean {
  if (options.has(name)) return true;
  for (const [key, given] of options) if (resolveOption(target, version, key, given)?.option.name === name) return true;
  return false;
}

/** Prefers the daemon's default value to `unset`. A required option keeps mesosc's value. */
function keptOption(option: Option, member: Member): readonly SettingEntry[] {
  const { name, facts } = option;
  // With this value, mesosc leaves the option out of the generated file: `clientPort = 0`.
  if (facts.omittedIf !== undefined) return [[name, toWordOrString(facts.omittedIf)]];
  if (option.default === undefined) return isRequired(option, member) ? [] : [[name, unset]];
  const text = String(option.default);
  return text === member.settings.get(name)?.text ? [] : settingsFor(option, optionKey(member.role.target, name), text);
}

/** The variables that the generated service would set, and that the daemon runs without, such as Marathon's LIBPROCESS_IP. */
function* addedVariables({ environment, absentVariables }: ImportedDaemon, member: Member): Iterable<string> {
  const { environment: generated = {}, logVariable, disablesJmx } = layoutOf(member)?.service ?? {};
  // A setting such as `JMXPORT = 9010` already removes `JMXDISABLE`.
  const asksForJmx = disablesJmx?.unless.some((name) => environment.get(name) !== generated[name]) === true;
  for (const [name, value] of Object.entries(generated)) {
    if (asksForJmx && name === disablesJmx.variable) continue;
    if ([logVariable].flat().includes(name)) {
      // `environment` omits a variable that has the generated service's value, so it doesn't show whether this path was set.
      if (absentVariables.includes(name)) yield name;
      continue;
    }
    // "{ipv4}" is only set if the node has an IPv4 address. Any other placeholder, such as "{libmesos}",
    // is part of a path at which the generated service finds its own files, so that variable has to stay.
    const changesBehavior = value === "{ipv4}" ? ipv4Of(member.node) !== undefined : !value.includes("{");
    if (changesBehavior && !environment.has(name)) yield name;
  }
  // The variables in which mesosc passes options to Java.
  for (const { name } of environmentOf(member))
    if ([optionsVariable, jmxBindingVariable].includes(name) && !environment.has(name)) yield name;
}
