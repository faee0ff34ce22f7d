// setting-ineffective: a setting that the daemon accepts but ignores.
import { advise, assignment, removeUnderlined, removal } from "../../diagnostics/advice.ts";
import {
  assignmentsIn,
  describeSource,
  effectiveAssignments,
  jvmCommandLine,
  membersWithJvmOptions,
  variablesIn,
  type JvmAssignment,
} from "../../model/java/jvm-command-line.ts";
import { serviceUser } from "../../model/service-user.ts";
import { memberTitle } from "../../model/role-title.ts";
import type { Member, Role } from "../../model/cluster.ts";
import { defaultLaunch, launchNames, launchOf, launchPackaging, launchSetting } from "../../model/launch.ts";
import { layoutOf } from "../../model/layout-of.ts";
import { cautionsOf, optionsRuledOut } from "./cautions.ts";
import { noEffect, unreadProperties } from "./unread-properties.ts";
import { declareRoleCheck, type Finding } from "../check.ts";
import { firstOfEach } from "../../../support/group-by.ts";
import { wordsOf } from "../../model/member-settings.ts";
import { applies, meets } from "../../model/conditions.ts";
import { listOf } from "../../catalog/condition.ts";
import { settingSpan, wordSpan, writtenKey } from "../../model/spans.ts";
import { existingFilesAt, isImplicit, spell } from "../../diagnostics/spell.ts";
import { unlessSetByJvm } from "../unseen-jvm-flags.ts";
import { booleanPrograms, isBooleanProgram } from "./boolean-programs.ts";

export default declareRoleCheck({
  code: "setting-ineffective",
  severity: "warning",
  // The check also runs on a daemon's own files, such as a zoo.cfg. `existingFilesAt` describes those files, and is undefined
  // for a cluster file that the user wrote.
  existingFiles: {},
  title: "ineffective setting",
  why: `Some settings are accepted without an error but have no effect, either because the version never uses them or because they require another setting. Chronos sends mail only if \`mail_server\` is host:port and \`mail_from\` is set. Mesos before 1.4.2 ignores \`framework_sorter\`. ACLs only work with the \`local\` authorizer.

Java uses the last occurrence of an option, which may come from the start script or from one of the daemon's own options. It also ignores \`-XX:MaxRAMPercentage\` if any of them sets \`-Xmx\`.

A system property has no effect if the daemon reads the option only from its configuration, or under a different name, or if the daemon can't parse its value. With \`-Dquorum.auth.enableSasl=true\`, ZooKeeper still admits servers without credentials.

ZooKeeper's start script reads \`JMXAUTH\` and \`JMXSSL\` only if \`JMXPORT\` is set, and then ignores \`JMXLOCALONLY\`. Cases that a correct file can have, such as the port of a disabled admin server, get a notice.`,
  bad: `
cluster c { os = centos7 }
framework chronos on m[1..2] {
  zk_path     = "/chronos"
  mail_server = "mail.example.com:25"
                ^^^^^^^^^^^^^^^^^^^^^ no effect
}`,
  good: [':25"', ':25"\n  mail_from   = "chronos@example.com"'],
  *checkRole(role, cluster) {
    yield* booleanPrograms(role, cluster, "never run");
    // A caution is an entry in the option data that says when a setting is ineffective, and why.
    const cautions = firstOfEach(cautionsOf(role, "ineffective"), ({ setting }) => setting);
    for (const { setting, member, caution, span } of cautions) {
      if (isBooleanProgram(setting)) continue;
      // Import derives some options, such as `log_dir`, from settings that do have an effect.
      if (isImplicit(span, setting.option.name)) continue;
      const found = { ...noEffect(span, writtenKey(setting), member, caution.why), severity: caution.severity };
      // Existing files may not show the JVM flags. If such a flag could set a missing option, the warning becomes a notice.
      yield unlessSetByJvm(member, found, optionsRuledOut(caution));
    }
    yield* ignoredProperties(role);
    for (const member of membersWithJvmOptions(role)) {
      yield* overriddenJvmOptions(member);
      yield* unreadProperties(member);
      yield* unreadScriptVariables(member);
    }
    for (const member of role.members) yield* ignoredServiceSettings(member);
    // Users only write these settings in a cluster file.
    if (existingFilesAt(role) === undefined) yield* ignoredLaunchSettings(role);
  },
});

/**
 * Settings such as `jvm { main_class }`, which describe how to launch a custom installation. Other packagings have a fixed
 * command: "main_class has no effect on ZooKeeper with packaging debian". `generic` is the packaging that accepts such
 * settings, and the help suggests it if it would accept this one.
 */
function* ignoredLaunchSettings(role: Role): Generator<Finding> {
  const { packagings } = role.target;
  const generic = launchPackaging(packagings);
  const [layout] = packagings[generic ?? ""] ?? [];
  for (const member of role.members) {
    for (const name of launchNames) {
      const setting = launchSetting(member, name);
      if (setting === undefined || launchOf(member)?.[name] !== undefined) continue;
      const wouldApply = layout !== undefined && name in defaultLaunch(layout);
      yield {
        span: settingSpan(setting, role),
        message: `${name} has no effect on ${role.target.title}${wouldApply ? ` with packaging ${member.packaging}` : ""}`,
        label: "no effect",
        help: wouldApply
          ? advise`remove it, or set ${assignment(role, "packaging", generic ?? "")}`
          : removeUnderlined("setting"),
      };
    }
  }
}

/**
 * System properties that have no effect because mesosc writes the file that would use them, such as `-Dzookeeper.root.logger`.
 * The packaging lists them among its `reservedVariables`, with the setting to use `instead`.
 */
function* ignoredProperties(role: Role): Generator<Finding> {
  for (const member of membersWithJvmOptions(role)) {
    const setting = member.jvm.get("options");
    if (setting === undefined) continue;
    const words = wordsOf(setting.value);
    for (const reserved of layoutOf(member)?.reservedVariables ?? []) {
      const { name, instead = "" } = reserved;
      const word = words.find((each) => each.startsWith(`${name}=`));
      if (word === undefined || !applies(reserved, member)) continue;
      yield {
        span: wordSpan(setting, role, name),
        message: `${name} has no effect on ${memberTitle(member)}`,
        label: `write ${spell(role, instead, "…")}`,
      };
    }
  }
}

/** JVM options of the cluster file that another option overrides. */
function* overriddenJvmOptions(member: Member): Generator<Finding> {
  const options = jvmCommandLine(member);
  const effective = effectiveAssignments(options);
  for (const option of assignmentsIn(options)) {
    const winner = effective.get(ignoredIfSet[option.name] ?? "") ?? effective.get(option.name);
    if (option.span === undefined || winner === undefined) continue;
    if (winner.name === option.name && winner.value === option.value) continue;
    // The value of a system property may be confidential.
    const [name = "", other] = [option, winner].map((each) => (each.name.startsWith("-D") ? each.name : each.word));
    const cause = winner.key === option.key ? `a later ${other}` : `${other} from ${describeSource(winner)}`;
    // The source is omitted for the obvious `jvm { options }`, and for existing files, which may have no such setting.
    const subject =
      option.key === "options" || existingFilesAt(option.span) ? name : `${name} from ${describeSource(option)}`;
    yield { ...noEffect(option.span, subject, member, `${cause} takes precedence`), help: adviceFor(winner, member) };
  }
}

/** Variables that the start script reads only if another variable is set, or only if it isn't. */
function* unreadScriptVariables(member: Member): Generator<Finding> {
  const script = layoutOf(member)?.scriptJvmOptions ?? [];
  for (const { name, keySpan, origin } of member.environment) {
    const readers = script.filter((facts) => variablesIn(facts).includes(name));
    const [reader] = readers;
    if (origin.kind !== "written" || reader === undefined || readers.some((facts) => applies(facts, member))) continue;
    const overriding = listOf(reader.unless).find((condition) => meets(member, condition) === true)?.option;
    const missing = listOf(reader.when).find((condition) => meets(member, condition) === false)?.option;
    const other = overriding ?? missing;
    if (other === undefined || other === name) continue;
    const why = `the start script ${other === overriding ? "ignores it" : "reads it only"} if \`${other}\` is set`;
    const help = removal(member.role, ["environment", name], "it");
    yield { ...noEffect(keySpan, name, member, why), help, severity: "information" };
  }
}

/** Java derives a heap size from the host's memory only if that size isn't set. */
const ignoredIfSet: Readonly<Record<string, string>> = {
  MaxRAMFraction: "MaxHeapSize",
  MaxRAMPercentage: "MaxHeapSize",
  MinRAMFraction: "MaxHeapSize",
  MinRAMPercentage: "MaxHeapSize",
  InitialRAMFraction: "InitialHeapSize",
  InitialRAMPercentage: "InitialHeapSize",
};

function adviceFor({ name, span, variable, option }: JvmAssignment, { role }: Member): string | undefined {
  if (span !== undefined) return "remove one of them";
  if (name === "MaxHeapSize") return `set ${spell(role, ["jvm", "heap"], "…")} instead`;
  if (option !== undefined) return `set ${spell(role, option, "…")} instead`;
  return variable && `set ${spell(role, ["environment", variable], "…")} instead`;
}

/** Settings of the service that its start script or container doesn't pass on to the daemon. */
function* ignoredServiceSettings(member: Member): Generator<Finding> {
  const layout = layoutOf(member);
  // For example, Marathon's script raises `open_files` to 8192. That only overrides a value `below` 8192, and only works
  // `asRoot`.
  for (const { setting, below, asRoot, why } of layout?.serviceCaveats ?? []) {
    const origin = setting === "user" ? member.userOrigin : member.service.get(setting)?.origin;
    if (layout === undefined || origin?.kind !== "written") continue;
    const isRoot = serviceUser(member, layout) === "root";
    if ((asRoot === true && !isRoot) || (setting === "user" && isRoot)) continue;
    if (below !== undefined && Number(member.service.get(setting)?.text) >= below) continue;
    yield noEffect(origin.span, setting, member, why);
  }
}
