// The addresses that a service's listeners are bound to, which can differ from those at which they are reached.
import { listOf } from "../../catalog/condition.ts";
import { inVersionRange } from "../../catalog/version.ts";
import type { DaemonTarget, PortFacts } from "../../targets/target.ts";
import { hasTrait } from "../abilities.ts";
import { settingOf, type Member } from "../cluster.ts";
import { meets } from "../conditions.ts";
import { defaultVariable } from "../default-variables.ts";
import { publicStart } from "../java/jvm-words.ts";
import { effectiveText, optionOf } from "../member-settings.ts";
import { jvmWords, outsideValue } from "../option-values.ts";
import { opensRandomJmxPort } from "./jmx.ts";
import { ipv4Of, isLoopback } from "./loopback.ts";
import { portsOf, serverOf } from "./ports.ts";

/** The option that binds a port. The main port has the address of the health check. */
export function addressOptionOf(facts: PortFacts, { ports, rollout: { health } }: DaemonTarget): string | undefined {
  const isMain = facts.setting === (health?.port ?? ports[0]?.setting);
  return facts.address ?? (isMain ? health?.address : undefined);
}

/** The options that bind a daemon's ports, such as `clientPortAddress`. */
export function addressOptionsOf(target: DaemonTarget): readonly string[] {
  return [...new Set(target.ports.flatMap((facts) => addressOptionOf(facts, target) ?? []))];
}

/** Unlike `portsOf`, includes a port whose number is random or secret, and one that depends on an unknown value. */
export function mayListen(member: Member, facts: PortFacts): boolean {
  const isRuledOut =
    !inVersionRange(facts, member.version) ||
    listOf(facts.when).some((condition) => meets(member, condition) === false) ||
    listOf(facts.unless).some((condition) => meets(member, condition) === true);
  if (isRuledOut) return false;
  const number =
    effectiveText(member, facts.setting) ??
    member.environment.find(({ name }) => name === facts.setting)?.text ??
    facts.fallback ??
    facts.behindFirewall;
  // 0 disables a client port of ZooKeeper. For other ports, it means any free port.
  return number !== undefined && !(number === "0" && facts.serves === "sessions");
}

/** A listener that other hosts may be able to reach. */
export interface UnboundListener {
  /** Undefined if the number is random or unknown. */
  readonly port: number | undefined;
  readonly purpose: string;
}

/** The first listener that isn't known to be bound to loopback. Includes executors, but not tasks, which choose their own addresses. */
export function findUnboundListener(member: Member): UnboundListener | undefined {
  const { target } = member.role;
  if (target.ports.length === 0) return { port: undefined, purpose: "unknown to mesosc" };
  const facts = target.ports.find((each) => mayListen(member, each) && !isBound(member, each));
  if (facts !== undefined)
    return { port: portsOf(member).find((each) => each.facts === facts)?.port, purpose: facts.purpose };
  const peers = portsOf(member).find(({ facts: { serves } }) => serves === "peers");
  if (peers !== undefined && !bindsPeerPorts(member)) return { port: peers.port, purpose: peers.purpose };
  if (opensRandomJmxPort(member)) return { port: undefined, purpose: "JMX" };
  if (hasJavaAgent(member)) return { port: undefined, purpose: "Java agent" };
  return bindsExecutors(member) ? undefined : { port: undefined, purpose: "executors" };
}

const javaAgent = /^-(?:javaagent|agentlib|agentpath|Xrun)/;

/** A metrics exporter or a debugger has its own listener. */
export function hasJavaAgent(member: Member): boolean {
  return jvmWords(member).some((word) => javaAgent.test(publicStart(word)));
}

/** Whether the port listens only on a loopback address. */
export function isBound(member: Member, facts: PortFacts): boolean {
  const name = addressOptionOf(facts, member.role.target);
  if (name !== undefined) return isLoopback(optionText(member, name));
  if (facts.serves === "peers" || facts.serves === "observers") return bindsPeerPorts(member);
  return facts.serves === "mesos" && isLoopback(libprocessAddress(member));
}

/** Empty if the version lacks the option. A secret is a placeholder. */
export function optionText(member: Member, name: string): string {
  const option = optionOf(member, name);
  if (option === undefined) return "";
  return String(settingOf(member, name)?.text ?? outsideValue(member, option.facts) ?? option.default ?? "");
}

function libprocessAddress(member: Member): string {
  const own = member.environment.find(({ name }) => name === "LIBPROCESS_IP")?.text;
  return String(own ?? defaultVariable(member, "LIBPROCESS_IP")?.replace("{ipv4}", ipv4Of(member.node) ?? "") ?? "");
}

/** A server binds the addresses in its `server.N` line. Versions without `quorumListenOnAllIPs` always listen on all addresses. */
function bindsPeerPorts(member: Member): boolean {
  const { host = "", otherAddresses } = serverOf(member) ?? {};
  const hosts = [host, ...(otherAddresses?.addresses ?? []).map((address) => address.replace(/:\d+:\d+$/, ""))];
  const anyAddress = member.role.target.rollout.health?.peers?.anyAddress ?? "";
  return optionText(member, anyAddress) === "false" && !electsOverUdp(member) && hosts.every(isLoopback);
}

/** The deprecated election algorithms use a UDP socket on all addresses, without authentication. */
export function electsOverUdp(member: Member): boolean {
  return !["3", ""].includes(optionText(member, "electionAlg"));
}

/** An agent passes its `ip` to executors as `LIBPROCESS_IP`, unless `executor_environment_variables` overrides that. */
function bindsExecutors(member: Member): boolean {
  const setting = settingOf(member, "executor_environment_variables");
  if (setting === undefined) return true;
  const isKnown = setting.value.kind === "json" && setting.secret === undefined;
  return isKnown && !setting.text.includes('"LIBPROCESS_IP"') && !hasTrait(member, "replaces-executor-address");
}
