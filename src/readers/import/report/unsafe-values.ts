// Marks the unsafe values that import keeps to reproduce a running cluster. Each gets a comment with its risk and the safe choice:
//
//     # TODO: a vulnerability in the daemon exposes the whole host; set `user` to a user without privileges
//     user = root
import defaultRecommended from "../../../compiler/checks/options/default-recommended.ts";
import syncUnsafe from "../../../compiler/checks/zookeeper/sync-unsafe.ts";
import { helpText } from "../../../compiler/diagnostics/advice.ts";
import { helpOf } from "../../../compiler/diagnostics/describe.ts";
import { applyEdits } from "../../../compiler/diagnostics/fixes.ts";
import type { Cluster, Member, Role } from "../../../compiler/model/cluster.ts";
import { statesVariable } from "../../../compiler/model/default-variables.ts";
import { effectiveAssignments, jvmCommandLine } from "../../../compiler/model/java/jvm-command-line.ts";
import { layoutOf } from "../../../compiler/model/layout-of.ts";
import { addressOptionOf, isBound } from "../../../compiler/model/network/bindings.ts";
import { opensRandomJmxPort } from "../../../compiler/model/network/jmx.ts";
import { loopbackAddressOf } from "../../../compiler/model/network/loopback.ts";
import { portsOf } from "../../../compiler/model/network/ports.ts";
import { isNameSet } from "../../../compiler/model/option-values.ts";
import type { SettingSyntax, Syntax } from "../../../compiler/syntax/syntax.ts";
import { visit } from "../../../compiler/syntax/walk.ts";
import { spanText, type Source, type Span } from "../../../compiler/text/source.ts";
import { firstOfEach } from "../../../support/group-by.ts";

export interface UnsafeValue {
  readonly span: Span;
  /** The risk, and the safe choice. */
  readonly todo: string;
}

/** The settings that are unsafe wherever import writes them. It writes none that has mesosc's default. */
const unsafeSettings: Readonly<Record<string, string>> = {
  "firewall = none": "any host can connect, unless something else restricts the ports; set `firewall = nftables`",
  "user = root": "a vulnerability in the daemon exposes the whole host; set `user` to a user without privileges",
  "mesos_user = root":
    "tasks run as root; set `user` in each app, because `mesos_user` can't change once Marathon runs",
  "chronos.user = root": "jobs run as root; set `chronos.user = nobody`, and `runAsUser` in the existing jobs",
  "FRAMEWORK_USER = root": "tasks run as root; set `FRAMEWORK_USER = nobody` if they need no privileges",
  "K3S_TOKEN = unset": "the default token is public; rotate it, and set `K3S_TOKEN` to a secret",
  "DS_MYSQL_PASSWORD = unset": "the default password is public; change it, and set `DS_MYSQL_PASSWORD` to a secret",
  "SKIP_SSL = true": "any host can pose as a master and receive the password; set `SKIP_SSL = false`",
  "resolvers = [8.8.8.8]":
    "Google receives the names that your hosts look up; list your own DNS servers in `resolvers`",
  "log_dir = unset": "with `quiet = true`, Mesos discards its log; set `quiet = false`",
  "LIBPROCESS_IP = unset": "the framework can advertise a loopback address; remove `LIBPROCESS_IP` to use the node's",
  "JAVA_TOOL_OPTIONS = unset": "JMX listens on all addresses; remove `JAVA_TOOL_OPTIONS` to bind it to loopback",
  "KAFKA_LOG4J_OPTS = unset": "Kafka's logging never deletes a file; remove `KAFKA_LOG4J_OPTS` to use mesosc's",
};

export function findUnsafeValues(cluster: Cluster): readonly UnsafeValue[] {
  // The checks run directly, because an analysis hides their notices while a file has errors.
  const disabled = new Set(defaultRecommended.run(cluster).map(({ span }) => span.start));
  const syncs = syncUnsafe.run(cluster).map((each) => ({
    span: each.span,
    todo: `the ensemble can lose data (\`mesosc explain sync-unsafe\`); ${helpText(helpOf(each)) ?? ""}`,
  }));
  // Each risk is reported once for a role, however many members have it.
  const inRoles = cluster.roles.flatMap((role) =>
    firstOfEach(
      [...listedSettings(role.syntax), ...disabledDefaults(role, disabled), ...risksOf(role)],
      ({ todo }) => todo,
    ),
  );
  return [...listedSettings(cluster.syntax), ...inRoles, ...syncs];
}

/** Returns the source with a `TODO` above the line of each value, and above that line's `allow` comments. */
export function markUnsafeValues(values: readonly UnsafeValue[], source: Source): string {
  const edits = values.map(({ span, todo }) => {
    const lines = source.text.slice(0, span.start).split("\n").slice(0, -1);
    while (lines.at(-1)?.trimStart().startsWith("# mesosc: allow") === true) lines.pop();
    const start = lines.reduce((offset, line) => offset + line.length + 1, 0);
    return { span: { source, start, end: start }, text: `# TODO: ${todo}\n` };
  });
  return applyEdits(source, edits);
}

/** `disabled` has the offsets of the values that replace a safer default of mesosc. */
function disabledDefaults({ syntax, target }: Role, disabled: ReadonlySet<number>): readonly UnsafeValue[] {
  return settingsIn(syntax).flatMap(({ key, value, span }) => {
    const derivation = target.derived[key.text];
    if (typeof derivation !== "object" || value === undefined || !disabled.has(value.span.start)) return [];
    return { span, todo: `${derivation.otherwise ?? ""}; remove \`${key.text}\`` };
  });
}

function listedSettings(declaration: Syntax | undefined): readonly UnsafeValue[] {
  return settingsIn(declaration).flatMap(({ key, value, span }) => {
    const text = value === undefined ? "" : spanText(value.span).replaceAll(/["\\]/g, "");
    const todo = unsafeSettings[`${key.text} = ${text}`];
    return todo === undefined ? [] : { span, todo };
  });
}

function settingsIn(declaration: Syntax | undefined): readonly SettingSyntax[] {
  const settings: SettingSyntax[] = [];
  if (declaration !== undefined) visit(declaration, (each) => each.kind === "setting" && settings.push(each));
  return settings;
}

/** A risk that depends on several settings. Its comment goes above the setting `key`, or else above the role. */
interface Risk {
  readonly key: string;
  readonly todo: string;
}

function risksOf({ members, syntax, span }: Role): readonly UnsafeValue[] {
  const risks = members.flatMap((member) => [...jmx(member), ...plaintext(member), ...unbound(member)]);
  const settings = settingsIn(syntax);
  return risks.map(({ key, todo }) => ({ span: settings.find((each) => each.key.text === key)?.span ?? span, todo }));
}

function* jmx(member: Member): Iterable<Risk> {
  if (!opensRandomJmxPort(member)) return;
  const port = portsOf(member).find(({ purpose }) => purpose === "JMX");
  if (port !== undefined) {
    const options = effectiveAssignments(jvmCommandLine(member));
    if (options.get("-Dcom.sun.management.jmxremote.authenticate")?.value !== "false") return;
    const key = statesVariable(member, port.key) ? port.key : "options";
    yield {
      key,
      todo: "anyone who reaches the JMX port can run code in the daemon; require a password, or remove the port",
    };
    return;
  }
  const { variable, unless = [] } = layoutOf(member)?.service.disablesJmx ?? {};
  const names = [...unless, variable ?? ""].filter((name) => statesVariable(member, name));
  const settings = names.length === 0 ? "its JVM options" : names.map((name) => `\`${name}\``).join(" and ");
  yield {
    key: names[0] ?? "options",
    todo: `JMX listens on a random port of every address; remove ${settings} to turn JMX off`,
  };
}

function* plaintext(member: Member): Iterable<Risk> {
  const { health } = member.role.target.rollout;
  const isOpen = (name: string | undefined): boolean => portsOf(member).some(({ key }) => key === name);
  for (const { port, if: enabled, unless: downgrade } of health?.tls ?? []) {
    if (isOpen(port) && isOpen(health?.port)) {
      const choice = member.role.kind === "ensemble" ? "clientPort = 0" : "disable_http = true";
      yield { key: port ?? "", todo: `the plaintext port is open too; set \`${choice}\` once all clients use TLS` };
    }
    if (enabled !== undefined && downgrade !== undefined && isNameSet(member, enabled) && isNameSet(member, downgrade))
      yield {
        key: downgrade,
        todo: `the port accepts plaintext too; remove \`${downgrade}\` once all clients use TLS`,
      };
  }
}

/** On a node at a loopback address, mesosc would bind each port to that address. */
function* unbound(member: Member): Iterable<Risk> {
  if (loopbackAddressOf(member.node) === undefined) return;
  for (const { facts } of portsOf(member)) {
    const key = addressOptionOf(facts, member.role.target);
    if (key !== undefined && !Object.hasOwn(member.role.target.derived, key) && !isBound(member, facts))
      yield { key, todo: `other hosts can connect; remove \`${key}\` to listen only on the node's loopback address` };
  }
}
