// Finds the ports of a service that accept other hosts without credentials, before any firewall.
//
// For an ensemble of three servers with `users` and nothing else, these are 2888 and 3888.
import { memoize } from "../../../support/memoize.ts";
import type { Member } from "../cluster.ts";
import { applies } from "../conditions.ts";
import { effectiveAssignments, jvmCommandLine } from "../java/jvm-command-line.ts";
import { layoutOf } from "../layout-of.ts";
import { withoutUnknownOptions } from "../option-values.ts";
import { electsOverUdp, hasJavaAgent, isBound, mayListen, optionText, type UnboundListener } from "./bindings.ts";
import { isLoopback } from "./loopback.ts";
import { portsOf, type Port } from "./ports.ts";

export const anonymousPortsOf = memoize((member: Member): readonly Port[] => {
  // Only a follower opens the port for observers, so a standalone server doesn't.
  return portsOf(member)
    .filter(({ facts }) => facts.serves !== "observers" || hasPeers(member))
    .filter((port) => !requiresCredentials(port) && !isBoundToLoopback(port));
});

function hasPeers(member: Member): boolean {
  return portsOf(member).some(({ facts }) => facts.serves === "peers");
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
    ...(electsOverUdp(member) && hasPeers(member) ? ["elections over UDP"] : []),
    ...(mayOpenUnlistedJmxPort(member) ? ["JMX"] : []),
    ...(hasJavaAgent(member) ? ["Java agent"] : []),
    ...(known === member ? [] : ["if a secret JVM option opens one"]),
  ];
  const others = purposes.map((purpose) => ({ port: undefined, purpose }));
  return [...anonymousPortsOf(member), ...portsListingZnodes(known), ...others];
}

const listsZnodes = /\*|dump|wchc|wchp/;

/** A client port answers four-letter words before any login. Only a required certificate comes earlier. */
function portsListingZnodes(member: Member): readonly UnboundListener[] {
  if (!listsZnodes.test(optionText(member, "4lw.commands.whitelist"))) return [];
  const needsCertificate = optionText(member, "ssl.clientAuth") === "need";
  return portsOf(member)
    .filter((port) => port.facts.serves === "sessions" && requiresCredentials(port) && !isBoundToLoopback(port))
    .filter(({ key }) => key !== "secureClientPort" || !needsCertificate)
    .map(({ port }) => ({ port, purpose: "four-letter words that list znodes" }));
}

/** Like the list of ports, this assumes that a secret among the JVM options sets none of the daemon's options. */
export function requiresCredentials(port: Port): boolean {
  const { member, key, purpose } = port;
  if (purpose.startsWith("JMX")) return jmxRequiresCredentials(member);
  const known = withoutUnknownOptions(member);
  return member.role.target.authenticatedPorts.some((facts) => facts.ports.includes(key) && applies(facts, known));
}

const jmxPrefix = "-Dcom.sun.management.jmxremote.";
const jmxFileOption = "-Dcom.sun.management.config.file";

/** Java requires a password by default, but the start scripts turn that off. Client certificates can replace the password. */
function jmxRequiresCredentials(member: Member): boolean {
  const options = effectiveAssignments(jvmCommandLine(member));
  const isEnabled = (name: string, byDefault: boolean): boolean => {
    const value = options.get(jmxPrefix + name)?.value;
    return value === undefined ? byDefault : value.toLowerCase() === "true";
  };
  // A custom start script, or a file of management properties, may change Java's default.
  const isScriptKnown = options.has(`${jmxPrefix}port`) || layoutOf(member)?.scriptJvmOptions !== undefined;
  const hasJavaDefaults = isScriptKnown && !options.has(jmxFileOption);
  if (isEnabled("authenticate", hasJavaDefaults)) return true;
  return isEnabled("ssl", hasJavaDefaults) && isEnabled("ssl.need.client.auth", false);
}

/** A file of management properties can set a port. The connector for local tools has no authentication, and can be opened to other hosts. */
function mayOpenUnlistedJmxPort(member: Member): boolean {
  const options = effectiveAssignments(jvmCommandLine(member));
  if (options.has(jmxFileOption) && !options.has(`${jmxPrefix}port`)) return true;
  const localOnly = options.get(`${jmxPrefix}local.only`);
  return localOnly !== undefined && localOnly.value.toLowerCase() !== "true";
}

export function isBoundToLoopback({ member, facts, purpose }: Port): boolean {
  if (!purpose.startsWith("JMX")) return isBound(member, facts);
  return isLoopback(effectiveAssignments(jvmCommandLine(member)).get(`${jmxPrefix}host`)?.value ?? "");
}
