// Finds the settings that a cluster file needs for a service, omitting defaults and derived values.
//
// ../complete-source.ts links a draft of the cluster file, and this folder compares each imported `daemon` with its `member`
// in that draft, which has the values that mesosc would choose. Each difference becomes a setting of the next draft. Suppose
// that the zoo.cfg of z1 and z2 has `maxClientCnxns=200`, that of z3 has 500, and all have `tickTime=2000`:
//
//     implied-options.ts   adds options that describe how the daemon runs   nothing here
//     option-settings.ts   converts the options that differ from the draft  `maxClientCnxns`, but not `tickTime`
//     kept-defaults.ts     undoes the options that mesosc would add         `autopurge.purgeInterval = 0`
//     this file            adds variables, JVM options and limits           nothing here
//     place-settings.ts    writes shared values once                        200 in the role, and `on z3 { maxClientCnxns = 500 }`
//
// A space in a setting's name selects a section: "jvm heap" is written as `jvm { heap = … }`.
import { entryForVersion, type Version } from "../../../compiler/catalog/version.ts";
import { readText } from "../../../compiler/catalog/types.ts";
import { languageSetting, sectionOptions, sectionsOf } from "../../../compiler/link/values/language-settings.ts";
import type { Member } from "../../../compiler/model/cluster.ts";
import {
  optionsMissingFrom,
  optionsVariable,
  requiredJvmOptions,
} from "../../../compiler/model/java/java-environment.ts";
import { defaultLaunch, launchNames, launchSections } from "../../../compiler/model/launch.ts";
import { limitsIn } from "../../../compiler/record/record-of.ts";
import { listServers, parsePort } from "../../../compiler/record/server-line.ts";
import { customVariables, isSecretJvmOption } from "../../hosts/daemon-record.ts";
import { readLimits } from "../../hosts/init/service-limits.ts";
import type { ImportedDaemon } from "../nodes/imported-node.ts";
import { keptDefaults } from "./kept-defaults.ts";
import { convertOptions, type OptionContext } from "./option-settings.ts";
import type { ExtractedFiles } from "./extracted-files.ts";
import { formatServiceSetting, listOf, sizeText, type SettingEntry } from "./setting-values.ts";
import { inferredJavaRuntime } from "../../../compiler/model/java/java-runtime.ts";
import { toWordOrString } from "../../../formatter/write-value.ts";
import { defaultVariable } from "../../../compiler/model/default-variables.ts";

export interface SettingsContext extends OptionContext {
  /** The cluster-wide version of each daemon. */
  readonly versions: ReadonlyMap<string, Version>;
  /** By program, the Java version to declare for hosts that don't show theirs. */
  readonly java?: ReadonlyMap<string, number> | undefined;
}

/** Finds how a service is deployed and what it depends on. `member` comes from a draft without any settings. */
export function* findDeployment(
  daemon: ImportedDaemon,
  member: Member,
  context: SettingsContext,
): Iterable<SettingEntry> {
  // Until the packaging is set, the member has the version of the operating system's package.
  const clusterVersion = context.versions.get(daemon.target.program) ?? member.version;
  const { layout, prefix, init, user, version = clusterVersion, container } = daemon;
  const packaging = container === undefined ? daemon.packaging : container.packaging;
  if (version !== clusterVersion) yield ["version", toWordOrString(version)];
  if (packaging !== undefined && packaging !== member.packaging) yield ["packaging", toWordOrString(packaging)];
  // A package's SysV script needs no setting on a platform that has only systemd, which runs that script too.
  const platformHasInit = init !== undefined && Object.hasOwn(member.node.platform.inits, init);
  if (platformHasInit && init !== member.init.name) yield ["init", toWordOrString(init)];
  const defaultPrefix = entryForVersion(layout.prefix ?? [], version)?.path.replaceAll("{release}", version);
  if (prefix !== undefined && prefix !== defaultPrefix) yield ["prefix", toWordOrString(prefix)];
  // A default user that no package creates doesn't apply to every service (`user-required`).
  const defaultUser = layout.service.createsUser === true ? undefined : (layout.service.user ?? "root");
  if (user !== undefined && user !== defaultUser) yield ["user", toWordOrString(user)];
  const home = javaHomeOf(daemon);
  if (home !== undefined) yield ["jvm home", toWordOrString(home)];
  yield* launchSettings(daemon);
  // The options `master` and `zk` are also built-in settings of the language. They are needed this early because mesosc derives
  // other values from them: the location of the masters determines where a framework stores its state. The argument only filters
  // the daemon's options, so the loop drops the other kinds of settings.
  const isLanguageSetting = (name: string): boolean => languageSetting(name, member.role.kind) !== undefined;
  for (const setting of settingsToWrite(daemon, member, context, isLanguageSetting))
    if (isLanguageSetting(setting[0])) yield setting;
}

function* launchSettings({ launch = {}, layout }: ImportedDaemon): Iterable<SettingEntry> {
  const defaults = defaultLaunch(layout);
  for (const name of launchNames) {
    const text = launch[name];
    if (!text || text === defaults[name]) continue;
    const items = text.split(":").map((entry) => toWordOrString(entry));
    yield [`${launchSections[name]} ${name}`, name === "classpath" ? { kind: "list", items } : toWordOrString(text)];
  }
}

/** `member` comes from a draft that already has the deployment settings. */
export function* settingsToWrite(
  daemon: ImportedDaemon,
  member: Member,
  context: SettingsContext,
  isWanted: (option: string) => boolean = () => true,
): Iterable<SettingEntry> {
  yield* convertOptions(daemon, member, context, isWanted);
  yield* serverLineSettings(daemon, member);
  yield* keptDefaults(daemon, member);
  yield* variableSettings(daemon, member, context.files);
  yield* jvmSettings(daemon, member, context.files);
  yield* javaVersionSettings(daemon, member, context);
  yield* limitSettings(daemon, member);
  const { settings = [], secretCommand } = daemon.backup ?? {};
  yield* settings;
  if (secretCommand !== undefined)
    yield ["backup after", context.files.addSecret(`${member.role.name}-backup-after`, secretCommand)];
}

/** The settings for the server's own line of zoo.cfg: `server.1=zk1:2888:3888;2181`. */
function* serverLineSettings({ options, id }: ImportedDaemon, member: Member): Iterable<SettingEntry> {
  const server =
    member.role.kind === "ensemble" ? member.role.servers.find((each) => each.member === member) : undefined;
  const line = listServers(options).findLast((each) => each.id === id);
  if (server === undefined || line === undefined) return;
  const [{ ports }, ...others] = line.addresses;
  const [peer, election] = ports.map((port) => parsePort(port)?.toString());
  if (peer === undefined || election === undefined) return;
  if (peer !== String(server.peerPort)) yield ["peerPort", toWordOrString(peer)];
  if (election !== String(server.electionPort)) yield ["electionPort", toWordOrString(election)];
  if (line.client !== undefined) yield ["advertiseClientPort", toWordOrString("true")];
  const addresses = others
    .toSorted((left, right) => (left.text < right.text ? -1 : 1))
    .map((address) => (address.ports.join() === ports.join() ? address.host : address.text));
  if (addresses.length > 0) yield ["otherPeerAddresses", listOf(addresses)];
}

/** `JAVA_HOME`, if `jvm { home }` can replace it. */
function javaHomeOf({ target, layout, environment }: ImportedDaemon): string | undefined {
  const home = environment.get("JAVA_HOME");
  const option = sectionOptions.jvm.get("home");
  if (home === undefined || option === undefined) return undefined;
  if (layout.isImage === true || !sectionsOf(target).includes("jvm")) return undefined;
  return readText(home, option) === undefined ? undefined : home;
}

/** Whether mesosc generates this variable itself. */
function isJavaVariable(name: string, value: string, daemon: ImportedDaemon, member: Member): boolean {
  if (name === "JAVA_HOME") return javaHomeOf(daemon) !== undefined;
  return name === optionsVariable && value === optionsMissingFrom(daemon.jvm, requiredJvmOptions(member)).join(" ");
}

function* variableSettings(daemon: ImportedDaemon, member: Member, files: ExtractedFiles): Iterable<SettingEntry> {
  const { node, role } = member;
  for (const [name, value] of customVariables(daemon, node.address?.text)) {
    if (defaultVariable(member, name) === value || isJavaVariable(name, value, daemon, member)) continue;
    const key = `environment ${name}`;
    // The known variables of a library, such as LIBPROCESS_PORT, aren't secrets, even if they share a file with a password.
    // Checks need their values. The exception is a variable that names a `file`, whose content a cluster file can supply.
    const isPublic = role.target.variables.some(({ known }) => known.has(name) && known.get(name)?.file !== true);
    yield [
      key,
      daemon.secrets.has(key) && !isPublic ? files.addSecret(`${role.name}-${name}`, value) : toWordOrString(value),
    ];
  }
}

function* jvmSettings(daemon: ImportedDaemon, { role }: Member, files: ExtractedFiles): Iterable<SettingEntry> {
  const { jvm } = daemon;
  // The last heap limit wins.
  const heap = jvm.map((word) => /^-Xmx(\d+)([kmg])$/i.exec(word)).findLast((match) => match !== null);
  const [, amount, unit = ""] = heap ?? [];
  if (amount !== undefined) yield ["jvm heap", toWordOrString(sizeText(amount, unit))];

  const others = amount === undefined ? jvm : jvm.filter((word) => !/^-Xmx\d/.test(word));
  const items = others.map((word) =>
    isSecretJvmOption(daemon, word) ? files.addSecret(`${role.name}-jvm`, word) : toWordOrString(word),
  );
  if (items.length > 0) yield ["jvm options", { kind: "list", items }];
}

/** Declares the version of the host's Java, if the service uses that Java and it isn't the operating system's default. */
function* javaVersionSettings(
  daemon: ImportedDaemon,
  member: Member,
  { java }: SettingsContext,
): Iterable<SettingEntry> {
  const { target, container, hostJava = java?.get(target.program) } = daemon;
  if (hostJava === undefined || container !== undefined || !sectionsOf(target).includes("jvm")) return;
  const assumed = inferredJavaRuntime(member);
  if (assumed?.source === "platform" && assumed.version !== hostJava)
    yield ["jvm version", toWordOrString(String(hostJava))];
}

function* limitSettings({ serviceSettings }: ImportedDaemon, member: Member): Iterable<SettingEntry> {
  const draftLimits = limitsIn(member);
  for (const [name, value] of Object.entries(readLimits(serviceSettings))) {
    if (draftLimits[name] === value) continue;
    yield [
      `service ${name}`,
      value.includes("\n") ? listOf(value.split("\n")) : toWordOrString(formatServiceSetting(name, value)),
    ];
  }
}
