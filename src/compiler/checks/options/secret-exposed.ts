// secret-exposed: a secret on a daemon's command line, in its log, or on an unauthenticated endpoint.
import { type OptionCondition } from "../../catalog/condition.ts";
import { isUnknown } from "../../catalog/value.ts";
import { advise, assignment, together, type Advice } from "../../diagnostics/advice.ts";
import { type Cluster, type Member, type Role, type Setting } from "../../model/cluster.ts";
import { membersWithJvmOptions } from "../../model/java/jvm-command-line.ts";
import { isNameSet, javaVariables, jvmVariables } from "../../model/option-values.ts";
import { conditionAdvice, targetAdvice } from "../member-advice.ts";
import { eachMember, settingGroups, optionOf } from "../../model/member-settings.ts";
import { daemonTitle } from "../../model/role-title.ts";
import { type Finding, declareRoleCheck } from "../check.ts";
import { applies, meets } from "../../model/conditions.ts";
import { isPassedInFile, passedText } from "../../model/secret-settings.ts";
import type { SecretLeak } from "../../targets/target.ts";
import type { Span } from "../../text/source.ts";
import { PlainPassword, Secret, type Text } from "../../../support/secret.ts";
import { settingSpan, writtenKey } from "../../model/spans.ts";
import { distinctSettings, passedSettings } from "../../model/transport.ts";
import { secretVariablesOf } from "../../model/unit-directives.ts";
import { exampleCredentials } from "../mesos/authentication-help.ts";

export default declareRoleCheck({
  code: "secret-exposed",
  severity: "warning",
  // The problem is in how mesosc installs the daemon or writes its files.
  existingFiles: false,
  title: "exposed secret",
  why: `mesosc writes secrets to files that only the service's user can read. Some daemons then receive them as command-line arguments, because of the package's wrapper script or because they support no other method. A command line is visible in the process list to every user on the host, and to every Mesos task that runs there. This affects the commands of a unit, the options of every JVM, all options of Chronos except \`master\`, and most start scripts of Marathon up to 1.5.9. Mesos can read secrets from a file, and mesosc uses this for the ZooKeeper URL since Mesos 0.20.0, and for all other secrets since 0.22.0.

Masters and agents show their options at /flags, including values that were read from a file, such as the registry passwords in \`docker_config\`. Since Mesos 1.0, \`authenticate_http_readonly\` requires authentication for this endpoint.

Some daemons disclose secrets themselves. Marathon 0.11 to 1.9 logs all its options at each start, and so do Mesos masters and agents. The start script in Chronos' package traces options and environment variables to the system log. Mesos-DNS serves its whole configuration at /v1/config. Rotate a secret that has already reached a log that others can read.

If an option also accepts a file path, the secret stays in the file: write it as \`secret("env:…")\`. Otherwise, don't give other users access to the host, and document that in an allow comment.`,
  bad: `
cluster c { os = centos7  versions { chronos = 3.0.2 } }
framework chronos on m[1..2] {
  packaging        = tarball
  http_credentials = secret("env:OPERATOR")
                     ^^^^^^^^^^^^^^^^^^^^^^ visible in the process list
  zk_path = "/chronos"
}`,
  good: 'framework marathon on m[1..2] { http_credentials = secret("env:OPERATOR") }',
  context: { environment: { OPERATOR: "operator:s3cr3t" } },
  *checkRole(role, cluster) {
    for (const { setting, member, transport } of passedSettings(role, (each) => passedText(each) instanceof Secret)) {
      if (transport.by !== "command-line" || mayBePublic(setting)) continue;
      yield {
        span: settingSpan(setting, role),
        message: `${daemonTitle(member)} (${member.packaging}) gets \`${writtenKey(setting)}\` on its command line, which every user on the node can read`,
        severity: severityFor(passedText(setting)),
        label: "visible in the process list",
      };
    }
    for (const member of membersWithJvmOptions(role)) yield* jvmSecrets(member);
    for (const member of role.members) yield* unitSecrets(member);
    yield* shownSecrets(role);
    for (const leak of role.target.leaks) yield* leakedSecrets(role, leak, cluster);
  },
});

/** Secrets that become arguments of Java, and are visible for as long as the daemon runs. */
function* jvmSecrets(member: Member): Generator<Finding> {
  const finding = (name: string, span: Span, text: Text): Finding => ({
    span,
    severity: severityFor(text),
    message: `${daemonTitle(member)} gets a secret in \`${name}\` on its command line, which every user on the node can read`,
    label: "visible in the process list",
    help: "if the daemon has an option for this value, or can read it from a file, use that instead",
  });
  const options = member.jvm.get("options");
  if (options?.secret !== undefined)
    yield finding("jvm { options }", settingSpan(options, member.role), options.secret);
  // Java reads its own variables from the environment, whereas a start script turns its variables into arguments.
  const ofScript = jvmVariables(member).filter((name) => !javaVariables.includes(name));
  for (const { name, text, keySpan } of member.environment) {
    if (text instanceof Secret && ofScript.includes(name)) yield finding(name, keySpan, text);
  }
}

/** systemd replaces the variable of a secret in a command such as `ExecStartPre` before it starts the program. */
function* unitSecrets(member: Member): Generator<Finding> {
  for (const { text, keySpan } of secretVariablesOf(member)) {
    yield {
      span: keySpan,
      severity: severityFor(text),
      message:
        "a command of the unit gets a secret as an argument, which every user on the node can read while it runs",
      label: "visible in the process list",
      help: "put the secret in `environment`, and have the command read that variable",
    };
  }
}

/** A value that is only suspected to be a password gets a notice, as from `secret-suspected`. */
function severityFor(text: Text): Finding["severity"] {
  const isGuess = (part: Text): boolean =>
    typeof part === "string" || (part instanceof PlainPassword && !part.isCertain);
  return Secret.partsOf(text).every(isGuess) ? "information" : undefined;
}

/** Secrets on the endpoint where a daemon shows its options. For credentials, it shows only the file path. */
function* shownSecrets(role: Role): Generator<Finding> {
  const { shows } = role.target.status;
  if (shows === undefined) return;
  const shown = distinctSettings(role).filter(({ setting }) => isShownSecret(setting));
  const keys = [...new Set(shown.map(({ setting }) => setting.option.name))];
  for (const { setting, member } of eachMember(keys.flatMap((key) => settingGroups(role.members, key, "all")))) {
    if (!isShownSecret(setting) || meets(member, shows.unless) !== false) continue;
    const canAuthenticate = optionOf(member, shows.unless.option) !== undefined;
    yield {
      span: settingSpan(setting, role),
      message: `${daemonTitle(member)} shows \`${writtenKey(setting)}\` at ${shows.at} to anyone who can reach its port`,
      label: `visible at ${shows.at}`,
      severity: severityFor(passedText(setting)),
      help: canAuthenticate ? advise`add ${withCredentials(member, shows.unless)}` : undefined,
    };
  }
}

function isShownSecret(setting: Setting): boolean {
  const { secret, value, option } = setting;
  const isSecret = secret !== undefined || option.facts.sensitive === true;
  return isSecret && value.kind !== "content" && value.kind !== "zk" && !mayBePublic(setting);
}

/** Enables authentication, and adds the credentials that it requires. */
function withCredentials(member: Member, condition: OptionCondition): Advice {
  const required = optionOf(member, condition.option)?.facts.requires ?? [];
  const missing = required.filter(
    ({ option }) => optionOf(member, option)?.type === "credentials" && isNameSet(member, option) === false,
  );
  return together([
    conditionAdvice(member, condition),
    ...[...new Set(missing.map(({ option }) => option))].map((name) =>
      assignment(member.role, name, exampleCredentials),
    ),
  ]);
}

function* leakedSecrets(role: Role, leak: SecretLeak, cluster: Cluster): Generator<Finding> {
  if (leak.firstInstanceOnly === true && role.instance !== undefined) return;
  const finding = (member: Member, name: string, span: Span, text: Text): Finding => ({
    span,
    severity: severityFor(text),
    message: `${daemonTitle(member)} ${leak.how.replace("{secret}", `\`${name}\``)}`,
    label: leak.label,
    help: targetAdvice(cluster, member, leak.help),
  });
  const secrets = new Set(
    distinctSettings(role).flatMap(({ setting, member }) => (isLeaked(setting, member, leak) ? [setting] : [])),
  );
  const exposesVariables = leak.exposes.includes("variables");
  if (secrets.size === 0 && !exposesVariables) return;
  for (const member of role.members.filter((each) => applies(leak, each))) {
    for (const setting of member.settings.values()) {
      if (secrets.has(setting) && isLeaked(setting, member, leak))
        yield finding(member, writtenKey(setting), settingSpan(setting, role), passedText(setting));
    }
    for (const { name, text, keySpan } of exposesVariables ? member.environment : []) {
      if (text instanceof Secret) yield finding(member, name, keySpan, text);
    }
  }
}

function isLeaked(setting: Setting, member: Member, { exposes }: SecretLeak): boolean {
  const { value } = setting;
  // The daemon receives only the path of a file with the content.
  if (value.kind === "content" || mayBePublic(setting)) return false;
  const isSecret = value.kind === "zk" ? value.credentials !== undefined : passedText(setting) instanceof Secret;
  if (!isSecret) return false;
  if (!isPassedInFile(member, setting)) return exposes.includes("options");
  // Mesos doesn't print a ZooKeeper URL that it has read from a file.
  return exposes.includes("loaded-files") && value.kind !== "zk";
}

/** Only the credentials in a ZooKeeper URL are secret. If the URL is a missing secret, it may not contain any. */
function mayBePublic({ value, option, origin, secret }: Setting): boolean {
  // A literal from the target data, such as the password of a keystore that mesosc builds.
  if (origin.kind === "derived" && value.kind === "text" && secret === undefined) return true;
  return isUnknown(value) && ["zk", "zk-hosts", "zk-path", "master"].includes(option.type);
}
