// Finds the ports of a service that accept other hosts without credentials, before any firewall.
//
// For an ensemble of three servers with `users` and nothing else, these are 2888 and 3888.
import type { Member } from "../cluster.ts";
import { applies } from "../conditions.ts";
import { effectiveAssignments, jvmCommandLine } from "../java/jvm-command-line.ts";
import { layoutOf } from "../layout-of.ts";
import { withoutUnknownOptions } from "../option-values.ts";
import { hasJavaAgent, isBound, mayListen, type UnboundListener } from "./bindings.ts";
import { isLoopback } from "./loopback.ts";
import { portsOf, type Port } from "./ports.ts";

export function anonymousPortsOf(member: Member): readonly Port[] {
  const ports = portsOf(member);
  // Only a follower opens the port for observers, so a standalone server doesn't.
  const hasPeers = ports.some(({ facts }) => facts.serves === "peers");
  return ports
    .filter(({ facts }) => hasPeers || facts.serves !== "observers")
    .filter((port) => !requiresCredentials(port) && !isBoundToLoopback(port));
}

/** The anonymous ports, and the listeners that may be anonymous because their number or their configuration is unknown. */
export function anonymousListenersOf(member: Member): readonly UnboundListener[] {
  const known = withoutUnknownOptions(member);
  const numbered = new Set(portsOf(member).map(({ facts }) => facts));
  const unnumbered = member.role.target.ports.filter(
    (facts) => !numbered.has(facts) && mayListen(known, facts) && !isBound(known, facts),
  );
  const purposes = [
    ...unnumbered.map(({ purpose }) => purpose),
    ...(hasAnonymousJmxConnector(member) ? ["JMX"] : []),
    ...(hasJavaAgent(member) ? ["Java agent"] : []),
    ...(known === member ? [] : ["if a secret JVM option opens one"]),
  ];
  return [...anonymousPortsOf(member), ...purposes.map((purpose) => ({ port: undefined, purpose }))];
}

/** Like the list of ports, this assumes that a secret among the JVM options sets none of the daemon's options. */
export function requiresCredentials(port: Port): boolean {
  const { member, key, purpose } = port;
  if (purpose.startsWith("JMX")) return jmxRequiresCredentials(member);
  const known = withoutUnknownOptions(member);
  return member.role.target.authenticatedPorts.some((facts) => facts.ports.includes(key) && applies(facts, known));
}

const jmxPrefix = "-Dcom.sun.management.jmxremote.";

/** Java requires a password by default, but the start scripts turn that off. Client certificates can replace the password. */
function jmxRequiresCredentials(member: Member): boolean {
  const options = effectiveAssignments(jvmCommandLine(member));
  const isEnabled = (name: string, byDefault: boolean): boolean => {
    const value = options.get(jmxPrefix + name)?.value;
    return value === undefined ? byDefault : value.toLowerCase() === "true";
  };
  // A custom start script, or a file of management properties, may change Java's default.
  const isScriptKnown = options.has(`${jmxPrefix}port`) || layoutOf(member)?.scriptJvmOptions !== undefined;
  const hasJavaDefaults = isScriptKnown && !options.has("-Dcom.sun.management.config.file");
  if (isEnabled("authenticate", hasJavaDefaults)) return true;
  return isEnabled("ssl", hasJavaDefaults) && isEnabled("ssl.need.client.auth", false);
}

/** JMX's connector for local tools has no authentication, and can be opened to other hosts. */
function hasAnonymousJmxConnector(member: Member): boolean {
  const localOnly = effectiveAssignments(jvmCommandLine(member)).get(`${jmxPrefix}local.only`);
  return localOnly !== undefined && localOnly.value.toLowerCase() !== "true";
}

function isBoundToLoopback({ member, facts, purpose }: Port): boolean {
  if (!purpose.startsWith("JMX")) return isBound(member, facts);
  return isLoopback(effectiveAssignments(jvmCommandLine(member)).get(`${jmxPrefix}host`)?.value ?? "");
}
